"""Log segments and their indexes. Start at segment.py."""
