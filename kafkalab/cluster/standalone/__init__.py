"""Runs a single node from its own properties file, as Kafka's start scripts do. Start at node.py."""
