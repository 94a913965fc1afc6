"""One module for each Kafka API, named after it. Start at produce.py or fetch.py."""
