"""Client quotas, set per user or client id. They limit the produce rate, fetch rate, request time and partition mutations (KIP-13, KIP-124,
KIP-599). Start at throttling.py.
"""
