"""Finds the commands that a release documents, and runs them on correct programs."""
