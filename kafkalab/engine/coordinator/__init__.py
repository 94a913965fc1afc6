"""The coordinators of groups, transactions and share state. Start at runtime.py, which all three run on.

Each keeps its state in an internal topic. A shard (shard.py) holds one partition's state, and loading.py rebuilds it after a failover.
"""
