"""Stores Kafka's metadata in znodes, using the same paths and data formats as Kafka 3.9. Start at paths.py."""
