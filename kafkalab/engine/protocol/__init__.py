"""Kafka's wire protocol, and the record formats of its internal topics. Start at apis.py for what is served, and codec.py for how."""
