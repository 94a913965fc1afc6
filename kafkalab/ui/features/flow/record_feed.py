"""Loads the displayed topic's records in the background.

Most records come from the captured requests, which show who wrote and read each record, and when. These requests are also available after
rewinding and in recordings. Records that were not captured, for example because they were written before the cluster restarted, are read
from the replica logs.
"""

import time
from contextlib import suppress
from functools import partial
from math import inf
from typing import Final, NamedTuple

from PySide6.QtCore import QObject, QTimer, Signal

from kafkalab.analysis.log_cells import RecordCell
from kafkalab.analysis.requests.transfers import Transfers
from kafkalab.engine.common.errors import ApiError
from kafkalab.ui.bridge.calls import HostError
from kafkalab.ui.bridge.give_way import GiveWay
from kafkalab.ui.bridge.jobs import Job
from kafkalab.ui.bridge.replica_logs import replica_logs
from kafkalab.ui.bridge.transfer_reader import TransferReader
from kafkalab.ui.features.flow.record_texts import RecordTexts
from kafkalab.ui.model.log_view.known_records import KnownRecords
from kafkalab.ui.shell.context import WindowContext

PAUSE_MS: Final = 130
"""The delay before records are loaded. The delay is slightly longer than the interval at which nodes report their captured requests."""
RECHECK_MS: Final = 450
"""The delay before the second read, which rarely finds anything new. With steady traffic, the read for the next record replaces it."""
PAUSE_PER_WORK: Final = 10
"""Limits CPU usage under load. The pause between two reads is the previous read's CPU time multiplied by this factor."""
PAUSE_MAX_MS: Final = 1_000
RECENT_REQUESTS, SEARCHED_REQUESTS = 120, 1_000
LOOKAHEAD_MS: Final = 500
"""How far ahead records are loaded during playback, so that their animations start on time."""


class LogRange(NamedTuple):
    node_id: int
    partition: int
    offsets: range


class Query(NamedTuple):
    topic: str
    topic_id: str
    texts: RecordTexts
    since_ms: float  # earlier requests belong to a deleted topic of the same name
    until_ms: float  # infinity in the live view
    missing: frozenset[LogRange]
    followed: tuple[int, int] | None
    activity: object  # a value that changes whenever clients may have sent new requests


class _Result(NamedTuple):
    transfers: Transfers
    trace: Transfers
    cells: list[tuple[int, list[RecordCell]]]
    cpu_ms: float


class RecordFeed(QObject):
    """Loads the records for the topic diagram. Records are reloaded only when the query changes, so an idle topic causes no work."""

    advanced = Signal()

    def __init__(self, context: WindowContext, parent: QObject) -> None:
        super().__init__(parent)
        self.known = KnownRecords()
        self.transfers = Transfers()
        self.trace = Transfers()
        """The captured writes and reads of the record that the user is tracing."""
        self._context = context
        self._give_way = GiveWay()
        self._reader = TransferReader(context.gateway, self._give_way)
        self._texts_by_topic: dict[str, RecordTexts] = {}  # what the records in ``known`` were decoded with
        self._query: Query | None = None
        self._reads_left = 0
        self._pause_ms = PAUSE_MS
        self._job: Job | None = None
        self._timer = QTimer(self, singleShot=True)
        self._timer.timeout.connect(self._start)

    def request(self, query: Query) -> None:
        if query != self._query:
            # Read the captured requests twice after each change, because a node may report a change before it reports the request that
            # caused it.
            self._query, self._reads_left = query, 2
            self._schedule()

    def use(self, texts: RecordTexts) -> None:
        """Start over with another topic or other formats."""
        self.stop()
        self.transfers = self.trace = Transfers()
        if self._texts_by_topic.get(texts.topic, texts) != texts:
            self.known = KnownRecords()
        self._texts_by_topic[texts.topic] = texts

    def stop(self) -> None:
        self._query, self._reads_left = None, 0
        self._timer.stop()
        if self._job is not None:
            self._job.cancel()

    def _schedule(self) -> None:
        delay_ms = self._pause_ms if self._reads_left > 1 else max(self._pause_ms, RECHECK_MS)
        if self._context.attention.is_resting:
            delay_ms = PAUSE_MAX_MS
        if self._reads_left and self._job is None and (not self._timer.isActive() or self._timer.remainingTime() > delay_ms):
            self._timer.start(delay_ms)

    def _start(self) -> None:
        assert self._query is not None
        self._reads_left -= 1
        work, take = partial(self._read, self._query, self.trace), partial(self._apply_result, self._query)
        self._job = self._context.jobs.start(work, owner=self, on_result=take, on_end=self._ended)

    def _read(self, query: Query, trace: Transfers, job: Job) -> _Result:
        started_s = time.thread_time()
        self._give_way.begin_turn()
        count = RECENT_REQUESTS if query.followed is None else SEARCHED_REQUESTS
        transfers = self._reader.read(query.topic, count, query.until_ms + LOOKAHEAD_MS, query.texts).since(query.since_ms)
        if query.followed is not None:
            trace = trace.followed_by(transfers.until(query.until_ms)).of_record(*query.followed)
        cells = []
        for node_id, partition, offsets in query.missing if query.until_ms == inf else ():
            job.check()
            captured = [
                write.offsets for write in transfers.writes if write.partition == partition and write.node_id == node_id and write.contents
            ]
            if not all(any(offset in batch for batch in captured) for offset in offsets):
                # Reading the records fails if the broker has just gone down. In that case, the diagram keeps showing their offsets without
                # their contents.
                with suppress(HostError, ApiError):
                    logs = replica_logs(self._context.gateway)
                    found = logs.read_records(node_id, query.topic, partition, offsets.start, offsets.stop).cells
                    cells.append((partition, query.texts.decode_cells(found, partial(logs.read_batch, node_id, query.topic, partition))))
        return _Result(transfers, trace, cells, (time.thread_time() - started_s) * 1000)

    def _apply_result(self, query: Query, result: _Result) -> None:
        self._pause_ms = round(min(max(PAUSE_MS, PAUSE_PER_WORK * result.cpu_ms), PAUSE_MAX_MS))
        for partition, cells in result.cells:
            self.known.add(query.topic_id, partition, cells)
        # If the traced record was lost, a different record may now have its offset. Keep the original record's trace in that case.
        is_other_record = not {write.checksum for write in self.trace.writes} <= {write.checksum for write in result.trace.writes}
        trace = self.trace if is_other_record else result.trace
        if result.cells or (result.transfers, trace) != (self.transfers, self.trace):
            self.transfers, self.trace = result.transfers, trace
            self.advanced.emit()

    def _ended(self) -> None:
        self._job = None
        self._schedule()
