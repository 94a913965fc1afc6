"""Turns telemetry and captured requests into statuses, findings, the ledger, traces and recordings.

Start at applications/tracker.py, which keeps the model of what clients do. ``findings`` explains what that model shows, and ``telemetry``
has the types of the results.

README.md has the details.
"""
