"""Assembles a complete cluster from the nodes in ``lab``, the control API and the schema registry, in this process or a child process."""
