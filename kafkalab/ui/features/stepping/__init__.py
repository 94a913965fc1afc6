"""Stepping through an application's records: the Steps tab, its actions, and the dialog that steps through them again.

Start at feature.py.
"""
