"""Lets the user run any cluster command, either by typing it into the command palette or by filling in a generic dialog. Start at
feature.py.
"""
