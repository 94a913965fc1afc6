"""The commands that change a running cluster. Start at cluster.py."""
