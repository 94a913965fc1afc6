"""KafkaLab's own blocking Kafka client, used by :mod:`kafkalab.cluster`, the command-line tools and the app. Start at client.py."""
