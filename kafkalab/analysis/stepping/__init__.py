"""What followed each step of an application, where to step from, and the words for both. Start at history.py."""
