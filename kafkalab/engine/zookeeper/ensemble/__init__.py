"""The ZooKeeper implementation: wire protocol, client, server and replication. Start at server/server.py."""
