"""Streams groups (KIP-1071). The coordinator stores an application's topology, creates its internal topics and assigns its tasks. Start at
groups.py.
"""
