"""Monitors and administers an external cluster over the Kafka protocol. Values that the protocol does not expose are reported as -1. Start
at poller.py.
"""
