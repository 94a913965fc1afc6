"""The Connect page: workers, connectors, tasks, their history, and the connector config form. Start at feature.py."""
