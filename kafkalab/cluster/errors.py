"""The exceptions that :class:`ClusterHost` raises. Their messages are written for end users."""

import sys
from collections.abc import Mapping
from typing import Self

from kafkalab.common.texts import joined, translatable
from kafkalab.engine.common.errors import Errors


class HostError(Exception):
    """A cluster command failed. The message describes the operation and the reason for the failure."""

    may_have_written = False
    """Whether records of a failed write may be in the topic, so that repeating the call could duplicate them."""


class InvalidArgument(HostError, ValueError):
    """Raised if an argument is out of range. Such an argument is invalid no matter what state the cluster is in."""


class FilterWarning(UserWarning):
    """A search's result may not be what its filter was meant to find, for example because of a typo."""


class RuleRejected(HostError, ValueError):
    """Raised if a fault injection rule is invalid, or if a command is not valid for a request that a rule is holding. The message suggests
    the closest valid value.
    """


class JavaMissing(HostError):
    """Raised if there is no Java runtime that can run Kafka Connect or Kafka Streams."""


class JarsMissing(HostError):
    """Required jars are missing, and the user has not allowed them to be downloaded."""


def forbidden_port_text(host: str, port: int) -> str:
    """Explain why the system does not let any program listen on a port."""
    if sys.platform == "win32":
        text = translatable(
            "Windows has reserved port {port} on {host}, probably for Hyper-V, WSL or Docker. To list the reserved ports, run "
            "“netsh interface ipv4 show excludedportrange protocol=tcp”."
        )
    else:
        text = translatable("The system does not permit listening on port {port} on {host}. Ports below 1024 usually need root.")
    return text.format(port=port, host=host)


class PortInUse(HostError):
    """A broker's port is in use by another process, or the system has reserved it."""

    def __init__(
        self, host: str, port: int, proposed_port: int | None, count: int, *, listener: str | None = None, is_forbidden: bool = False
    ) -> None:
        """``listener`` names the listener whose config specifies the port. It is None if the port was set through a cluster option
        instead.
        """
        if proposed_port is None:
            way_out = translatable("No free port range was found near the requested port.")
        elif listener is None:
            singular = translatable("Use port {port} instead.")
            way_out = singular if count == 1 else translatable("Ports {port} to {last} are free. Use port {port} instead.")
        else:
            singular = translatable("Use port {port} for this listener instead.")
            way_out = (
                singular if count == 1 else translatable("Ports {port} to {last} are free. Use port {port} for this listener instead.")
            )
        way_out = way_out.format(port=proposed_port, last=(proposed_port or 0) + count - 1)
        text = translatable("Port {port} on {host} is in use by another process. {reason}")
        if listener is not None:
            text = translatable("Port {port} on {host} (listener {listener}) is in use by another process. {reason}")
        text = text.format(port=port, host=host, listener=listener, reason=way_out)
        super().__init__(joined((forbidden_port_text(host, port), way_out), " ") if is_forbidden else text)
        self.port = port
        self.is_forbidden = is_forbidden
        """Whether the system denies the use of the port, so that there is no process to stop."""
        self.proposed_port = proposed_port if listener is None else None
        """A free port to suggest as an alternative, or None if the conflicting port was set in the broker config."""


class ZooKeeperPortInUse(PortInUse):
    """A ZooKeeper server's port is in use by another process."""

    def __init__(self, host: str, port: int, proposed_port: int | None, *, is_forbidden: bool = False) -> None:
        super().__init__(host, port, None, 1, is_forbidden=is_forbidden)
        text = translatable("ZooKeeper port {port} on {host} is in use by another process. Start with --zookeeper-port {free}.")
        if is_forbidden:
            text = translatable("{reason} Start with --zookeeper-port {free}.")
        self.args = (text.format(port=port, host=host, free=proposed_port or 0, reason=forbidden_port_text(host, port)),)
        self.proposed_zookeeper_port = proposed_port or 0


class DataDirInUse(HostError):
    """The data directory is in use by another process.

    :param has_window: whether the process that is using the directory is the KafkaLab desktop app.
    """

    def __init__(self, path: str, pid: int | None, *, has_window: bool = False) -> None:
        holder = translatable("process {pid}").format(pid=pid) if pid else translatable("another process")
        text = translatable("The data directory {path} is in use by {holder}. Stop that process or choose another directory.")
        if has_window:
            text = translatable(
                "The data directory {path} is open in the KafkaLab app ({holder}). Choose another directory, or switch to the "
                "app with: kafkalab app --data-dir {path}"
            )
        super().__init__(text.format(path=path, holder=holder))
        self.pid = pid


class ClusterStartError(HostError):
    """Some nodes failed to start. The others are running."""

    def __init__(self, failures: Mapping[int, str]) -> None:
        text = translatable("node {node_id}: {reason}")
        super().__init__(joined((text.format(node_id=node_id, reason=reason) for node_id, reason in sorted(failures.items())), "; "))
        self.failures = dict(failures)


class TaskFailed(HostError):
    """An admin operation timed out, or its Kafka client reported an error.

    :param answer: the error message alone, without the description of the operation.
    """

    def __init__(self, message: str, answer: str) -> None:
        super().__init__(message)
        self.answer = answer


class RequestRejected(HostError):
    """The cluster responded with an error."""

    def __init__(self, what: str, error: Errors, message: str | None) -> None:
        self.answer = joined((f"{error.name} ({error.value})", message), ": ")
        """The error message alone, without the description of the operation that failed."""
        super().__init__(joined((what, self.answer), ": "))
        self.error = error

    @classmethod
    def from_text(cls, text: str, error: Errors) -> Self:
        """Reconstruct an exception from its full message. Used for exceptions that were raised in another process."""
        what, _, message = text.partition(f"{error.name} ({error.value})")
        return cls(what.removesuffix(": "), error, message.removeprefix(": "))
