"""Runs in ZooKeeper mode: the ensemble, its clients, its faults, the migration, and what is checked of them."""
