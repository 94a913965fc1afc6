"""Kafka's nodes: brokers, controllers and ZooKeeper. Start at broker/apis/produce.py, and follow a record from there.

``broker`` handles requests, ``replica`` replicates and owns the high watermark, and ``log`` writes the files. ``controller`` elects
partition leaders, and ``raft`` elects the active controller. ``coordinator`` has groups and transactions. ``server`` gives them their
sockets, threads and clock, and ``telemetry`` reports what they do.

README.md has the details.
"""
