"""The thread that updates a cluster's ledger, which tracks record delivery. The thread sleeps until a broker reports client activity."""

import threading
import time
from collections import deque
from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, Final

from kafkalab.analysis.telemetry.applications import LedgerUpdate
from kafkalab.analysis.telemetry.ledger import FetchMatchesKey, FetchMatchesLevel, LedgerEntry, LedgerKey, LedgerLevel
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.ledger_reports import ConnectionId, NodeReport
from kafkalab.engine.telemetry.levels import TopicKey
from kafkalab.engine.telemetry.ring import ConnectionMatch, FetchMatch

if TYPE_CHECKING:
    from kafkalab.analysis.ledger.ledger import Ledger
    from kafkalab.analysis.ledger.passages import Passage
    from kafkalab.analysis.ledger.statement import TopicLedger

GATHER_S: Final = 0.05
"""How long to collect the brokers' activity reports before processing them together. All brokers report at about the same time.

Without this delay, an offset commit could be processed before the fetches that preceded it. The group would then briefly appear to have
skipped records.
"""


class LedgerWatch:
    """Updates the ledger with the client activity that brokers report. The resulting counts are published to the telemetry hub and passed
    to ``on_update``.
    """

    def __init__(self, hub: TelemetryHub, on_update: Callable[[LedgerUpdate], None] = lambda update: None) -> None:
        self._on_update = on_update
        self._hub = hub
        self._lock = threading.Lock()
        self._reports: deque[NodeReport] = deque()
        self._has_news = threading.Event()
        self._stopping = threading.Event()
        self._thread = threading.Thread(target=self._run, name="kafkalab-ledger", daemon=True)
        self._ledger: Ledger | None = None
        self._matches: dict[ConnectionId, set[FetchMatch]] = {}
        """The published matches of the open connections."""
        hub.on_tally = self._enqueue_report

    def start(self) -> None:
        """Called when the cluster starts."""
        self._thread.start()

    def stop(self) -> None:
        """Add the nodes' final activity reports to the ledger, then stop the thread."""
        self._stopping.set()
        self._has_news.set()
        if self._thread.is_alive():
            self._thread.join()
        self.settle()

    def settle(self) -> None:
        """Update the ledger with all broker activity reports that are still queued."""
        with self._lock:
            if self._reports:
                self._settle()

    def knows(self, topic: str) -> bool:
        """Whether the cluster has a topic, according to its active controller."""
        return TopicKey(topic) in self._hub.levels()

    def statement(self, topic: str) -> TopicLedger:
        """Return a topic's record delivery counts, including all activity that brokers have reported so far."""
        with self._lock:
            return self._settle().statement(topic)

    def passages(self, topic: str, partition: int, records: Sequence[tuple[int, int]]) -> list[Passage]:
        """Return who wrote and who has read some records, each given by its offset and leader epoch. Call :meth:`settle` first."""
        with self._lock:
            return (self._ledger or self._settle()).passages(topic, partition, records)

    def losses(self) -> tuple[LedgerEntry, ...]:
        """Return the entries for the lost records of all topics. Call :meth:`settle` first."""
        with self._lock:
            return () if self._ledger is None else self._ledger.losses()

    def clear(self) -> None:
        """Clear the client activity tracked so far."""
        with self._lock:
            if self._reports or self._ledger is not None:
                self._settle().clear()
                self._settle()

    def _enqueue_report(self, report: NodeReport) -> None:
        self._reports.append(report)
        self._has_news.set()

    def _run(self) -> None:
        while self._has_news.wait() and not self._stopping.wait(GATHER_S):
            self._has_news.clear()
            self.settle()
            if self._stopping.is_set():
                return

    def _settle(self) -> Ledger:
        if self._ledger is None:
            # Imported lazily to keep startup fast.
            from kafkalab.analysis.ledger.ledger import Ledger

            self._ledger = Ledger()
        reports = [self._reports.popleft() for _ in range(len(self._reports))]
        for report in reports:
            self._ledger.take(report)
        losses, levels = self._ledger.settle(time.time() * 1000)
        for key, level in levels.items():
            self._hub.level(key, level)
        for loss in losses:
            self._hub.emit(loss)
        totals = {
            key.topic: level if isinstance(level, LedgerLevel) else None for key, level in levels.items() if isinstance(key, LedgerKey)
        }
        matches = self._ledger.take_matches()
        self._publish_matches(self._ledger, matches)
        self._on_update(LedgerUpdate(reports, totals, matches, self._ledger.take_final_totals()))
        return self._ledger

    def _publish_matches(self, ledger: Ledger, matches: dict[ConnectionId, set[FetchMatch]]) -> None:
        for (node_id, number, opened_ms), found in matches.items():
            self._hub.requests.add_matches(ConnectionMatch(node_id, opened_ms, number, match) for match in found)
        for connection in [connection for connection in self._matches if not ledger.is_open(connection)]:
            del self._matches[connection]
            self._hub.level(FetchMatchesKey(*connection[:2]), None)
        for connection in filter(ledger.is_open, matches):
            known = self._matches[connection] = self._matches.get(connection, set()) | matches[connection]
            self._hub.level(FetchMatchesKey(*connection[:2]), FetchMatchesLevel(matches=tuple(sorted(known))))
