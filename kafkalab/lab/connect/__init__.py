"""Client-side access to Kafka Connect through a worker group's internal topics and REST API. Does not import Qt. Start at watcher.py."""
