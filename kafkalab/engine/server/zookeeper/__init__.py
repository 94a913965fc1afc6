"""The shells of ZooKeeper mode. A KRaft cluster imports none of them."""
