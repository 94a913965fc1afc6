"""Apache Kafka's servers and tools, to compare with."""
