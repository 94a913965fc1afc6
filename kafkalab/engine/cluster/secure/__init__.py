"""The keys, users and settings that KafkaLab makes for a cluster with TLS, SASL or an authorizer."""
