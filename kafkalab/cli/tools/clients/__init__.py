"""Shared code for the producer and consumer tools. These tools use librdkafka, but accept Java client configs and mimic the Java clients'
error messages. Start at connection.py.
"""
