"""Reads a topic's records forward or backward, and maintains the result list that the UI displays. Start at scan.py."""
