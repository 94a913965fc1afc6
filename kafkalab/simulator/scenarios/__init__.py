"""Scripted scenarios that reproduce the failures that motivated parts of Kafka's design. Each scenario checks that a Kafka guarantee holds.
Scenarios can run in the simulator or on a live cluster. Start at replication.py.
"""
