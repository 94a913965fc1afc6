"""ZooKeeper mode: the ensemble, Kafka's znodes, ZooKeeper-based brokers, and the migration to KRaft. Start at broker/store.py."""
