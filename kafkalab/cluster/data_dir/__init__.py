"""Inspects the data directory of a stopped cluster."""
