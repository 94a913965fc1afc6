"""Table and detail panels that features put on their pages. Start at table_panel.py."""
