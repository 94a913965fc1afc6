"""Topics: their table, partitions, replicas and segments. Start at feature.py."""
