"""Hosts a cluster: plans and starts its nodes, injects faults, and runs commands and queries."""
