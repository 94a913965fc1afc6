"""Saved clusters, attached clusters, and brokers that come and go."""
