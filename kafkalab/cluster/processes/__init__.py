"""Calls and telemetry between KafkaLab's own processes. Start at child_process.py. The other end is parent_link.py."""
