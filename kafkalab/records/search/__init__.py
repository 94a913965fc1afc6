"""Filters: what is typed into the search field, as a test of records and a quicker test of their bytes."""
