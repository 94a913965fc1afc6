"""The UI for inspecting a Kafka Streams application. Start at tab.py."""
