"""Kafka clusters for testing applications. pytest loads :mod:`kafkalab.testing.plugin` through an entry point. Start at plugin.py."""
