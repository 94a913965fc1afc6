"""Scripted scenarios that reproduce the failures behind some of Kafka's design decisions. Each scenario checks that a Kafka guarantee
holds. Scenarios can run in the simulator or on a live cluster.
"""
