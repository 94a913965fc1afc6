"""Turns a replica's log into a strip of shapes: segments, records, and pins for the groups that read it. Every view of a log uses it.

Start at strip.py, which makes the shapes. ``ui/widgets/figures`` paints them.
"""
