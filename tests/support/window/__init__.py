"""Drives the window, and judges what it shows."""
