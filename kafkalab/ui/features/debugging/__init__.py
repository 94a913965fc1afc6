"""Waiting at breakpoints: the switch, and the indicator that shows while a process is held. Start at feature.py."""
