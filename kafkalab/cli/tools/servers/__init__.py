"""Implementation of ``kafka-server-start.sh`` and ``kafka-server-stop.sh``. Start at foreground.py."""
