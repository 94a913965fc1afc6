"""Runs the nodes of a cluster on this machine. Start at cluster.py."""
