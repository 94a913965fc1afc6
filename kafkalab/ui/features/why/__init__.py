"""*Why?*: the chain of recorded facts behind a count, an election, a rebalance or an error."""
