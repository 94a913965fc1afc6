"""Exports and imports records as JSON Lines and CSV files. Start at importing.py."""
