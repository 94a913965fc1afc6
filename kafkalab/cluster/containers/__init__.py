"""Translates the configuration of Kafka containers (variables, env files and Compose files) into cluster options. Start at variables.py."""
