"""What all parts of the engine share. Start at errors.py for Kafka's error codes, ``config`` for configs, and time.py for the clock."""
