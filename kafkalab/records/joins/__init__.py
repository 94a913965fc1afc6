"""Reads the inputs of a Kafka Streams join, and explains the keys that have no partner. Start at report.py."""
