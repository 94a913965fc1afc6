"""The UI for migrating a cluster from ZooKeeper to KRaft step by step. Start at feature.py."""
