"""The settings of a topic, and those of all brokers."""
