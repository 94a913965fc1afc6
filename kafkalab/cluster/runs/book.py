"""Keeps the runs that runners report, publishes them as telemetry, and passes requests back to the runners."""

import itertools
import threading
import time
from collections import deque
from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import dataclass, field, replace
from operator import attrgetter
from typing import Final

from kafkalab.analysis.telemetry.evidence import ExceptionPrinted, StackSampled
from kafkalab.analysis.telemetry.runs import OUTPUT_LINES_MAX, OutputLine, OutputPrinted, Run, RunKey, RunStateChanged
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.runs.limits import PIDS_MAX, limited
from kafkalab.cluster.runs.reports import RunAction, RunReply, RunReport, RunRequest
from kafkalab.common.texts import translatable
from kafkalab.engine.server.applications.owners import is_process_alive
from kafkalab.engine.telemetry import running_clock
from kafkalab.engine.telemetry.hub import TelemetryHub

RUNS_MAX: Final = 30
OUTPUT_SIZE_MAX: Final = 4_000_000
"""The limit for the lines of all runs together, in characters."""
LINE_OVERHEAD: Final = 150
"""The memory that a line needs besides its text."""
SILENCE_MS_MAX: Final = 10_000
REQUESTS_MAX: Final = 20
WAIT_STEP_S: Final = 0.25
NEWS_WAIT_S: Final = 6.0
"""How long a runner's call waits for news. Its next call shows that the runner is still there."""


def _wall_ms() -> float:
    return time.time() * 1000


@dataclass(slots=True, eq=False)
class _Runner:
    """What the cluster knows about the process that reports a run."""

    id: str
    heard_ms: float
    heard_running_ms: float
    """The same moment on the running clock. A runner is not silent while the computer sleeps."""
    is_present: bool = True
    report_number: int = -1
    requests: list[RunRequest] = field(default_factory=list)
    finished_request: int = 0
    start_id: str = ""
    client_pids: tuple[int, ...] = ()
    news: threading.Event = field(default_factory=threading.Event)
    """Set when the reply to a report would have something new."""

    def ask(self, request: RunRequest) -> None:
        self.requests.append(request)
        self.news.set()

    def set_clients(self, pids: Collection[int]) -> bool:
        """Return whether any of them is new."""
        before = self.client_pids
        self.client_pids = tuple(sorted(pids))
        return not set(pids) <= set(before)

    def with_clients(self, run: Run) -> Run:
        """Add the processes that the runner has not seen, because they were short-lived or a daemon has started them."""
        others = sorted({*run.pids, *self.client_pids} - set(run.pids[:1]))
        return replace(run, pids=(*run.pids[:1], *others[1 - PIDS_MAX :])) if self.client_pids else run


@dataclass(slots=True, eq=False)
class _Entry:
    run: Run
    runner: _Runner
    lines: deque[OutputLine] = field(default_factory=deque)
    size: int = 0

    @property
    def is_over(self) -> bool:
        return not (self.runner.is_present or self.run.is_running)

    def add(self, lines: Iterable[OutputLine]) -> None:
        for line in lines:
            self.lines.append(line)
            self.size += len(line.text) + LINE_OVERHEAD
        self.trim(OUTPUT_LINES_MAX)

    def trim(self, lines_max: int) -> None:
        while len(self.lines) > lines_max:
            self.size -= len(self.lines.popleft().text) + LINE_OVERHEAD


class RunBook:
    """The runs of one cluster. All methods are thread-safe.

    :param on_use: called for each new runner. From then on, the owner must call :meth:`expire` and :meth:`follow_clients` regularly.
    :param clients: returns the processes that have connected, by their start id.
    """

    def __init__(
        self,
        hub: TelemetryHub,
        closing: threading.Event,
        *,
        on_use: Callable[[], None] = lambda: None,
        clients: Callable[[], Mapping[str, Collection[int]]] = dict,
        clock_ms: Callable[[], float] = _wall_ms,
        running_ms: Callable[[], float] = running_clock.running_ms,
    ) -> None:
        self._hub = hub
        self._closing = closing
        self._on_use = on_use
        self._clients = clients
        self._clock_ms = clock_ms
        self._running_ms = running_ms
        self._changed = threading.Condition()
        self._entries: dict[str, _Entry] = {}
        self._request_numbers = itertools.count(1)

    def report(self, report: RunReport) -> RunReply:
        """Publish a runner's report, and return the requests that the runner has yet to execute.

        :raises HostError: if the report is about a new run, and there is no room for it.
        """
        now_ms = self._clock_ms()
        report = limited(report, now_ms)
        with self._changed:
            entry = self._entry_of(report.runner_id) or self._open(report, now_ms)
            runner = entry.runner
            if report.number > runner.report_number:
                self._take(entry, report, now_ms)
            self._note_heard(runner)
            self._changed.notify_all()
            return RunReply(entry.run.id, tuple(runner.requests), runner.client_pids)

    def wait_for_news(self, runner_id: str, timeout_s: float = NEWS_WAIT_S) -> bool:
        """Note that a runner is still there, and wait until it should send a report. Return False on timeout."""
        with self._changed:
            entry = self._entry_of(runner_id)
            if entry is None or not entry.runner.is_present or self._closing.is_set():
                return True
            runner = entry.runner
            self._note_heard(runner)
        if not runner.news.wait(timeout_s):
            return False
        runner.news.clear()
        return True

    def release_runners(self) -> None:
        """End the runners' waits, because the cluster is closing."""
        with self._changed:
            for entry in self._entries.values():
                entry.runner.news.set()

    def follow_clients(self) -> None:
        """Add the processes that have connected since the last report to their runs."""
        with self._changed:
            entries = [entry for entry in self._entries.values() if entry.runner.start_id and not entry.is_over]
            clients = self._clients() if entries else {}
            for entry in entries:
                if entry.runner.set_clients(clients.get(entry.runner.start_id, ())):
                    entry.runner.news.set()
                    self._publish(entry, entry.runner.with_clients(entry.run), self._clock_ms())

    def runs(self) -> list[Run]:
        """Return the runs, oldest first."""
        self.follow_clients()
        with self._changed:
            return [entry.run for entry in self._entries.values()]

    def output(self, run_ids: Collection[str]) -> list[OutputLine]:
        """Return the latest lines of some runs, oldest first."""
        with self._changed:
            outputs = [list(entry.lines) for run_id, entry in self._entries.items() if run_id in run_ids]
        if len(outputs) == 1:
            return outputs[0]
        return sorted(itertools.chain(*outputs), key=attrgetter("at_ms"))[-OUTPUT_LINES_MAX:]

    def output_events(self) -> list[OutputPrinted]:
        """Return the kept output as events, for a reader that has missed the original ones."""
        with self._changed:
            return [
                OutputPrinted(at_ms=entry.lines[-1].at_ms, node_id=-1, run_id=run_id, lines=tuple(entry.lines))
                for run_id, entry in self._entries.items()
                if entry.lines
            ]

    def request_stack(self, pid: int) -> bool:
        """Ask for a sample of a process's stack, which arrives as an event. Return False if the process has no Python hook."""
        with self._changed:
            for entry in self._entries.values():
                run = entry.run
                if entry.runner.is_present and run.is_running and run.has_python_hook and pid in run.pids:
                    pending = entry.runner.requests
                    if len(pending) < REQUESTS_MAX and all(request.pid != pid for request in pending):
                        entry.runner.ask(RunRequest(next(self._request_numbers), "sample", pid))
                    return True
        return False

    def execute(self, action: RunAction, run_ids: Collection[str], timeout_s: float) -> None:
        """Pass a request to the runners of some runs, and wait until they have executed it.

        :raises HostError: if a runner does not execute it, or a program cannot be started.
        """
        deadline = running_clock.running_s() + timeout_s
        with self._changed:
            request = RunRequest(next(self._request_numbers), action)
            asked = {entry.runner: entry for run_id, entry in self._entries.items() if run_id in run_ids}
            for runner in asked:
                runner.ask(request)
            try:
                for runner, entry in asked.items():
                    self._wait_for(runner, request, entry.run.name, deadline)
                    if action != "stop" and entry.run.failure:
                        raise HostError(entry.run.failure)
            finally:
                for runner in asked:
                    runner.requests = [pending for pending in runner.requests if pending != request]

    def expire(self, is_alive: Callable[[int], bool] = is_process_alive) -> None:
        """Give up on the runners that have been silent for too long. Their programs count as running while they exist."""
        now_ms = self._clock_ms()
        with self._changed:
            for entry in self._entries.values():
                if not entry.is_over and self._running_ms() - entry.runner.heard_running_ms > SILENCE_MS_MAX:
                    entry.runner.is_present = False
                    run = replace(entry.run, can_restart=False)
                    if run.is_running and not (run.pid and is_alive(run.pid)):
                        run = replace(run, state="exited", ended_ms=entry.runner.heard_ms)
                    self._publish(entry, run, now_ms)

    def clear(self) -> None:
        """Drop the runs that have ended. A run that can still be started again loses only its output."""
        with self._changed:
            for entry in list(self._entries.values()):
                if entry.is_over:
                    self._drop(entry)
                elif not entry.run.is_running:
                    entry.trim(0)

    def _note_heard(self, runner: _Runner) -> None:
        runner.heard_ms = self._clock_ms()
        runner.heard_running_ms = self._running_ms()

    def _entry_of(self, runner_id: str) -> _Entry | None:
        return next((entry for entry in self._entries.values() if entry.runner.id == runner_id), None)

    def _open(self, report: RunReport, now_ms: float) -> _Entry:
        """Give a new runner the entry of an earlier run with the same id, or a new entry."""
        runner = _Runner(report.runner_id, now_ms, self._running_ms())
        run_id = report.run.id
        suffixes = itertools.count(2)
        while (entry := self._entries.get(run_id)) is not None and not entry.is_over:
            run_id = f"{report.run.id}-{next(suffixes)}"
        if entry is None:
            self._make_room()
            entry = self._entries[run_id] = _Entry(replace(report.run, id=run_id), runner)
        entry.runner = runner
        self._on_use()
        return entry

    def _make_room(self) -> None:
        if len(self._entries) < RUNS_MAX:
            return
        ended = [entry for entry in self._entries.values() if entry.is_over]
        if not ended:
            text = translatable("The cluster already has {number} runs, which is the limit. End one of them first.")
            raise HostError(text.format(number=RUNS_MAX))
        self._drop(min(ended, key=attrgetter("runner.heard_running_ms")))

    def _drop(self, entry: _Entry) -> None:
        del self._entries[entry.run.id]
        self._hub.level(RunKey(entry.run.id), None)

    def _take(self, entry: _Entry, report: RunReport, now_ms: float) -> None:
        runner = entry.runner
        is_first = runner.report_number < 0
        runner.report_number = report.number
        runner.is_present = not report.is_last
        runner.finished_request = report.finished_request
        runner.requests = [request for request in runner.requests if request.number > report.finished_request]
        runner.start_id = report.start_id
        runner.set_clients(self._clients().get(report.start_id, ()) if report.start_id else ())
        if report.is_last:
            runner.news.set()
        run = replace(runner.with_clients(report.run), id=entry.run.id, can_restart=report.run.can_restart and runner.is_present)
        # Readers see a run before its output, and its output before its end.
        if run.is_running:
            self._publish(entry, run, now_ms, is_first=is_first)
        elif is_first:
            self._hub.level(RunKey(run.id), run)
        self._take_output(entry, report, now_ms)
        if not run.is_running:
            self._publish(entry, run, now_ms, is_first=is_first)

    def _take_output(self, entry: _Entry, report: RunReport, now_ms: float) -> None:
        run_id = entry.run.id
        if report.lines:
            entry.add(report.lines)
            while sum(each.size for each in self._entries.values()) > OUTPUT_SIZE_MAX:
                largest = max(self._entries.values(), key=attrgetter("size"))
                largest.trim(len(largest.lines) * 9 // 10)
            self._hub.emit(OutputPrinted(at_ms=now_ms, node_id=-1, run_id=run_id, lines=report.lines))
        for each in report.exceptions:
            self._hub.emit(ExceptionPrinted(at_ms=each.at_ms, node_id=-1, run_id=run_id, exception=each.exception, repeats=each.repeats))
        for pid, sample in report.samples:
            self._hub.emit(StackSampled(at_ms=now_ms, node_id=-1, pid=pid, sample=sample))

    def _publish(self, entry: _Entry, run: Run, now_ms: float, *, is_first: bool = False) -> None:
        before = entry.run
        if run == before and not is_first:
            return
        entry.run = run
        self._hub.level(RunKey(run.id), run)
        if is_first or run.state != before.state or run.started_ms != before.started_ms:
            at_ms = min(now_ms, run.ended_ms) if is_first and run.ended_ms is not None else now_ms
            event = RunStateChanged(at_ms=at_ms, node_id=-1, run_id=run.id, name=run.name, state=run.state, exit_status=run.exit_status)
            self._hub.emit(replace(event, kill_reason=run.kill_reason, was_asked_to_end=run.was_asked_to_end))

    def _wait_for(self, runner: _Runner, request: RunRequest, name: str, deadline: float) -> None:
        while runner.finished_request < request.number:
            if not runner.is_present or self._closing.is_set():
                raise HostError(translatable("The runner of {app} has ended, or no longer responds.").format(app=name))
            remaining_s = deadline - running_clock.running_s()
            if not remaining_s > 0:
                raise HostError(translatable("Timed out waiting for the runner of {app}. It may still stop or start it.").format(app=name))
            self._changed.wait(min(remaining_s, WAIT_STEP_S))
