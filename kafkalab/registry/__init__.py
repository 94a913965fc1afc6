"""A schema registry that implements Confluent's REST API and stores its state in the ``_schemas`` topic. Start at service.py.

In a running cluster, :mod:`kafkalab.registry.service` serves the registry over HTTP.
"""
