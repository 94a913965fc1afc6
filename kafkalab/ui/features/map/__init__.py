"""The cluster map, a diagram of nodes, replicas, clients and their connections. Start at feature.py."""
