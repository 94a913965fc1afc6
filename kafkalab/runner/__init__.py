"""Starts, reads, stops and restarts the user's programs for ``exec``, ``audit``, ``run`` and the app, and reports them to a cluster. Start
at runner.py.

README.md has the details.
"""
