"""The migration from ZooKeeper to KRaft (KIP-866). Start at driver.py."""
