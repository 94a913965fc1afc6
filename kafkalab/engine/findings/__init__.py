"""Finds out what is wrong with clients, from their captured requests and the telemetry. No threads, no Qt."""
