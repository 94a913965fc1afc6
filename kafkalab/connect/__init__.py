"""Kafka Connect as a client sees it: the internal topics of a group of workers, and their REST API. No Qt."""
