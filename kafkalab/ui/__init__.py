"""The desktop app's window. Start at main_window.py. ``app`` starts it and owns its sessions.

``bridge`` feeds the cluster's telemetry into ``model``, and sends commands back. ``shell`` is the frame that each package in ``features``
adds its pages and actions to. They are built from ``widgets``, ``itemmodels`` and ``theme``.

README.md has the details.
"""
