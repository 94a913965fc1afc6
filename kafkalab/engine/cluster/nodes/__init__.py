"""Runs the nodes of a cluster, and gives them faults."""
