"""The names and the small files of a log directory, in Kafka's formats."""
