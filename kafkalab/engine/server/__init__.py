"""A node's I/O: its thread, sockets and disk. Start at node.py, which builds a node and shuts it down.

connection.py reads a client's requests. broker_cores.py and controller_cores.py show how the other packages are put together.
"""
