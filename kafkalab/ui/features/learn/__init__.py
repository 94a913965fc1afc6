"""The Learn page, and the panel that leads through a lesson."""
