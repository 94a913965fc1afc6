"""The page of a Kafka Streams application."""
