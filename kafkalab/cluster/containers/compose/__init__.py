"""Builds a cluster plan from the Kafka services in a Docker Compose file. The entry point is :func:`.cluster.read_compose`. Start at
cluster.py.

The file is treated purely as data: its commands are never run, and its host names are never looked up or connected to. Mounted files are
read only if they are inside the project directory.
"""
