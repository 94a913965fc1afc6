"""Diagnoses client problems from captured requests and telemetry. Uses no threads and no Qt. Start at examiner.py."""
