"""Injects and clears node, network, disk, clock and request faults. Start at feature.py."""
