"""What the tools for partitions, replicas and offsets share."""
