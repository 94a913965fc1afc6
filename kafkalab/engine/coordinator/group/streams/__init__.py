"""Streams groups (KIP-1071): the coordinator knows an application's topology, creates its internal topics and assigns its tasks."""
