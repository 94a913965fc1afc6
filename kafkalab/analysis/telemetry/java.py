"""Telemetry for the Java processes that KafkaLab runs alongside the cluster: Connect workers and Kafka's word count demo."""

from dataclasses import dataclass
from enum import StrEnum
from typing import Final, NamedTuple

from kafkalab.engine.common.values import ByFields
from kafkalab.engine.telemetry.events import Event
from kafkalab.engine.telemetry.keys import KeySpec, Lifetime

LOG_LINES_MAX: Final = 5_000
"""The number of log lines kept per Java process. :class:`ClusterHost` and the UI use the same limit."""


class JavaKind(StrEnum):
    """The kind of Java process. The value is also used as the prefix of the process's default name."""

    CONNECT = "connect"
    WORD_COUNT = "word-count"


class JavaState(StrEnum):
    """The state of a Java process."""

    STARTING = "starting"
    RUNNING = "running"
    STOPPING = "stopping"
    STOPPED = "stopped"
    KILLED = "killed"
    FAILED = "failed"
    """The process exited on its own, or was terminated because it never became ready."""


class JavaProgramKey(NamedTuple):
    name: str
    kind: str = "java"

    @staticmethod
    def spec() -> KeySpec[JavaProgram]:
        return KeySpec(JavaProgram, Lifetime.HOST)


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class JavaProgram(ByFields):
    """The current state of a Java process, which is either a Connect worker or an instance of the word count demo."""

    name: str
    kind: JavaKind
    state: JavaState
    group: str
    """The Connect worker group id, or the Streams application id."""
    url: str = ""
    """The URL of a Connect worker's REST API, such as ``http://127.0.0.1:8083``."""
    pid: int | None = None
    """The id of the most recently started process."""
    failure: str = ""
    """The reason the process failed."""
    folder: str = ""
    """The process's working directory. File connectors resolve relative paths against it."""
    plugins: str = ""
    """A worker's plugin directory."""

    @property
    def is_alive(self) -> bool:
        """Whether the process is alive."""
        return self.state in (JavaState.STARTING, JavaState.RUNNING, JavaState.STOPPING)


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class JavaStateChanged(Event):
    """A Java process changed state."""

    name: str
    state: JavaState
    failure: str = ""
