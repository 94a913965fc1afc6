"""The entity classes and value types that are used throughout the UI model. Start at entities.py."""
