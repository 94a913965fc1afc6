"""The migration from ZooKeeper to KRaft, step by step."""
