"""Generates test traffic with an ordinary Kafka client."""
