"""The list of findings, and what their buttons do."""
