"""Components that process a cluster's telemetry to diagnose client problems, track record delivery and update the event log. Start at
findings.py.
"""
