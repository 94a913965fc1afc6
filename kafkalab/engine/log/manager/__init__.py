"""Manages a broker's logs and log directories. Start at manager.py."""
