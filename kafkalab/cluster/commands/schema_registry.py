"""Commands that start and stop a cluster's schema registry."""

from typing import Protocol

from kafkalab.cluster.arguments import check_types
from kafkalab.cluster.command import STOP_TIMEOUT_S, command
from kafkalab.cluster.control_options import check_port
from kafkalab.cluster.errors import HostError


class RegistryControl(Protocol):
    """The interface for starting and stopping a schema registry. It is implemented in a higher layer,
    :mod:`kafkalab.registry.service`.
    """

    def start(self, port: int | None, timeout_s: float) -> str: ...

    def stop(self) -> None: ...


class SchemaRegistryCommands:
    """Commands for the schema registry. A cluster with a data directory remembers across restarts whether the registry is enabled."""

    def _own_registry(self) -> RegistryControl:
        raise NotImplementedError

    @command("Start the schema registry", tip="Serves Confluent's Schema Registry API for Avro, Protobuf and JSON Schema.")
    def start_schema_registry(self, *, port: int | None = None, timeout: float = STOP_TIMEOUT_S) -> str:
        """Start the schema registry if it is not running, and return its URL.

        :param port: the port to listen on. 0 picks a free port, and None reuses the previous port. Without a previous port, the default is
            8081 for a cluster with fixed broker ports, and a free port for any other cluster.
        """
        check_types(HostError, int | None, port=port)
        check_port(port or 0)
        return self._own_registry().start(port, timeout)

    @command("Stop the schema registry", tip="Closes the schema registry's port. Registered schemas are kept.")
    def stop_schema_registry(self) -> None:
        """Stop the schema registry if it is running. Its schemas remain in the ``_schemas`` topic."""
        self._own_registry().stop()
