"""Reports a Java process as a run, so that its log is analyzed like the output of a user's program."""

import itertools
import time
import uuid
from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace

from kafkalab.analysis.telemetry.java import JavaProgram, JavaState
from kafkalab.analysis.telemetry.runs import OutputLine, Run
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.runs.reports import RunReport


class JavaOutput:
    """Follows one process across its restarts. Not thread-safe."""

    def __init__(self, report: Callable[[RunReport], object]) -> None:
        self._report = report
        self._runner_id = uuid.uuid4().hex
        self._numbers = itertools.count()
        self._run: Run | None = None

    def take_state(self, program: JavaProgram) -> None:
        now_ms = time.time() * 1000
        pid = program.pid
        if program.state is JavaState.STARTING and pid is not None:
            self._run = Run(id=program.name, name=program.group, origin="run", state="running", started_ms=now_ms, pid=pid, pids=(pid,))
        elif self._run is not None and not program.is_alive:
            self._run = replace(self._run, state="stopped" if program.state is JavaState.STOPPED else "exited", ended_ms=now_ms)
        self._send()

    def take_line(self, text: str) -> None:
        self._send(OutputLine(time.time() * 1000, text))

    def _send(self, *lines: OutputLine) -> None:
        if self._run is not None:
            # If the cluster has no room for another run, the process still has its own log.
            with suppress(HostError):
                self._report(RunReport(self._runner_id, next(self._numbers), self._run, lines, is_last=not self._run.is_running))
