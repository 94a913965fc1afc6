"""Runs Apache Kafka's Java applications alongside a cluster. Imported on first use. Start at supervisor.py."""
