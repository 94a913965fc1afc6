"""The errors of the cluster host, with messages for the user."""

from __future__ import annotations

from collections.abc import Mapping

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.texts import joined, translatable


class HostError(Exception):
    """A command to the cluster has failed. The message says what was tried and why it failed."""


class RuleRefused(HostError, ValueError):
    """A rule, or a command for a held request, is not valid. The message has the nearest valid choice."""


class JavaMissing(HostError):
    """This machine has no Java that can run Connect or Streams."""


class JarsMissing(HostError):
    """Jars must be fetched, and the user has not allowed that yet."""


class PortInUse(HostError):
    """Another program uses a port that a broker should listen on."""

    def __init__(self, host: str, port: int, proposed_port: int | None, count: int, *, listener: str | None = None) -> None:
        """``listener`` is the name of a listener whose port is in the settings; None if the port comes from an option."""
        if proposed_port is None:
            way_out = translatable("No range of free ports was found near it.")
        elif listener is None:
            one = translatable("Port {port} is free: start with port {port}.")
            way_out = one if count == 1 else translatable("Ports {port} to {last} are free: start with port {port}.")
        else:
            one = translatable("Port {port} is free: give it port {port}.")
            way_out = one if count == 1 else translatable("Ports {port} to {last} are free: give it port {port}.")
        way_out = way_out.format(port=proposed_port, last=(proposed_port or 0) + count - 1)
        text = translatable("Port {port} on {host} is in use by another program. {reason}")
        if listener is not None:
            text = translatable("Port {port} on {host}, meant for listener {listener}, is in use by another program. {reason}")
        super().__init__(text.format(port=port, host=host, listener=listener, reason=way_out))
        self.port = port
        self.proposed_port = proposed_port if listener is None else None
        """A free port to start with instead; None if the port is in the settings."""


class ZooKeeperPortInUse(PortInUse):
    """Another program uses a port that a ZooKeeper server should listen on."""

    def __init__(self, host: str, port: int, proposed_port: int | None) -> None:
        super().__init__(host, port, None, 1)
        text = translatable("Port {port} on {host}, meant for ZooKeeper, is in use by another program. Start with --zookeeper-port {free}.")
        self.args = (text.format(port=port, host=host, free=proposed_port or 0),)
        self.proposed_zookeeper_port = proposed_port or 0


class DataDirInUse(HostError):
    """Another process uses this data folder.

    :param has_window: the other process is a KafkaLab window.
    """

    def __init__(self, path: str, pid: int | None, *, has_window: bool = False) -> None:
        holder = translatable("process {pid}").format(pid=pid) if pid else translatable("another process")
        text = translatable("The data folder {path} is in use by {holder}. Stop that process or choose another folder.")
        if has_window:
            text = translatable(
                "The data folder {path} is open in a KafkaLab window ({holder}). "
                "Show it with: kafkalab app --data-dir {path}; or choose another folder."
            )
        super().__init__(text.format(path=path, holder=holder))
        self.pid = pid


class ClusterStartError(HostError):
    """Some nodes did not start. The others run."""

    def __init__(self, failures: Mapping[int, str]) -> None:
        text = translatable("node {node_id}: {reason}")
        super().__init__(joined((text.format(node_id=node_id, reason=reason) for node_id, reason in sorted(failures.items())), "; "))
        self.failures = dict(failures)


class TaskFailed(HostError):
    """A task has timed out, or its client has failed.

    :param answer: the message without what was tried.
    """

    def __init__(self, message: str, answer: str) -> None:
        super().__init__(message)
        self.answer = answer


class RequestRefused(HostError):
    """The cluster responded with an error."""

    def __init__(self, what: str, error: Errors, message: str | None) -> None:
        self.answer = joined((f"{error.name} ({error.value})", message), ": ")
        """The message without what was tried."""
        super().__init__(joined((what, self.answer), ": "))
        self.error = error
