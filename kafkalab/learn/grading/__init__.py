"""Checks a learner's program against an exercise. It uses the audit's testbed, but knows which records to expect. Start at check.py."""
