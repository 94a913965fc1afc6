"""The table of transactions."""
