"""Quotas of users and client ids: bytes produced and fetched, request time and partition changes (KIP-13, KIP-124, KIP-599)."""
