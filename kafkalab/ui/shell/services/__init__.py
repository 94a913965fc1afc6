"""Services that features share, so that no feature imports another. Start at records.py."""
