"""Makes KafkaLab's commands available in a terminal."""
