"""Producers and consumers that the user sets up: real clients, each in a process of its own."""
