"""Runs the user's programs from the app, and follows their log files. Start at feature.py."""
