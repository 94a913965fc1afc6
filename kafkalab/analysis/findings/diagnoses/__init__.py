"""The diagnostic checks, grouped by problem area. :mod:`kafkalab.analysis.findings.kinds` lists them all. Start at stalls.py."""
