"""The inspector, which shows the details of the selected item. Start at inspector.py."""
