"""Leadership over time."""
