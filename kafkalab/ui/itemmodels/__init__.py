"""Rows for the window's tables, sidebar, inspector and palette. Start at tables.py."""
