"""Diagrams as lists of immutable shapes, and the painter that draws them on screen or into an SVG file. Start at shapes.py."""
