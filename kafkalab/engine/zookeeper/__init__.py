"""ZooKeeper: its client protocol, a server, the replication between servers, and a client."""
