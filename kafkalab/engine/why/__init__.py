"""Answers "Why?" with the chain of recorded facts that led to an election, a rebalance, an error or an entry of the ledger.

A chain has only what was reported. Where a cause was not, a step says that it is missing.
"""
