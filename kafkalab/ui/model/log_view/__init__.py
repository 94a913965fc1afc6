"""The Qt-independent model of the log view. It describes the records to draw for each replica, and the visible offset range. Start at
scenes.py.
"""
