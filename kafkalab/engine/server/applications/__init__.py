"""Identifies the application behind each client connection. Start at identification.py."""
