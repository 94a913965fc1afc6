"""Starts and watches a Compose project through the ``docker`` command, and reports its containers as runs. Start at up.py."""
