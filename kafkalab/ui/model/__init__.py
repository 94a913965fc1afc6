"""What the window knows about a cluster, without Qt. Start at cluster.py, which is built from telemetry."""
