"""Tracks and summarizes the activity of each client application. Start at tracker.py.

Record counts come from the produce and fetch activity that the brokers report. All other data comes from a sample of the captured requests.
"""
