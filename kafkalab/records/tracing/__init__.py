"""Searches all topics for the records of a trace. :mod:`kafkalab.analysis.trace` adds their writers and readers. Start at search.py."""
