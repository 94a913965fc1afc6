"""TLS and SASL on the sockets of a node. A node with only plaintext listeners does not import this package."""
