"""What a node does for the rules of :mod:`kafkalab.engine.faults`."""
