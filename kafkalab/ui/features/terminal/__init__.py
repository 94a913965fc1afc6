"""Makes KafkaLab's commands available in a terminal. Start at feature.py."""
