"""Attributes the "Skipping record" lines in a run's output to the Kafka Streams application that logged them."""

from collections import deque
from collections.abc import Iterable, Iterator
from typing import Final, NamedTuple

from kafkalab.analysis.applications.evidence.runs import TrackedRun
from kafkalab.analysis.applications.state import Application
from kafkalab.analysis.applications.streams_evidence import LoggedDrops, StreamsEvidence
from kafkalab.analysis.fetch_groups import NO_GROUP
from kafkalab.analysis.output.skipped_records import LoggedDrop, read_drop
from kafkalab.analysis.telemetry.runs import OUTPUT_LINES_MAX, OutputLine
from kafkalab.engine.telemetry.frameworks import thread_of

REQUESTS_LATE_MS_MAX: Final = 5_000
"""How long a line waits for the requests that show who reads its topic."""


class _Waiting(NamedTuple):
    line: OutputLine
    drop: LoggedDrop


class _Thread(NamedTuple):
    """A stream thread that may have logged a line."""

    name: str
    application: Application
    group: str
    is_alive: bool


class DropReader:
    """Writes the logged drops of one run into ``Application.streams``."""

    def __init__(self) -> None:
        self._waiting: deque[_Waiting] = deque(maxlen=OUTPUT_LINES_MAX)
        self._has_gap = False

    def take(self, lines: Iterable[OutputLine]) -> None:
        for line in lines:
            self._has_gap |= bool(line.omitted_bytes) or len(self._waiting) == OUTPUT_LINES_MAX
            if (drop := read_drop(line.text)) is not None:
                self._waiting.append(_Waiting(line, drop))

    def settle(self, tracked: TrackedRun, now_ms: float) -> None:
        """Attribute the waiting lines, once the run's instances are known."""
        if not self._waiting and not self._has_gap:
            return
        threads = list(_threads(tracked))
        for _ in range(len(self._waiting)):
            waiting = self._waiting.popleft()
            evidence = _evidence_for(waiting, threads)
            if evidence is not None:
                record = waiting.drop.record and waiting.drop.record._replace(run_id=tracked.run.id, logged_ms=waiting.line.at_ms)
                evidence.logged.setdefault(waiting.drop.reason, LoggedDrops()).add(record, now_ms)
            elif now_ms - waiting.line.at_ms < REQUESTS_LATE_MS_MAX:
                self._waiting.append(waiting)
        if self._has_gap:
            for thread in threads:
                for evidence in thread.application.streams.values():
                    evidence.is_output_complete = False


def _threads(tracked: TrackedRun) -> Iterator[_Thread]:
    for instance in tracked.instances:
        for client in instance.clients.values():
            if group := client.streams_group:
                yield _Thread(thread_of(client.id), instance.application, group, instance.is_alive)


def _evidence_for(waiting: _Waiting, threads: list[_Thread]) -> StreamsEvidence | None:
    """Choose by the record's topic, and by the thread's name if the log format has it."""
    record = waiting.drop.record
    threads = [thread for thread in threads if thread.name in waiting.line.text] or threads
    if record is not None:
        threads = [thread for thread in threads if (thread.group, record.topic) in thread.application.readings]
    threads = [thread for thread in threads if thread.is_alive] or threads
    if len({thread.application for thread in threads}) != 1:
        return None
    application = threads[0].application
    application.is_changed = True
    is_ambiguous = len({thread.group for thread in threads}) > 1
    return application.streams_evidence(NO_GROUP if is_ambiguous else threads[0].group)
