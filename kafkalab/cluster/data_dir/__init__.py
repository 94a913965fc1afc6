"""Inspects the data directory of a stopped cluster. Start at own_files.py."""
