"""Shared code for the partition, replica and offset tools."""
