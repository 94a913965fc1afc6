"""The ledger on the pages of topics, producers and groups."""
