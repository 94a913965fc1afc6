"""Compares two records field by field.

Start at comparing.py. previous.py finds the record to compare with. results.py is light enough for the UI process.
"""
