"""Builds keys, certificates and TLS contexts from Kafka's ``ssl.*`` configs. Start at contexts.py."""
