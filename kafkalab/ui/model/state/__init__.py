"""Trackers that update the model from telemetry. Each tracker is responsible for one part of the model. Start at partitions.py."""
