"""A schema registry that implements Confluent's REST API and stores its state in the ``_schemas`` topic.

This package contains no HTTP server. In a running cluster, :mod:`kafkalab.control.registry_service` exposes the registry over HTTP.
"""
