"""The partition leader's side of share groups (KIP-932): sessions, acquisition locks, acknowledgements and dead-letter topics. Start at
leader.py.
"""
