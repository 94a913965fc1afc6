"""Applies fault injection rules on a node. The rules are defined in :mod:`kafkalab.engine.faults`. Start at gate.py."""
