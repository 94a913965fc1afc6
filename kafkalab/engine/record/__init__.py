"""Record batches as Kafka sends and stores them. Start at batch.py."""
