"""The Connect page: workers, connectors and tasks, their history, and the form of a connector."""
