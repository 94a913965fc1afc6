"""Runs a cluster's nodes and injects faults into them."""
