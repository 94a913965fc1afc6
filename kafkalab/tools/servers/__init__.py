"""What ``kafka-server-start.sh`` and ``kafka-server-stop.sh`` do."""
