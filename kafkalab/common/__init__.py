"""What knows nothing of Kafka. Start at texts.py for translations, known_secrets.py for the mask of secrets, ``processes`` and ``web``."""
