"""Reimplementations of Apache Kafka's command line tools, with the same flags, output and exit status. They work with any Kafka cluster.
Start at launch.py.

``table`` lists the tools, ``launch`` runs a tool, and ``frame`` is their shared framework. Each tool's module defines a ``COMMAND``.

Startup must be fast, because scripts call the tools in loops. For that reason, typer, Qt and the node code are imported only when needed.
"""
