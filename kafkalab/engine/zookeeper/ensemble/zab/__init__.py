"""The ZooKeeper Atomic Broadcast (ZAB) protocol. Start at node.py.

The leader determines the order of transactions without interpreting their contents. A transaction is applied only after a majority of the
servers have persisted it.
"""
