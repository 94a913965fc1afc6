"""The UI for fault injection rules, which act on individual requests. Also shows the requests that a rule has paused (held). Start at
dialog.py.
"""
