"""Built-in producers and consumers that the user can add, configure, monitor and crash. Start at feature.py."""
