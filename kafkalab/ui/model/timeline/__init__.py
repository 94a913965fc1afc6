"""Turns events into the timeline's rows. Start at rows.py; each other module covers one subject."""
