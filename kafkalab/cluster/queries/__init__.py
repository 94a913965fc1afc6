"""Queries that read data from a running cluster."""
