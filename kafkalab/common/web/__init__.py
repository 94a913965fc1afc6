"""An HTTP server for any ASGI application, with access checks and resource limits. Nothing in this package is specific to the control API.
Start at listener.py.
"""
