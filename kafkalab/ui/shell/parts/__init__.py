"""The main window components that UI features can access through the window context. Start at stage.py."""
