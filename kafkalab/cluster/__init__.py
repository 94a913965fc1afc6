"""Plans, starts and breaks a set of nodes, or polls a foreign cluster.

Start at interface.py, the interface to the ``commands`` and ``queries``. ``local`` runs the nodes that ``plan`` lays out, through
``nodes``, and ``attached`` polls a foreign cluster. ``watchers`` run the analysis.

README.md has the details.
"""
