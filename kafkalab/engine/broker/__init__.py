"""Request handling. Start at router.py, which decodes a request and passes it to its handler in ``apis``.

handlers.py lists the handlers, and services.py what they may use. lifecycle.py registers the broker with the controller, and ``rules``
injects faults into requests.
"""
