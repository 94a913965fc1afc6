"""Snapshots of a lesson's cluster, built from the state that its nodes and clients report."""

import time
from bisect import bisect_left
from collections.abc import Callable, Hashable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Any, Final

from kafkalab.analysis.requests.history import RequestHistory
from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import ClientError
from kafkalab.engine.telemetry.running_clock import running_s
from kafkalab.engine.telemetry.view import LevelView

if TYPE_CHECKING:
    from kafkalab.analysis.requests.row import Row
    from kafkalab.cluster.snapshot import ClusterSnapshot
    from kafkalab.engine.telemetry.events import Event
    from kafkalab.engine.telemetry.keys import Level, LevelKey
    from kafkalab.lab.workload.programs.program import ProgramStatus
    from kafkalab.learn.lessons.stage import LessonStage

CLIENT_ID: Final = "kafkalab-window-lesson"
KEPT_MAX: Final = 50_000
"""The maximum number of events or requests that a :class:`Journal` keeps. Dropping old items does not change counts that have already been
computed.
"""
ANSWER_AGE_MAX_S: Final = 0.5
ANSWER_TIMEOUT_S: Final = 3.0


class Journal[T]:
    """An append-only sequence that can count how many of its first N items match a predicate. Results are cached, so each predicate is
    evaluated only once per item.
    """

    def __init__(self) -> None:
        self._items: list[T] = []
        self._dropped = 0
        self._matches: dict[Hashable, tuple[Callable[[T], object], list[int]]] = {}

    def __len__(self) -> int:
        return self._dropped + len(self._items)

    def extend(self, items: Sequence[T]) -> None:
        for test, numbers in self._matches.values():
            numbers.extend(number for number, item in enumerate(items, len(self)) if test(item))
        self._items += items
        if (extra := len(self._items) - KEPT_MAX) > 0:
            del self._items[:extra]
            self._dropped += extra

    def between(self, start: int, end: int) -> list[T]:
        """Return the items with an index from ``start`` to below ``end`` that are still retained."""
        return self._items[max(0, start - self._dropped) : max(0, end - self._dropped)]

    def count(self, key: Hashable, test: Callable[[T], object], end: int) -> int:
        """Count how many of the first ``end`` items satisfy ``test``. ``key`` is the cache key for the predicate."""
        if key not in self._matches:
            self._matches[key] = test, [number for number, item in enumerate(self._items, self._dropped) if test(item)]
        return bisect_left(self._matches[key][1], end)


@dataclass(frozen=True, slots=True, kw_only=True)
class Facts:
    """A point-in-time snapshot of the cluster."""

    at_s: float
    """The time of the snapshot, on the running clock."""
    levels: Mapping[LevelKey, Level]
    snapshot: ClusterSnapshot
    programs: Mapping[str, ProgramStatus]
    data_dir: Path
    waiting_rows: Sequence[Row]
    """The requests still awaiting a response."""
    observer: ClusterObserver
    events_end: int
    rows_end: int

    @property
    def events(self) -> list[Event]:
        """The events since the lesson started."""
        return self.observer.events.between(0, self.events_end)

    @property
    def rows(self) -> list[Row]:
        """The captured client requests, in the order in which they completed."""
        return self.observer.rows.between(0, self.rows_end)

    def ask[T](self, key: Hashable, question: Callable[[KafkaClient], T]) -> T | None:
        """Query the brokers for data that is not available in telemetry. If the brokers do not respond, return the previous result."""
        return self.observer.ask(key, question)

    @property
    def view(self) -> LevelView:
        """Provides typed access to the telemetry values in ``levels``."""
        return LevelView(self.levels)


class ClusterObserver:
    """Observes a lesson's cluster. Not thread-safe."""

    def __init__(self, stage: LessonStage) -> None:
        self.events: Final[Journal[Event]] = Journal()
        self.rows: Final[Journal[Row]] = Journal()
        self.started_s: Final = time.time()
        self._stage = stage
        self._reader = stage.cluster.hub.open_reader()
        self._history = RequestHistory()
        self._answers: dict[Hashable, Any] = {}
        self._asked_s: dict[Hashable, float] = {}
        access = stage.cluster.access
        self.login: Final = access.login
        self._client = KafkaClient(
            access.bootstrap_servers, CLIENT_ID, timeout_s=ANSWER_TIMEOUT_S, cancel=stage.roster.closed, security=access.security
        )

    def look(self, *, is_exact: bool = False) -> Facts:
        """Take a snapshot of the cluster.

        :param is_exact: if True, flush the nodes' telemetry first. Otherwise the ledger's record counts may be half a second old.
        :raises HostError: if the cluster is no longer running.
        """
        cluster = self._stage.cluster
        if is_exact:
            cluster.flush_telemetry()
            self._asked_s.clear()
        finished = self._history.update(cluster.read_requests(self._history.cursor)).finished
        self.rows.extend([row for row in finished if row.client_id != CLIENT_ID])
        snapshot = cluster.describe(sync=False)
        self.events.extend(self._reader.drain(KEPT_MAX)[0])
        return Facts(
            at_s=running_s(),
            levels=cluster.hub.levels(),
            snapshot=snapshot,
            programs=self._stage.roster.statuses(),
            data_dir=cluster.data_dir,
            waiting_rows=self._history.unfinished,
            observer=self,
            events_end=len(self.events),
            rows_end=len(self.rows),
        )

    def ask[T](self, key: Hashable, question: Callable[[KafkaClient], T]) -> T | None:
        """See :meth:`Facts.ask`."""
        if key not in self._asked_s or running_s() - self._asked_s[key] > ANSWER_AGE_MAX_S:
            with suppress(ClientError):
                self._answers[key] = question(self._client)
            self._asked_s[key] = running_s()
        answer: T | None = self._answers.get(key)
        return answer

    def close(self) -> None:
        self._reader.close()
        self._client.close()
