"""Manages saved and attached clusters, and adds and removes brokers. Start at feature.py."""
