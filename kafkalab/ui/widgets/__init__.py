"""Widgets that several features use. Start at row_table.py for tables, form.py for dialogs, and painted_view.py for diagrams."""
