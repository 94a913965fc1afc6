"""Producers and consumers that the user adds, sets up, watches and crashes."""
