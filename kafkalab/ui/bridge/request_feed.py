"""Reads captured requests from the cluster and filters them. This work runs in the background, and only while a request list is visible."""

import time
from collections.abc import Callable
from functools import partial
from typing import Final, NamedTuple, cast

from PySide6.QtCore import QObject, QTimer, Signal

from kafkalab.analysis.requests.folding import FoldedRows
from kafkalab.analysis.requests.history import HistoryChange, RequestHistory, merged, rows_at
from kafkalab.analysis.requests.row import Row
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.queries.requests import CAPTURE_MB_MAX, CapturedRequests
from kafkalab.engine.telemetry.ring import Cursor, RingUpdate
from kafkalab.ui.bridge.command_gateway import CommandGateway
from kafkalab.ui.bridge.give_way import GiveWay
from kafkalab.ui.bridge.jobs import Job, Jobs
from kafkalab.ui.model.listings.request_listing import RequestListing

__all__ = ["CAPTURE_MB_MAX", "RequestFeed", "Snapshot", "read_rows", "all_requests"]

PAUSE_MS: Final = 150
PAUSE_MAX_MS: Final = 1_000
PAUSE_PER_WORK: Final = 3
"""After each update of the request list, pause for this multiple of the CPU time that the update took. Under load, this limits CPU usage to
a quarter of a core.
"""
RELEASE_AFTER_MS: Final = 60_000
"""Once no request list is visible, the UI waits this long before discarding its copy of the captured requests."""
CHUNKS_PER_STEP: Final = 32
PREPARED_ROWS: Final = 40


def read_rows(gateway: CommandGateway) -> list[Row]:
    """Return all captured requests. Intended for a one-off search in a background thread."""
    history = RequestHistory()
    history.update(cast("CapturedRequests", gateway.host).read_requests(history.cursor))
    return history.all_rows()


def all_requests(gateway: CommandGateway) -> RingUpdate | None:
    """Return the entire content of the request capture buffer, or None if the cluster is not running. Do not call from the Qt thread."""
    try:
        return cast("CapturedRequests", gateway.host).read_requests(Cursor())
    except HostError:
        return None


class Snapshot(NamedTuple):
    """A snapshot of the captured requests. Its lists are never modified."""

    rows: list[Row]
    """The captured requests that match the current filter."""
    all_rows: list[Row]
    ring_id: int = 0
    """Identifies the request capture buffer. The id changes when the buffer is cleared."""
    dropped: int = 0
    size_bytes: int = 0
    capacity_bytes: int = 0
    has_nodes: bool = False
    folded: FoldedRows | None = None
    """``rows`` with their empty fetches folded. None with a filter, and in the past."""


class RequestFeed(QObject):
    """Supplies captured requests to the UI. It updates one request list at a time.

    :param prepare: called on a background thread with the newest requests, so that they can be decoded in advance. The first message of
        each type is slow to decode.
    """

    advanced = Signal(object)  # emits a Snapshot
    progressed = Signal(float)  # the fraction of rows filtered so far
    failed = Signal(object)  # Exception

    def __init__(self, parent: QObject, gateway: CommandGateway, jobs: Jobs, prepare: Callable[[Row], object]) -> None:
        super().__init__(parent)
        self.listing: RequestListing | None = None
        self.snapshot: Snapshot | None = None
        self.until_ms: Callable[[], float | None] = lambda: None
        """A callback that returns the displayed time if the UI has been rewound, or None in the live view."""
        self.is_resting: Callable[[], bool] = lambda: False
        """A callback that returns whether nobody is watching. The list is then updated after the longest pause."""
        self._host = cast("CapturedRequests", gateway.host)
        self._jobs = jobs
        self._prepare = prepare
        self._history = RequestHistory()
        """The UI's copy of the captured requests. Only one background job may use it at a time."""
        self._job: Job | None = None
        self._worked_ms = 0.0
        self._give_way = GiveWay()
        self._pause = QTimer(self, singleShot=True)
        self._pause.timeout.connect(self._begin_step)
        self.unused = QTimer(self, singleShot=True, interval=RELEASE_AFTER_MS)
        self.unused.timeout.connect(self._release)

    def serve(self, listing: RequestListing | None) -> None:
        """Start updating the given request list with captured requests. Pass None to stop the updates."""
        self.listing = listing
        self._pause.stop()
        self.unused.start()
        if self._job is None:
            self._begin_step()
        else:
            self._job.cancel()

    def configure(self, *, size_mb: float | None = None, nodes: bool | None = None) -> None:
        """Change the capture settings: the buffer size, and whether requests between nodes are captured."""

        def work(_: Job) -> None:
            # Read the current capture settings, because they may have changed since the last snapshot.
            ring = self._host.read_requests(self._history.cursor)
            self._host.capture(ring.capacity_bytes / 1e6 if size_mb is None else size_mb, nodes=ring.has_nodes if nodes is None else nodes)

        self._jobs.start(work, on_error=self.failed.emit)

    def clear(self) -> None:
        """Clear the captured requests."""
        self._jobs.start(lambda _: self._host.clear_requests(), on_error=self.failed.emit)

    def _release(self) -> None:
        if self.listing is None and self._job is None and self.snapshot is not None:
            self._history = RequestHistory()
            self._apply_snapshot(self.snapshot._replace(rows=[], all_rows=[], folded=None))

    def _begin_step(self) -> None:
        if self.listing is not None:
            self._job = self._jobs.start(
                partial(self._step, self.listing, self.until_ms()),
                owner=self,
                on_result=self._apply_snapshot,
                on_error=self._fail,
                on_progress=self.progressed.emit,
                on_end=self._end_step,
            )

    def _apply_snapshot(self, snapshot: Snapshot) -> None:
        self.snapshot = snapshot
        self.advanced.emit(snapshot)

    def _fail(self, error: Exception) -> None:
        if isinstance(error, HostError):
            # The read can fail because the cluster has not started yet. A failed read leaves the request list intact, so keep the list and
            # retry after a pause.
            self._worked_ms = PAUSE_MAX_MS
        else:
            self.listing = None
        self.failed.emit(error)

    def _end_step(self) -> None:
        assert self._job is not None
        is_replaced, self._job = self._job.cancelled.is_set(), None
        if self.listing is not None:
            shortest_ms = PAUSE_MAX_MS if self.is_resting() else PAUSE_MS
            self._pause.start(0 if is_replaced else round(min(PAUSE_MAX_MS, max(shortest_ms, PAUSE_PER_WORK * self._worked_ms))))

    # --- outside the Qt thread -------------------------------------------------------------------

    def _step(self, listing: RequestListing, until_ms: float | None, job: Job) -> Snapshot:
        def progress(done: int, total: int) -> None:
            self._give_way()
            job.check()
            if done * 100 // total != percent[0]:
                percent[0] = done * 100 // total
                job.report(done / total)

        began_s, history, percent = time.thread_time(), self._history, [0]
        change = self._read()
        rows = listing.advance(history, change, progress)
        folded = listing.fold(history, change, progress)
        everything = rows if len(rows) == len(history.rows) + len(history.unfinished) else history.all_rows()
        if until_ms is not None:
            everything = rows_at(everything, until_ms)
            rows = listing.at(rows, everything, until_ms)
            folded = None
        for row in self._give_way.between(rows[-PREPARED_ROWS:]):
            self._prepare(row)
        self._worked_ms = (time.thread_time() - began_s) * 1000
        return Snapshot(
            rows, everything, history.cursor.ring_id, history.dropped, history.size_bytes, history.capacity_bytes, history.has_nodes, folded
        )

    def _read(self) -> HistoryChange:
        """Read the newly captured requests in chunks. Sorting all of them in one call would hold the GIL and block the Qt thread."""
        update = self._host.read_requests(self._history.cursor)
        finished: list[Row] = []
        has_dropped = False
        for at in self._give_way.between(range(0, max(1, len(update.finished)), CHUNKS_PER_STEP)):
            is_last = at + CHUNKS_PER_STEP >= len(update.finished)
            part = update._replace(finished=update.finished[at : at + CHUNKS_PER_STEP], unfinished=update.unfinished if is_last else ())
            change = self._history.update(part)
            finished = merged(finished, change.finished)
            has_dropped |= change.has_dropped
        return HistoryChange(finished, has_dropped)
