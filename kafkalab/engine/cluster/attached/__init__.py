"""Any Kafka cluster, watched and commanded through its protocol. Values that a client cannot learn are -1."""
