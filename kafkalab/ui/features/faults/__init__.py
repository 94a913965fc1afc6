"""Injects and clears node, network, disk and clock faults."""
