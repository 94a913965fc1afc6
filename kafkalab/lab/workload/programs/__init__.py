"""Built-in producers and consumers that the user configures. Each is a real client in its own process. Start at program.py."""
