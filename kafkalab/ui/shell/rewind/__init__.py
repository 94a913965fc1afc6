"""The controls for rewinding and replaying. Start at past.py."""
