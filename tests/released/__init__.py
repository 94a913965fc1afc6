"""Runs the tests of earlier releases against the current code."""
