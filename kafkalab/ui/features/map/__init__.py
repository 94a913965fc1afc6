"""The map: nodes, replicas, clients and their connections."""
