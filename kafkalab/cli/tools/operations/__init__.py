"""Shared code for the partition, replica and offset tools. Start at lookups.py."""
