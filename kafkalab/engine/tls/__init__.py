"""Keys, certificates and TLS contexts, from Kafka's ``ssl.*`` settings."""
