"""Saving the window's recording, and comparing two of its moments."""
