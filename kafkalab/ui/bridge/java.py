"""Checks the prerequisites of Java processes and reads their logs. All functions block."""

from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

from kafkalab.analysis.telemetry.java import JavaKind
from kafkalab.cluster.interface import ClusterInterface
from kafkalab.cluster.java import download, jars
from kafkalab.cluster.java.runtime import find_java
from kafkalab.ui.bridge.command_gateway import CommandGateway


class JarsNeed(NamedTuple):
    """The jars that a Java process is missing, and where to get them."""

    kind: JavaKind | None
    """None for the client library that an exercise needs."""
    missing: list[jars.PinnedJar]
    megabytes: int
    server: str
    folder: Path

    @classmethod
    def of(cls, kind: JavaKind | None, missing: list[jars.PinnedJar]) -> JarsNeed:
        return cls(kind, missing, jars.megabytes_of(missing), download.maven_repository().host, jars.cache_folder())

    def fetch(self, progress: Callable[[int, int], object]) -> None:
        """Download the jars.

        :raises HostError: if the download fails. The error includes advice for the user.
        """
        download.fetch_jars(self.missing, progress)

    def take_from(self, kafka_folder: Path) -> None:
        """Use the jars from an existing Kafka installation.

        :raises HostError: if the directory does not contain them.
        """
        assert self.kind is not None, "an installation is remembered for a kind of process"
        jars.remember_kafka_folder(self.kind, kafka_folder)


def jars_needed(kind: JavaKind, kafka_home: str | None = None) -> JarsNeed | None:
    """The missing jars, or None if the process can start.

    :raises HostError: if Java is not installed, or the given Kafka directory is unsuitable.
    """
    find_java()
    if not (missing := jars.missing_jars(kind, kafka_home)):
        return None
    return JarsNeed.of(kind, missing)


def read_java_log(gateway: CommandGateway, program: str) -> list[str]:
    """Return the most recent log lines of a Java process. Recordings do not include these logs.

    :raises HostError: if the process or its cluster no longer exists.
    """
    return host.java_log(program) if isinstance(host := gateway.host, ClusterInterface) else []
