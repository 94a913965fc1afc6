"""The ZooKeeper tab: the tree of znodes, the servers and the sessions. Start at feature.py."""
