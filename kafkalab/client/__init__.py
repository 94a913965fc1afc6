"""KafkaLab's own blocking Kafka client, used by :mod:`kafkalab.lab`, the command-line tools and the app."""
