"""Generates test traffic with an ordinary Kafka client. Start at traffic.py."""
