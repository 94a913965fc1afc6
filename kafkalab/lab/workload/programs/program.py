"""Starts, stops and kills one built-in client, and stores the statistics that the client reports."""

import threading
from collections import deque
from dataclasses import dataclass, replace
from enum import Enum, auto
from typing import Any, Final

from kafkalab.client.security import PLAINTEXT, ClientSecurity, ClusterAccess
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.processes.child_process import ChildProcess
from kafkalab.common.texts import translatable
from kafkalab.lab.workload.programs.login import security_of
from kafkalab.lab.workload.programs.report import ProgramReport
from kafkalab.lab.workload.programs.spec import ManualStep, ProgramSpec

PROCESS_MODULE: Final = "kafkalab.lab.workload.programs.process"
HISTORY_MAX: Final = 150
"""The number of statistics reports that are kept for each built-in client. Together they cover 15 s."""


class ProgramState(Enum):
    """The state of a built-in client's process."""

    STOPPED = auto()
    STARTING = auto()
    RUNNING = auto()
    STOPPING = auto()
    CRASHED = auto()
    FAILED = auto()
    """The process exited unexpectedly."""


_ALIVE: Final = (ProgramState.STARTING, ProgramState.RUNNING, ProgramState.STOPPING)


@dataclass(frozen=True, slots=True, eq=False)
class ProgramStatus:
    """A snapshot of a built-in client's state and statistics. The UI reads from one snapshot, so that all displayed numbers are
    consistent.
    """

    spec: ProgramSpec
    state: ProgramState
    failure: str
    report: ProgramReport
    history: tuple[ProgramReport, ...]  # the process's recent statistics, oldest first, without the lists of recent records

    @property
    def is_alive(self) -> bool:
        """Whether the client has a running process."""
        return self.state in _ALIVE


class ClientProgram:
    """Controls a built-in client's process, and tracks the client's state using messages from that process.

    Only :meth:`close` blocks. Commands must come from one thread at a time.
    """

    def __init__(self, spec: ProgramSpec) -> None:
        self.spec = spec
        """The client's configuration. Changes take effect the next time that the client starts."""
        self.state = ProgramState.STOPPED
        self.failure = ""
        self.report = ProgramReport()
        self._history: deque[ProgramReport] = deque(maxlen=HISTORY_MAX)
        self._child: ChildProcess | None = None
        self._is_killed = False
        self._steps: list[ManualStep] = []  # kept for the next start
        self._first_number = 0
        """The number of the first record sent since the producer last started. Numbering continues across restarts, so a repeated number
        always indicates a duplicate.
        """
        self._lock = threading.Lock()

    @property
    def is_alive(self) -> bool:
        """Whether the client has a running process."""
        return self.state in _ALIVE

    @property
    def pid(self) -> int | None:
        """The PID of the client's most recent process."""
        return None if self._child is None else self._child.pid

    def status(self) -> ProgramStatus:
        """Return a snapshot of the client's state and statistics."""
        with self._lock:
            return ProgramStatus(self.spec, self.state, self.failure, self.report, tuple(self._history))

    def start_on(self, access: ClusterAccess) -> None:
        """Start the client, logged in as the user that its spec names."""
        if not self.spec.user:
            self.start(access.bootstrap_servers, access.security)
            return
        try:
            self.start(access.users_bootstrap_servers, security_of(self.spec, access))
        except HostError as e:
            self.failure = str(e)
            self.state = ProgramState.FAILED

    def start(self, bootstrap_servers: str, security: ClientSecurity = PLAINTEXT) -> None:
        """Start the client's process, unless it is already running."""
        if self.is_alive:
            return
        self._first_number += self.report.handed_over
        self.report, self.failure, self._is_killed = ProgramReport(), "", False
        self._history.clear()
        try:
            self._child = ChildProcess(PROCESS_MODULE)
        except OSError as e:
            self.failure = translatable("The client process could not be started: {reason}").format(reason=e)
            self.state = ProgramState.FAILED
            return
        self.state = ProgramState.STARTING
        self._child.listen(self._handle_message, self._ended)
        self._child.call("start", self.spec, bootstrap_servers, security, self._first_number)
        while self._steps:
            self._child.call("step", self._steps.pop(0))

    def take_step(self, step: ManualStep) -> None:
        """Tell a manual consumer to poll, commit or seek. If it is not running, it takes the step when it next starts."""
        if self._child is not None and self.state in (ProgramState.STARTING, ProgramState.RUNNING) and not self._is_killed:
            self._child.call("step", step)
        else:
            self._steps.append(step)

    def set_hanging(self, is_hanging: bool) -> None:
        """Make a running consumer stop polling while its heartbeats continue, or let it poll again."""
        if self._child is not None and self.state is ProgramState.RUNNING and not self._is_killed:
            self._child.call("hang" if is_hanging else "resume")

    def stop(self) -> None:
        """Request a graceful shutdown: a producer flushes its buffer, and a consumer commits and leaves its group."""
        with self._lock:
            if self._child is None or self.state not in (ProgramState.STARTING, ProgramState.RUNNING):
                return
            self.state = ProgramState.STOPPING
        self._child.call("stop")

    def crash(self) -> None:
        """Kill the client's process without a graceful shutdown. Its last statistics report is kept, so the user can see what was lost."""
        if self._child is not None and self.is_alive:
            self._is_killed = True
            self._child.kill()

    def close(self) -> None:
        """Kill the process and wait for it to exit."""
        self.crash()
        if self._child is not None:
            self._child.close()

    def _handle_message(self, kind: str, value: Any) -> None:
        with self._lock:
            if kind == "failure":
                self.failure = value
                return
            self.report = value
            self._history.append(replace(value, recent=()))
            if self.state is ProgramState.STARTING:
                self.state = ProgramState.RUNNING

    def _ended(self, status: int) -> None:
        with self._lock:
            if status and self._is_killed:
                self.state = ProgramState.CRASHED
                return
            if status:
                self.failure = translatable("The client process exited with status {status}.").format(status=status)
            self.state = ProgramState.FAILED if self.failure else ProgramState.STOPPED
