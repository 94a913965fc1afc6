"""The log interface that Raft depends on, and helpers for encoding and decoding batches."""

from collections.abc import Callable, Sequence
from functools import lru_cache
from typing import Final, Protocol

from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.raft.listener import CommittedBatch
from kafkalab.engine.record.batch import BatchHeader, Record, build_batch, iter_headers, read_header, values_of

BATCHES_KEPT: Final = 8
"""The number of recently decoded batches to cache. Only moderately sized batches with many records are cached."""
MANY_RECORDS: Final = 32
BATCH_KEPT_BYTES_MAX: Final = 262_144


class Appended(Protocol):
    """The result of an append."""

    @property
    def last_offset(self) -> int:
        """The offset of the last appended record."""


class MetadataLog(Protocol):
    """The subset of the log interface that Raft uses."""

    @property
    def log_start_offset(self) -> int: ...

    @property
    def log_end_offset(self) -> int: ...

    @property
    def latest_epoch(self) -> int:
        """The epoch of the last batch, or -1 if the log is empty."""

    def append_as_leader(self, data: bytes, leader_epoch: int, *, client: bool = True) -> Appended: ...

    def append_as_follower(self, data: bytes) -> Appended: ...

    def read(self, offset: int, max_bytes: int, *, max_offset: int | None = None) -> bytes: ...

    def truncate_to(self, offset: int) -> object: ...

    def end_offset_for_epoch(self, epoch: int) -> tuple[int, int]: ...

    def flush(self, done: Callable[[ApiError | None], None]) -> None:
        """Flush the log's current contents asynchronously.

        ``done`` is always called, possibly before this method returns. It receives the disk error, or None on success.
        """


class ReplicaLog(MetadataLog, Protocol):
    """The additional ``log.Log`` methods that are required to support snapshots."""

    @property
    def size_bytes(self) -> int: ...

    def truncate_fully_and_start_at(self, offset: int) -> None: ...

    def increment_log_start_offset(self, offset: int) -> None: ...

    def delete_old_segments(self, high_watermark: int) -> int: ...


def values_batch(values: Sequence[bytes], *, base_offset: int, epoch: int, timestamp_ms: int) -> bytes:
    """Encode metadata records as one uncompressed batch, with no keys and no producer id."""
    records = [Record(base_offset + index, timestamp_ms, None, value) for index, value in enumerate(values)]
    return build_batch(records, base_offset=base_offset, leader_epoch=epoch)


def committed_batches(data: bytes) -> list[CommittedBatch]:
    """Decode raw log data into batches."""
    return [_committed_batch(data, pos, header) for pos, header in iter_headers(data)]


def _committed_batch(data: bytes, pos: int, header: BatchHeader) -> CommittedBatch:
    size = header.size_bytes
    is_kept = header.record_count >= MANY_RECORDS and size <= BATCH_KEPT_BYTES_MAX
    values = _cached_values(data[pos : pos + size]) if is_kept else tuple(values_of(data, pos, header))
    return CommittedBatch(header.base_offset, header.partition_leader_epoch, values, header.is_control, size, header.max_timestamp)


@lru_cache(maxsize=BATCHES_KEPT)
def _cached_values(batch: bytes) -> tuple[bytes, ...]:
    """Decode the record values of a batch. The result is cached, because all nodes in a process read the same batches at about the same
    time.
    """
    return tuple(values_of(batch, 0, read_header(batch)))


def divergence(log: MetadataLog, offset: int, last_fetched_epoch: int) -> tuple[int, int] | None:
    """Return the (epoch, end offset) at which a follower's log diverges from the local log, or None if the logs are consistent.

    ``offset`` is the follower's log end offset, and ``last_fetched_epoch`` is the epoch of the follower's last batch.
    """
    if offset == 0 == log.log_start_offset:
        # The follower's log is empty, so it cannot have diverged.
        return None
    epoch, end_offset = log.end_offset_for_epoch(last_fetched_epoch)
    if epoch < 0:
        return log.latest_epoch, log.log_end_offset
    if epoch == last_fetched_epoch and end_offset >= offset:
        return None
    return epoch, end_offset


def truncation_offset(log: MetadataLog, epoch: int, end_offset: int) -> int:
    """Return the offset to which a follower must truncate its log, given that ``epoch`` ends at ``end_offset`` on the leader."""
    own_epoch, own_end = log.end_offset_for_epoch(epoch)
    if own_epoch < 0:
        return min(log.log_end_offset, end_offset)
    return own_end if own_epoch != epoch else min(own_end, end_offset)
