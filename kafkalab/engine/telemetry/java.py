"""What the host reports of the Java programs that it runs beside the cluster: Connect workers and Kafka's word count."""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum
from typing import Final, NamedTuple

from kafkalab.engine.common.values import ByFields
from kafkalab.engine.telemetry.events import Event

LOG_LINES_MAX: Final = 5_000
"""Of each program, in the host and in the window."""


class JavaKind(StrEnum):
    """Which of Apache's programs it is. The value is also the stem of default names."""

    CONNECT = "connect"
    WORD_COUNT = "word-count"


class JavaState(StrEnum):
    """The state of a program's process."""

    STARTING = "starting"
    RUNNING = "running"
    STOPPING = "stopping"
    STOPPED = "stopped"
    KILLED = "killed"
    FAILED = "failed"
    """It has ended by itself, or was ended because it never became ready."""


class JavaProgramKey(NamedTuple):
    name: str
    kind: str = "java"


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class JavaProgram(ByFields):
    """A Connect worker or an instance of the word count at one moment."""

    name: str
    kind: JavaKind
    state: JavaState
    group: str
    """The group of the workers, or the application's id."""
    url: str = ""
    """A worker's REST address, such as ``http://127.0.0.1:8083``."""
    pid: int | None = None
    """Of its last process."""
    failure: str = ""
    """Why it has failed."""
    folder: str = ""
    """Its working directory, in which file connectors look for relative paths."""
    plugins: str = ""
    """A worker's folder for plug-ins."""

    @property
    def is_alive(self) -> bool:
        """Whether it has a process."""
        return self.state in (JavaState.STARTING, JavaState.RUNNING, JavaState.STOPPING)


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class JavaStateChanged(Event):
    """A Java program has entered a state."""

    name: str
    state: JavaState
    failure: str = ""
