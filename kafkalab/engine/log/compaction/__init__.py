"""The log cleaner, which keeps the latest record for each key. Start at cleaner.py."""
