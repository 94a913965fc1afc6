"""``Lab``: a cluster with its schema registry, control API, Connect client and built-in clients.

Start at api.py. cluster.py adds the HTTP servers to the nodes, and remote_host.py runs all of it in a child process for the app.
"""
