"""Shared code for the consumer group, share group and streams group tools. Start at tool.py."""
