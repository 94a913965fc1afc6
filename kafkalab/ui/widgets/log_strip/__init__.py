"""Draws a replica's log as a strip of segments and records, with pins for the groups that read it. Every view of a log uses it. Start at
strip.py.
"""
