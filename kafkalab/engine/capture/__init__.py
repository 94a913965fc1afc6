"""Captures the requests that a node handles, with secrets redacted. The captured requests are read by :mod:`kafkalab.analysis.requests`.
Start at frames.py.
"""
