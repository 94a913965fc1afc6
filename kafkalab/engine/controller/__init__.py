"""The KRaft controller. Start at controller.py, which turns each request into metadata records.

A partition's leader is elected in partition_change.py. elections.py finds the partitions that need one when a broker comes or goes, and
sessions.py notices a silent broker.
"""
