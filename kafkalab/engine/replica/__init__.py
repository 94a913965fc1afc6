"""Replication. Start at partition.py, where the high watermark advances.

Followers copy records in fetcher.py, and isr.py tracks which are in sync. delayed_produce.py holds an acks=all response until they have
the batch. manager.py owns all replicas of a broker.
"""
