"""Finds the line at which a stalled consumer waits, and the record that its code is handling, in samples of a process's stacks. Start at
choice.py.
"""
