"""What is decided before nodes start: ids, listeners, ports and settings."""
