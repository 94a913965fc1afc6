"""Share group coordination (KIP-932). This package manages members and assignments, and tracks which share partitions are initialized.
Start at groups.py.
"""
