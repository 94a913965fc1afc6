"""Clients as programs: what they do, their requests and errors, and code to copy."""
