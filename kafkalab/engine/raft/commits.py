"""Delivers committed records to the Raft listener in order and exactly once. The listener is never called from within an append.

A node that joins late or restarts may have a long log or a large snapshot to apply. Kafka does this work in a separate thread. In KafkaLab,
the work shares the event loop with fetches, votes and heartbeats. To keep the loop responsive, each iteration delivers only a limited
number of records. The remaining records are read from the log in later iterations.
"""

from collections import deque
from collections.abc import Callable, Iterator
from typing import Final

from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.time import Alarm, Clock
from kafkalab.engine.raft.listener import RaftListener
from kafkalab.engine.raft.metadata_log import committed_batches
from kafkalab.engine.raft.snapshot_records import CorruptMetadataSnapshot, SnapshotReader
from kafkalab.engine.raft.snapshotted_log import SnapshottedLog

RECORDS_PER_TURN_MAX: Final = 256
"""The soft limit on the number of records delivered in one event loop iteration. It corresponds to about 5 ms of work, and is never reached
in small quorums.
"""
READ_BYTES_MAX: Final = 16_384
"""The number of bytes to read from the log at a time when delivering committed records. A batch that exceeds this size is not split,
because batches are applied atomically.
"""


class CommitFeed:
    """Delivers committed records to the Raft listener, and notifies the callers that are waiting for their appends to commit."""

    def __init__(
        self,
        *,
        log: SnapshottedLog,
        listener: RaftListener,
        clock: Clock,
        on_delivered: Callable[[], None],
        on_fatal: Callable[[str], None],
    ) -> None:
        """:param on_delivered: called each time a group of committed records has been delivered to the listener.
        :param on_fatal: called with the reason if committed records cannot be read.
        """
        self._on_delivered = on_delivered
        self._on_fatal = on_fatal
        self._log = log
        self._listener = listener
        self._is_running = False
        self._is_stopped = False
        self._has_begun = False
        self._high_watermark = -1
        self._waiting: deque[tuple[int, Callable[[bool], None]]] = deque()
        # The snapshot that the listener is currently loading, and the iterator that loads it step by step.
        self._loading: tuple[SnapshotReader, Iterator[int]] | None = None
        # The timer that delivers more committed records on a later event loop iteration.
        self._next_turn = Alarm(clock)
        self.next_offset = 0
        """All records before this offset have been delivered to the Raft listener."""

    def wait_for(self, last_offset: int, on_commit: Callable[[bool], None]) -> None:
        """Call ``on_commit`` once the record at ``last_offset`` has been delivered to the Raft listener, or earlier if this node loses
        leadership.
        """
        assert not self._waiting or self._waiting[-1][0] < last_offset, "appends come in order"
        self._waiting.append((last_offset, on_commit))

    def advance(self, high_watermark: int) -> None:
        """Advance the high watermark and deliver the newly committed records to the listener. If delivery is already in progress or
        scheduled, it will include the new records.
        """
        assert high_watermark >= self._high_watermark, "what is committed stays committed"
        self._high_watermark = high_watermark
        if not self._is_running and not self._next_turn.is_set:
            self._deliver_committed()

    def stop(self) -> None:
        """Stop delivering committed records. If a snapshot is only partly loaded, the load is abandoned."""
        self._is_stopped = True
        self._loading = None
        self._next_turn.cancel()

    def _deliver_committed(self) -> None:
        self._is_running = True
        records = 0
        try:
            while not self._is_stopped and self.next_offset < self._high_watermark:
                if records >= RECORDS_PER_TURN_MAX:
                    self._next_turn.set(0.0, self._deliver_committed)
                    break
                records += self._deliver_next()
        finally:
            self._is_running = False
        self._on_delivered()

    def _deliver_next(self) -> int:
        """Deliver the next few committed records to the Raft listener, and return how many were delivered."""
        loading = self._loading
        if loading is None or not self._log.has_snapshot(loading[0].snapshot_id):
            # If the snapshot was deleted while it was being loaded, start over with a newer one. A newer snapshot must exist, because a
            # snapshot is deleted only after the log start offset has moved past it.
            self._loading = None
            snapshot = self._snapshot_to_load()
            self._has_begun = True
            if snapshot is None:
                return self._deliver_batches()
            loading = self._loading = snapshot, self._listener.handle_snapshot(snapshot)
        snapshot, parts = loading
        try:
            records = next(parts, None)
        except CorruptMetadataSnapshot as corrupt:
            # The snapshot was valid when it was created or when the node started. If it is corrupt now, the disk must have failed.
            self._on_fatal(str(corrupt))
            raise ApiError(Errors.KAFKA_STORAGE_ERROR, str(corrupt)) from corrupt
        if records is not None:
            return records
        self._loading = None
        self.next_offset = snapshot.end_offset
        self._notify_waiting()
        return 0

    def _deliver_batches(self) -> int:
        data = self._log.read(self.next_offset, READ_BYTES_MAX, max_offset=self._high_watermark)
        try:
            batches = committed_batches(data)
        except ApiError as error:
            text = translatable("the metadata log cannot be decoded after offset {offset}: {reason}")
            why = text.format(offset=self.next_offset - 1, reason=error.message)
            self._on_fatal(why)
            raise ApiError(Errors.KAFKA_STORAGE_ERROR, why) from error
        assert batches, f"offset {self.next_offset} is committed but not in the log"
        assert batches[0].base_offset == self.next_offset, "each batch is delivered once"
        first, last = self.next_offset, batches[-1]
        self.next_offset = last.base_offset + max(1, len(last.values))
        self._listener.handle_commit(batches)
        self._notify_waiting()
        return self.next_offset - first

    def _snapshot_to_load(self) -> SnapshotReader | None:
        """Return the snapshot that the Raft listener must load before it can receive more batches, or None.

        A snapshot is needed at startup, and whenever the next offset to deliver is below the log start offset.
        """
        if self._has_begun and self.next_offset >= self._log.log_start_offset:
            return None
        snapshot = self._log.latest_snapshot()
        if snapshot is None or snapshot.end_offset <= self.next_offset or snapshot.end_offset > self._high_watermark:
            assert self.next_offset >= self._log.log_start_offset, (
                f"the log begins after {self.next_offset}, and no snapshot contains the records before"
            )
            return None
        return snapshot

    def _notify_waiting(self) -> None:
        while self._waiting and self._waiting[0][0] < self.next_offset:
            self._waiting.popleft()[1](True)

    def fail_waiting(self) -> None:
        """Fail the appends that are still waiting to commit. Called when this node loses leadership. The appended records may or may not be
        committed later.
        """
        waiting, self._waiting = self._waiting, deque()
        for _, on_commit in waiting:
            on_commit(False)
