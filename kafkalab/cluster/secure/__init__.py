"""Generates the keys, users and configs for a cluster that uses TLS, SASL or an authorizer. Start at setup.py."""
