"""Starts and stops programs on three platforms. Start at process_tree.py, or at shell.py for command lines."""
