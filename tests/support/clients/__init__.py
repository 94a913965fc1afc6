"""Clients, loads and tools that tests point at a cluster."""
