"""TLS and SASL support for a node's connections. A node with only plaintext listeners does not import this package. Start at
node_security.py.
"""
