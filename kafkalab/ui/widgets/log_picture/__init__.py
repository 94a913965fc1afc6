"""Painting and input handling for the log view. Start at view.py."""
