"""The thread that detects client problems (findings) and keeps the application summaries up to date."""

import math
import threading
import time
from collections import deque
from collections.abc import Callable, Collection
from typing import TYPE_CHECKING, Final

from kafkalab.analysis.telemetry.applications import ApplicationKey, ApplicationSummary, LedgerUpdate
from kafkalab.analysis.telemetry.findings import Finding, FindingsKey, FindingsLevel
from kafkalab.analysis.telemetry.ledger import GroupCounts, LedgerKey
from kafkalab.analysis.telemetry.runs import RunKey
from kafkalab.engine.telemetry.events import Event
from kafkalab.engine.telemetry.hub import EVENTS_KEPT_MAX, HubSubscription, TelemetryHub
from kafkalab.engine.telemetry.keys import Level, LevelKey
from kafkalab.engine.telemetry.ring import Cursor
from kafkalab.engine.telemetry.running_clock import wall_offset_ms

if TYPE_CHECKING:
    from kafkalab.analysis.findings.examiner import Examiner
    from kafkalab.analysis.findings.schema_catalog import SchemaCatalog

ROUND_S: Final = 0.5
READING_S_MAX: Final = 0.05
READINGS_MAX: Final = 5
IMPORT_DELAY_S: Final = 60.0
"""The diagnostics modules are imported when the first request arrives or after this delay, whichever comes first. Telemetry is queued until
then.
"""


class FindingsWatch:
    """Runs the client diagnostics while request capture is enabled, and publishes the resulting findings to the telemetry hub."""

    def __init__(self, hub: TelemetryHub, schemas: Callable[[], SchemaCatalog | None] = lambda: None) -> None:
        self._hub = hub
        self._schemas = schemas
        self._lock = threading.Lock()
        self._started_s = math.inf
        self._stopping = threading.Event()
        self._thread: threading.Thread | None = None
        self._reader: HubSubscription | None = None
        self._examiner: Examiner | None = None
        self._reported: tuple[Finding, ...] = ()
        self._ledger_updates: deque[LedgerUpdate] = deque()
        self.summaries: dict[str, ApplicationSummary] = {}
        """The published application summaries. The dict is replaced rather than modified, so other threads can read it without the lock."""
        self.on_round: Callable[[Collection[ApplicationSummary], Collection[Finding]], None] = lambda summaries, findings: None
        """Called in the thread after each of its rounds."""

    def start(self) -> None:
        """Called when the cluster starts."""
        self._started_s = time.monotonic()
        self.follow_capture()

    def follow_capture(self) -> None:
        """Start the thread once the cluster is running and request capture is enabled."""
        with self._lock:
            if (
                self._started_s < math.inf
                and self._thread is None
                and self._hub.requests.settings.of_clients
                and not self._stopping.is_set()
            ):
                self._reader = self._hub.open_reader()
                self._thread = threading.Thread(target=self._run, name="kafkalab-findings", daemon=True)
                self._thread.start()

    def stop(self) -> None:
        """Stop the thread. The most recent findings remain available."""
        if self._examiner is not None:
            self.examine()
        with self._lock:
            self._stopping.set()
            if self._reader is not None:
                self._reader.close()
            self._reader = None
        if self._thread is not None:
            self._thread.join()

    def examine(self) -> tuple[Finding, ...]:
        """Run the diagnostics now and return the findings."""
        with self._lock:
            if self._reader is not None:
                self._examine(self._reader)
            return self._reported

    def of_kind(self, kind: str) -> list[Finding]:
        """Run the diagnostics now and return all findings of one kind, including those that are normally hidden because another finding
        explains them.
        """
        self.examine()
        with self._lock:
            return [] if self._examiner is None else self._examiner.findings(kind)

    def cut_kinds(self) -> list[str]:
        """Return the kinds of which findings were dropped, because there were too many."""
        with self._lock:
            return [] if self._examiner is None else self._examiner.cut_kinds()

    def counted_skips(self) -> list[tuple[str, GroupCounts]]:
        """Return the ledger's counts of each group that has skipped records, with their topic."""
        levels = self._hub.view().of(LedgerKey)
        return sorted((key.topic, counts) for key, level in levels.items() for counts in level.groups if counts.skipped)

    def dropped_applications(self) -> int:
        """Return how many applications that had exited were dropped to make room."""
        with self._lock:
            return 0 if self._examiner is None else self._examiner.applications.dropped

    def clear(self) -> None:
        """Clear all findings and the client activity tracked so far."""
        self.examine()
        with self._lock:
            if self._examiner is not None:
                self._examiner.clear()
            self._report(())

    def take_ledger(self, update: LedgerUpdate) -> None:
        """Queue a ledger update to be processed the next time the diagnostics run."""
        if self._reader is not None:
            self._ledger_updates.append(update)

    def clear_applications(self) -> None:
        """Clear all application summaries."""
        self.examine()
        with self._lock:
            if self._examiner is not None:
                self._examiner.applications.clear()
            self._publish({})

    def forget_applications(self, names: Collection[str]) -> None:
        """Drop the summaries of some applications. The findings are cleared too, unless one concerns another application."""
        has_other_findings = any(finding.application not in names for finding in self.examine())
        with self._lock:
            if self._examiner is not None:
                self._examiner.applications.forget(names)
                self._publish(self._examiner.summaries())
        if not has_other_findings:
            self.clear()

    def mark_exited(self, pid: int | None, exit_status: int | None) -> None:
        """Treat all disconnected applications as exited."""
        with self._lock:
            if self._examiner is not None:
                self._examiner.applications.mark_exited(pid, exit_status)

    def _run(self) -> None:
        while not self._stopping.wait(ROUND_S):
            findings = self.examine()
            self.on_round(self.summaries.values(), findings)

    def _examine(self, reader: HubSubscription) -> None:
        ring = self._hub.requests
        if not ring.settings.of_clients:
            # Reset the diagnostic checks. They track connections and group members, and that state would go stale while request capture is
            # off.
            reader.close()
            self._reader, self._examiner = self._hub.open_reader(), None
            self._ledger_updates.clear()
            self._report(())
            self._publish({})
            return
        if self._examiner is None:
            # Avoid importing the diagnostics during cluster startup.
            has_clients = ring.read(Cursor()).finished or self._schemas() is not None or self._hub.view().of(RunKey)
            if not has_clients and time.monotonic() < self._started_s + IMPORT_DELAY_S:
                return
            from kafkalab.analysis.findings.examiner import Examiner

            self._examiner = Examiner()
        ledger = [self._ledger_updates.popleft() for _ in range(len(self._ledger_updates))]
        events: list[Event] = []
        levels: dict[LevelKey, Level | None] = {}
        # The captured requests, the events and the current time must be read at nearly the same moment, so retry if reading took too long.
        # Otherwise, the diagnostics could see a member's removal but not its JoinGroup request, and miss a problem.
        for _ in range(READINGS_MAX):
            began_s = time.monotonic()
            offset_ms = wall_offset_ms()
            now_ms = time.time() * 1000
            update = ring.read(self._examiner.cursor)
            new_events, new_levels, _ = reader.drain(EVENTS_KEPT_MAX)
            events += new_events
            levels |= new_levels
            # The computer can also fall asleep meanwhile.
            if time.monotonic() - began_s <= READING_S_MAX and abs(wall_offset_ms() - offset_ms) <= READING_S_MAX * 1000:
                break
        self._examiner.examine(update, events, levels, now_ms, ledger, self._schemas(), wall_offset_ms=offset_ms)
        self._report(tuple(self._examiner.findings()))
        self._publish(self._examiner.summaries())

    def _publish(self, summaries: dict[str, ApplicationSummary]) -> None:
        self._hub.forget(map(ApplicationKey, self.summaries.keys() - summaries.keys()))
        for name, summary in summaries.items():
            if summary != self.summaries.get(name):
                self._hub.level(ApplicationKey(name), summary)
        self.summaries = summaries

    def _report(self, findings: tuple[Finding, ...]) -> None:
        if findings != self._reported:
            self._reported = findings
            self._hub.level(FindingsKey(), FindingsLevel(findings=findings) if findings else None)
