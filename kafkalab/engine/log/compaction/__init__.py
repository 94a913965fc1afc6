"""The log cleaner, which keeps the latest record of each key."""
