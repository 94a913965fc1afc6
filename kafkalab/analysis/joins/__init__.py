"""The joins of a Kafka Streams application, and the result of comparing their keys. Start at inputs.py."""
