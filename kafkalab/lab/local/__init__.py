"""Runs the nodes of a cluster on this machine."""

from typing import Final

HOST_LOGGER: Final = "kafkalab.engine.cluster.host"
"""The logger keeps its released name, so that existing logging configurations still apply."""
