"""What the tools that produce and consume share: librdkafka, set up and explained like the Java clients."""
