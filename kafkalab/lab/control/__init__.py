"""The HTTP API for controlling a running cluster from another process, and the registry used to discover running clusters.

Start at app.py.
"""
