"""Decodes, filters, correlates and exports captured requests. Start at row.py."""
