"""Runs a cluster's nodes and injects faults into them. Start at node_supervisor.py."""
