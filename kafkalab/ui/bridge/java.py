"""What the window needs to know before a Java program starts, and the programs' logs. All of it blocks."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple, Protocol, runtime_checkable

from kafkalab.engine.cluster.java import download, jars
from kafkalab.engine.cluster.java.runtime import find_java
from kafkalab.engine.telemetry.java import JavaKind
from kafkalab.ui.bridge.command_gateway import CommandGateway


class JarsNeed(NamedTuple):
    """The jars that a program lacks, and where they would come from."""

    kind: JavaKind
    missing: list[jars.PinnedJar]
    megabytes: int
    server: str
    folder: Path

    def fetch(self, progress: Callable[[int, int], object]) -> None:
        """:raises HostError: with what to do."""
        download.fetch_jars(self.missing, progress)

    def take_from(self, kafka_folder: Path) -> None:
        """:raises HostError: when that folder does not have the jars."""
        jars.remember_kafka_folder(self.kind, kafka_folder)


def jars_needed(kind: JavaKind, kafka_home: str | None = None) -> JarsNeed | None:
    """None if the program can start.

    :raises HostError: when there is no Java, or a named Kafka folder does not fit.
    """
    find_java()
    if not (missing := jars.missing_jars(kind, kafka_home)):
        return None
    return JarsNeed(kind, missing, jars.megabytes_of(missing), download.maven_repository().host, jars.cache_folder())


@runtime_checkable
class _HasJavaLogs(Protocol):
    def java_log(self, program: str) -> list[str]: ...


def read_java_log(gateway: CommandGateway, program: str) -> list[str]:
    """The last lines of a program; a recording has none.

    :raises HostError: when the program or its cluster is gone.
    """
    return host.java_log(program) if isinstance(host := gateway.host, _HasJavaLogs) else []
