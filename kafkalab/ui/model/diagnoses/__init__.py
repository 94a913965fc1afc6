"""Explains the cluster's state: its health, current problems, and what will happen next. Start at health.py."""
