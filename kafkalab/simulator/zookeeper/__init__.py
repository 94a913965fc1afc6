"""Simulation of ZooKeeper mode: the ensemble, its clients, faults, migration and invariants. Start at world.py."""
