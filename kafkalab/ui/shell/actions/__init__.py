"""Actions and dialogs that are not specific to any feature, such as help, preferences and the command palette.

Start at window_actions.py.
"""
