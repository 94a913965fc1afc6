"""Builds records from user input and templates, and produces them to a topic. Start at producer.py."""
