"""Shows the state store of the selected step, as a table or on an event-time axis. Start at panel.py."""
