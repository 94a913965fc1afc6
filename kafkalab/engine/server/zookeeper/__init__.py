"""The I/O and wiring layer for ZooKeeper mode. A KRaft cluster does not import this package. Start at node.py."""
