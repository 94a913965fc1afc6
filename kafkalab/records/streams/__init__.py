"""Reads the state stores of a Kafka Streams application from their changelogs, and says what they are waiting for. Start at reader.py."""
