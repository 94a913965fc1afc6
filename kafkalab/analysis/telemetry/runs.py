"""Telemetry for the user's programs that KafkaLab runs, and for the log files that it follows."""

from dataclasses import dataclass
from typing import Final, Literal, NamedTuple

from kafkalab.analysis.telemetry.evidence import SecretMark
from kafkalab.common.texts import translatable
from kafkalab.engine.common.values import ByFields
from kafkalab.engine.telemetry.events import Event
from kafkalab.engine.telemetry.keys import KeySpec, Lifetime

OUTPUT_LINES_MAX: Final = 2_000
"""How many of a run's latest lines the cluster and the app keep."""
LINE_LENGTH_MAX: Final = 2_000
KILLED_STATUS: Final = 137
ASKED_TO_END: Final = (130, 143)
"""The exit statuses after SIGINT and SIGTERM."""
ENDED_FROM_OUTSIDE: Final = (*ASKED_TO_END, KILLED_STATUS)
RELAYS_RUN_ID: Final = "relays"
"""The run that stands for a Compose project's relays. It is no application, and has a ``failure`` while a relay is lost."""

RunOrigin = Literal["exec", "audit", "run", "app", "log"]
"""What started a run: a ``kafkalab`` command, or the app. ``log`` means that only a log file is followed."""
RunState = Literal["running", "stopping", "stopped", "exited"]
"""``stopped`` means that the user stopped the program through KafkaLab, and ``exited`` that it ended in any other way."""
Stream = Literal["stdout", "stderr"]
KillReason = Literal["", "timeout", "launcher", "unreachable", "signals", "restart"]
"""Why KafkaLab had to kill one of a program's processes. Empty if it did not.

``launcher`` means that a client was out of time, and ended only when its launcher was stopped.
"""
KILL_NOTICES: Final = {
    "timeout": translatable("{program} was killed, because it did not exit in time."),
    "launcher": translatable("{program} did not exit in time, and was ended through its launcher."),
    "unreachable": translatable("{program} was killed, because Ctrl+C could not be sent to it."),
    "signals": translatable("{program} was killed, because it was still running after repeated signals."),
    "restart": translatable("{program} has stopped. Its launcher started it again, and that process was killed."),
}


class RunKey(NamedTuple):
    run_id: str
    kind: str = "run"

    @staticmethod
    def spec() -> KeySpec[Run]:
        return KeySpec(Run, Lifetime.HOST)


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class Run(ByFields):
    """A command whose output and exit status are reported to the cluster. It keeps its id when it is restarted."""

    id: str
    name: str
    """The application name that the command has until one of its processes connects. For a log file, the application that writes it."""
    origin: RunOrigin
    state: RunState
    started_ms: float
    """When the program was last started."""
    command: tuple[str, ...] = ()
    directory: str = ""
    """The working directory. Source lines are read only from files below it."""
    log_path: str = ""
    pid: int | None = None
    """The process that the command started."""
    pids: tuple[int, ...] = ()
    """The processes that have belonged to the command since it was last started, including ``pid``. Only the latest are listed."""
    ended_ms: float | None = None
    exit_status: int | None = None
    failure: str = ""
    """Why the command could not be started, or the file could not be read."""
    has_python_hook: bool = False
    can_restart: bool = False
    """Whether the runner is still there, and follows requests to stop and start the program."""
    unread_streams: tuple[Stream, ...] = ()
    """The streams that are not read, because reading is off or would take the terminal away from the program."""
    executable: str = ""
    """The file that the command's first word referred to when it was last started."""
    container: str = ""
    """The name of the Compose container that is the program. Such a run has no command and no process ids."""
    previous_exit_status: int | None = None
    """Set if a container had exited by itself before this start. A restart policy can hide that state from a reader."""
    ran_out_of_memory: bool = False
    """Whether a container's latest exit was a kill for lack of memory. While it runs again, this describes ``previous_exit_status``."""
    kill_reason: KillReason = ""
    """Set if the latest start had to be killed, so that it may not have committed or left its group."""
    has_uncounted_output: bool = False
    """Whether the latest start has printed too fast for all of its exceptions to be counted."""
    unsaved_output_reason: str = ""
    """Why some output of the latest start could not be saved, as when the disk is full."""
    was_asked_to_end: bool = False
    """Whether the latest start ended after Ctrl+C, or after another signal that was forwarded to it."""

    @property
    def kill_notice(self) -> str:
        """The sentence that explains :attr:`kill_reason`, or an empty string."""
        return KILL_NOTICES.get(self.kill_reason, "").format(program=self.name)

    @property
    def container_instance(self) -> str:
        """The container as a relay names it."""
        return self.container.partition(".")[0]

    @property
    def is_running(self) -> bool:
        return self.state in ("running", "stopping")


class OutputLine(NamedTuple):
    """A line of output, without color codes. Untrusted, and may hold secrets."""

    at_ms: float
    text: str
    stream: Stream = "stdout"
    omitted_bytes: int = 0
    """How much output was left out before this line, because the program printed more than is kept."""
    secret_marks: tuple[SecretMark, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class OutputPrinted(Event):
    """A program has printed some lines."""

    run_id: str
    lines: tuple[OutputLine, ...]


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class RunStateChanged(Event):
    """A program was started, or has ended."""

    run_id: str
    name: str
    state: RunState
    exit_status: int | None = None
    kill_reason: KillReason = ""
    was_asked_to_end: bool = False
