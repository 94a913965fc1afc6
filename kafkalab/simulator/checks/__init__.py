"""The invariants and client histories that a simulation checks. Start at invariants.py."""
