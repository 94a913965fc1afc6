"""The frame of the window, and what it offers to features."""
