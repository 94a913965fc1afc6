"""Rebuilds the model as it was at an earlier time. Start at history.py."""
