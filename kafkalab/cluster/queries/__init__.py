"""Queries that read data from a running cluster. Start at state.py."""
