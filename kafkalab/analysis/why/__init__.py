"""Implements the "Why?" feature, which shows the chain of events that led to an election, a rebalance, an error or a ledger entry. Start at
tracer.py.

Causes are never guessed. If a cause was not recorded, the chain says so.
"""
