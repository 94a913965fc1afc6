"""Exports a period of the Flow diagram as a web page. Start at feature.py."""
