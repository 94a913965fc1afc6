"""Imitates Docker's networks with Linux namespaces. No traffic can leave them."""
