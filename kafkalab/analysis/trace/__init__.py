"""Traces: the records that share a value, each with its writer and readers. :mod:`kafkalab.records.tracing` finds the records. Start at
activity.py.
"""
