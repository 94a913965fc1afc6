"""One replica's log: segments, indexes, leader epochs and producer state, in Kafka's file formats.

A leader validates client batches and assigns their offsets and leader epoch. A follower appends the leader's batches unchanged. Each append
is a single write to the page cache, so acknowledged records survive if the process is killed. :meth:`Log.flush` syncs the data to disk and
advances the recovery point. After an unclean shutdown, :meth:`Log.open` validates the log starting at the recovery point.

The high watermark is managed by the partition, so the log does not decide which records are visible to consumers.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from typing import NamedTuple

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.log.config import LONG_MAX
from kafkalab.engine.log.disk.region import NO_REGIONS, FileRegion
from kafkalab.engine.log.partition.log_files import LogFiles
from kafkalab.engine.log.partition.retention import Cause, expired_segments
from kafkalab.engine.log.partition.rolling import must_roll, rolls_after_ms
from kafkalab.engine.log.partition.validator import TrailingBytes, check_client_batch, check_leader_batches, prepare_client_batch
from kafkalab.engine.log.segments.segment import RELATIVE_OFFSET_MAX, Segment, SegmentInfo
from kafkalab.engine.log.segments.segments import TimestampOffset
from kafkalab.engine.log.segments.txn_index import AbortedTransaction
from kafkalab.engine.record.batch import (
    EXTENT,
    LENGTH_FIELD_END,
    NO_PRODUCER_ID,
    STAMP_BYTES,
    BatchHeader,
    iter_headers,
    stamp,
    stamped_head,
)


class AppendInfo(NamedTuple):
    """The result of an append."""

    first_offset: int
    last_offset: int
    append_time_ms: int
    """The log append time, or -1 if the records keep the producer's timestamps. For a duplicate batch, this is the timestamp of the
    original batch.
    """
    log_start_offset: int
    duplicate: bool
    size_bytes: int
    record_count: int


class Log(LogFiles):
    """A replica's log. Create it with :meth:`open`, and do not use it after :meth:`close`, :meth:`abandon` or :meth:`delete`."""

    on_flush_due: Callable[[Log], None] | None = None
    """Called when ``flush.messages`` requires a flush. The callback flushes the log and blocks appends until the flush completes. If no
    callback is set, the log is flushed without blocking appends.
    """
    on_truncated: Callable[[Log], None] | None = None
    """Called after a truncation and before the next append, because the checkpointed offsets may now be too high."""

    # --- properties -----------------------------------------------------------------------------------

    @property
    def latest_epoch(self) -> int:
        """The latest leader epoch in the log, -1 if there is none."""
        return self._epochs.latest

    @property
    def leader_epochs(self) -> list[tuple[int, int]]:
        """The log's (leader epoch, start offset) pairs."""
        return self._epochs.entries

    @property
    def segment_count(self) -> int:
        return len(self._segments)

    @property
    def starts_inside_segment(self) -> bool:
        """Whether the log start offset is greater than the first segment's base offset. If so, the log start offset cannot be derived from
        the segment file names.
        """
        return self.log_start_offset > self._segments[0].base_offset

    @property
    def rolls_after_ms(self) -> int:
        """The timestamp at which the active segment reaches its maximum age. Appending a record with a later timestamp rolls a new segment.
        The value is -1 while the active segment is empty.
        """
        active = self._segments.active
        return min(LONG_MAX, rolls_after_ms(active, self.config, self.topic_partition)) if active.size else -1

    def segments(self) -> list[SegmentInfo]:
        return [segment.info() for segment in self._segments]

    # --- append ---------------------------------------------------------------------------------------

    def append_as_leader(
        self, data: bytes, leader_epoch: int, *, client: bool = True, zstd_allowed: bool = True, transaction_version: int | None = None
    ) -> AppendInfo:
        """Assign offsets to the batches and append them.

        :param client: if true, ``data`` comes from a client, must be exactly one batch and is validated. Otherwise it holds one or more
            broker-generated batches, possibly control batches.
        :param transaction_version: the transaction version of a broker-generated transactional batch. If given, the batch is validated
            against the producer state.
        :raises ApiError: with the error to return to the client. Nothing is appended in that case.
        """
        if not client:
            return self._append_internal(data, leader_epoch, transaction_version)
        config = self.config
        try:
            header = check_client_batch(data, config, zstd_allowed=zstd_allowed)
        except TrailingBytes as trailing:
            data = data[: trailing.batch_bytes]
            header = check_client_batch(data, config, zstd_allowed=zstd_allowed)
        now_ms = self._clock.wall_ms()
        data, header = prepare_client_batch(data, header, config, now_ms, self.topic_partition)
        size = len(data)
        if size > config.segment_bytes:
            raise self._exceeds_segment_error(size)
        has_producer = header.producer_id > NO_PRODUCER_ID
        if has_producer:
            repeated = self.producer_state.check(header, self.topic_partition)
            if repeated is not None:
                # As in Kafka, the response for a duplicate carries the original batch's timestamp, even if that timestamp was set by the
                # producer.
                return AppendInfo(
                    repeated.first_offset,
                    repeated.last_offset,
                    repeated.timestamp,
                    self.log_start_offset,
                    True,
                    header.size_bytes,
                    header.record_count,
                )
        first_offset = self.log_end_offset
        last_offset = first_offset + header.last_offset_delta
        segment = self._segment_for_append(size, first_offset, last_offset, header.max_timestamp, now_ms)
        self._write(segment, stamped_head(header, first_offset, leader_epoch), memoryview(data)[STAMP_BYTES:])
        segment.note_batch(last_offset, header.max_timestamp, size, config.index_interval_bytes)
        if leader_epoch != self._epochs.latest:
            self._assign_epoch(leader_epoch, first_offset)
        if has_producer:
            self.producer_state.update(header, first_offset)
        self.log_end_offset = last_offset + 1
        if config.flush_messages != LONG_MAX or config.flush_ms != LONG_MAX:
            self._flush_if_due()
        append_time_ms = now_ms if header.is_log_append_time else -1
        return AppendInfo(first_offset, last_offset, append_time_ms, self.log_start_offset, False, size, header.record_count)

    def _append_internal(self, data: bytes, leader_epoch: int, transaction_version: int | None) -> AppendInfo:
        stamped = bytearray(data)
        next_offset = self.log_end_offset
        for pos, header in iter_headers(data):
            if transaction_version is not None:
                self.producer_state.check_own(header, data, pos, transaction_version, self.topic_partition)
            stamp(stamped, pos, next_offset, leader_epoch)
            next_offset += header.last_offset_delta + 1
        data = bytes(stamped)
        return self._append_with_offsets(data, iter_headers(data))

    def append_as_follower(self, data: bytes | memoryview) -> AppendInfo:
        """Append the leader's batches, keeping their offsets and epochs. A trailing partial batch is ignored.

        :raises ApiError: CORRUPT_MESSAGE for an invalid batch. Nothing is appended.
        :raises UnexpectedOffset: when offsets are not increasing. Nothing is appended.
        """
        return self._append_with_offsets(data, check_leader_batches(data, self.log_end_offset, self.topic_partition))

    def _append_with_offsets(self, data: bytes | memoryview, batches: Iterable[tuple[int, BatchHeader]]) -> AppendInfo:
        """Append batches whose offsets are already assigned, using one write per segment.

        :param batches: the position in ``data`` and the header of each batch.
        """
        config = self.config
        first_offset = -1
        record_count = 0
        now_ms = self._clock.wall_ms()
        # The batches to include in the next write, and their byte range in ``data``.
        run: list[tuple[int, BatchHeader]] = []
        run_start = run_end = 0
        segment = self._segments.active
        for pos, header in batches:
            size = header.size_bytes
            if run and (
                segment.size + run_end - run_start + size > config.segment_bytes
                or header.last_offset - segment.base_offset > RELATIVE_OFFSET_MAX
            ):
                self._append_run(segment, data, run_start, run_end, run)
                run, run_start = [], run_end
            if not run:
                segment = self._segment_for_append(size, header.base_offset, header.last_offset, header.max_timestamp, now_ms)
            run.append((pos, header))
            run_end = pos + size
            if first_offset < 0:
                first_offset = header.base_offset
            record_count += header.record_count
        if run:
            self._append_run(segment, data, run_start, run_end, run)
        if config.flush_messages != LONG_MAX or config.flush_ms != LONG_MAX:
            self._flush_if_due()
        if first_offset < 0:
            first_offset = self.log_end_offset
        return AppendInfo(first_offset, self.log_end_offset - 1, -1, self.log_start_offset, False, run_end, record_count)

    def _append_run(self, segment: Segment, data: bytes | memoryview, start: int, end: int, run: list[tuple[int, BatchHeader]]) -> None:
        self._write(segment, b"", memoryview(data)[start:end] if end - start != len(data) else data)
        interval = self.config.index_interval_bytes
        for pos, header in run:
            segment.note_batch(header.last_offset, header.max_timestamp, header.size_bytes, interval)
            if header.partition_leader_epoch > self._epochs.latest:
                self._assign_epoch(header.partition_leader_epoch, header.base_offset)
            if header.producer_id > NO_PRODUCER_ID:
                aborted = self.producer_state.update_from(header, data, pos)
                if aborted is not None:
                    with self._disk_errors("writing the transaction index of"):
                        segment.add_aborted(aborted)
                    self._flusher.names_made += 1
        self.log_end_offset = run[-1][1].next_offset

    def _write(self, segment: Segment, head: bytes, body: bytes | memoryview) -> None:
        if self._topic_id_file.is_unsynced:
            self.sync_topic_id()
        try:
            segment.write(head, body)
        except OSError as error:
            raise self._storage_error("writing to", error) from error

    def _flush_if_due(self) -> None:
        """After an append, flush immediately if ``flush.messages`` requires it. Otherwise schedule a flush according to ``flush.ms``.

        As in Kafka, a flush triggered by ``flush.messages`` delays both the producer's response and the next append.
        """
        if not self._flusher.is_due:
            self._flusher.flush_in_time()
        elif self.on_flush_due is None:
            self.flush()
        else:
            self.on_flush_due(self)

    def _segment_for_append(self, size: int, first_offset: int, last_offset: int, max_timestamp: int, now_ms: int) -> Segment:
        """Return the active segment, rolling a new segment first if this append requires it."""
        segment = self._segments.active
        if last_offset - segment.base_offset > RELATIVE_OFFSET_MAX:
            return self._roll_to(first_offset)
        if segment.size and must_roll(segment, self.config, self.topic_partition, size, max_timestamp, now_ms):
            return self._roll_to(self.log_end_offset)
        return segment

    def roll(self) -> None:
        """Roll a new segment, unless the active segment is empty."""
        if self._segments.active.size:
            self._roll_to(self.log_end_offset)

    def _roll_to(self, base_offset: int) -> Segment:
        segments = self._segments
        old = segments.active
        with self._disk_errors("rolling"):
            if old.size:
                segments.deactivate()
                self._snapshots.write(base_offset, self.producer_state)
            segment = segments.begin(base_offset, self.config)
        self._flusher.names_made += 1
        if old.unsynced and len(segments) > 1:
            # Sync the old segment now, to minimize recovery work after a crash.
            self.flush_inactive()
        return segment

    # --- read -----------------------------------------------------------------------------------------

    def read(self, offset: int, max_bytes: int, *, max_offset: int | None = None, min_one: bool = True) -> bytes:
        """Read complete batches from a single segment, starting with the batch that contains ``offset``.

        :param max_offset: exclude batches whose last offset is at or above this offset.
        :param min_one: return the first batch even if it is larger than ``max_bytes``.
        :raises ApiError: OFFSET_OUT_OF_RANGE if ``offset`` is outside the log.
        """
        chunk = self.read_chunk(offset, max_bytes, max_offset=max_offset, min_one=min_one)
        assert isinstance(chunk, bytes), "there are no regions without region_from"
        return chunk

    def read_chunk(
        self, offset: int, max_bytes: int, *, max_offset: int | None = None, min_one: bool = True, region_from: int = NO_REGIONS
    ) -> bytes | FileRegion:
        """Like :meth:`read`, but return a file region instead of bytes if the result is at least ``region_from`` bytes.

        :raises ApiError: OFFSET_OUT_OF_RANGE if ``offset`` is outside the log.
        """
        if not self.log_start_offset <= offset <= self.log_end_offset:
            raise ApiError(
                Errors.OFFSET_OUT_OF_RANGE,
                f"Received request for offset {offset} for partition {self.topic_partition}, but we only have log segments "
                f"from offset {self.log_start_offset} to {self.log_end_offset}.",
            )
        if offset == self.log_end_offset or (max_offset is not None and offset >= max_offset):
            return b""
        segments = self._segments
        segment = segments.active
        number = len(segments) - 1
        if offset < segment.base_offset:
            number = segments.number_of(offset)
            segment = segments[number]
            segments.use_indexes(segment)
        try:
            start = segment.locate(offset)
            while start >= segment.size:
                # Continue with the next segment, because compaction may have removed the last batches of this segment.
                number += 1
                if number == len(segments):
                    return b""
                segment = segments[number]
                start = 0
            limit = segment.size
            if max_offset is not None and max_offset < self.log_end_offset:
                limit = segment.locate(max_offset)
            return segment.read(start, limit, max_bytes, min_one, region_from)
        except OSError as error:
            raise self._storage_error("reading", error) from error

    def end_of_read(self, offset: int, chunk: bytes | memoryview | FileRegion) -> int:
        """Return the offset at which the next read should start. ``chunk`` must be the data that :meth:`read_chunk` just returned for
        ``offset``.
        """
        size = len(chunk)
        if not isinstance(chunk, FileRegion):
            base_offset, length, last_offset_delta = EXTENT.unpack_from(chunk)
            if LENGTH_FIELD_END + length == size:
                return base_offset + last_offset_delta + 1  # type: ignore[no-any-return]
        elif chunk.position:
            # A non-zero position means that the chunk is from the segment that contains ``offset``. If the read had skipped to a later
            # segment, it would have started at position 0.
            return self._segments[self._segments.number_of(offset)].offset_after(chunk.position + size)
        segment, start = self._segments.position_of(offset)
        return segment.offset_after(start + size)

    def last_stable_offset(self, high_watermark: int) -> int:
        """Return the first offset of the oldest unstable transaction, or the high watermark if there is none. A transaction is unstable
        until its marker has been replicated.
        """
        offset = self.producer_state.last_stable_offset(high_watermark)
        # Clamp to the log start offset, because the first records of the oldest unstable transaction may have been deleted.
        return offset if offset >= self.log_start_offset else self.log_start_offset

    def aborted_transactions(self, offset: int, chunk: bytes | FileRegion) -> list[AbortedTransaction]:
        """Return the aborted transactions that overlap ``chunk``, which must be the data just read from ``offset``. The result may also
        include a few transactions outside the chunk.
        """
        try:
            return self._segments.aborted_among(offset, len(chunk), self.log_end_offset)
        except OSError as error:
            raise self._storage_error("reading the transaction index of", error) from error

    def iter_batches(self, from_offset: int) -> Iterator[tuple[BatchHeader, bytes]]:
        """Yield all batches up to the current log end, starting with the batch that contains ``from_offset``."""
        end_offset = self.log_end_offset
        if from_offset < end_offset:
            yield from self._segments.batches(from_offset, self.log_start_offset, end_offset)

    def find(self, offset: int) -> tuple[Segment, int] | None:
        """Return the segment and position of the first batch that ends at or after an offset. Used to inspect the log.

        :raises OSError: when the disk fails. Unlike a failed fetch, this does not take the log offline.
        """
        return self._segments.find(offset)

    def newest_aborted(self, count: int) -> list[AbortedTransaction]:
        """Return the most recent aborted transactions, excluding transactions that ended before the log start offset."""
        return [aborted for aborted in self._segments.newest_aborted(count) if aborted.last_offset >= self.log_start_offset]

    def offset_for_timestamp(self, timestamp: int) -> TimestampOffset | None:
        """Find the first record whose timestamp is at or after ``timestamp``."""
        return self._segments.offset_for_timestamp(timestamp, self.log_start_offset)

    def modification_times(self) -> list[tuple[int, int]]:
        """Return the base offset and the file modification time of each segment that has records."""
        return [(segment.base_offset, segment.modified_ms()) for segment in self._segments if segment.size]

    def max_timestamp(self) -> TimestampOffset | None:
        """Return the largest timestamp in the log and the offset of the first record with that timestamp."""
        return self._segments.max_timestamp()

    # --- leader epochs --------------------------------------------------------------------------------

    def end_offset_for_epoch(self, epoch: int) -> tuple[int, int]:
        """Return the largest leader epoch that is less than or equal to ``epoch``, along with its end offset. Return (-1, -1) if the end
        offset cannot be determined.
        """
        return self._epochs.end_offset(epoch, self.log_end_offset)

    def epoch_at(self, offset: int) -> int:
        """The leader epoch of the record at ``offset``, -1 when unknown."""
        return self._epochs.epoch_at(offset)

    def _assign_epoch(self, epoch: int, start_offset: int) -> None:
        self._epochs.assign(epoch, start_offset)
        self._epoch_file.write_soon(self._write_epochs_late)
        self._flusher.names_made += 1

    # --- truncation -----------------------------------------------------------------------------------

    def truncate_to(self, offset: int) -> int:
        """Remove the batch that contains ``offset`` and all later batches. Return the new log end offset."""
        if offset >= self.log_end_offset:
            return self.log_end_offset
        if offset < self._segments[0].base_offset:
            self.truncate_fully_and_start_at(offset)
            return offset
        with self._disk_errors("truncating"):
            end_offset = self._segments.truncate_to(offset)
            self.producer_state = self._snapshots.restore(self._segments, end_offset)
        self._epochs.truncate_from_end(end_offset)
        self._truncated(end_offset)
        return end_offset

    def truncate_fully_and_start_at(self, offset: int) -> None:
        """Remove all records and restart the log at ``offset``."""
        with self._disk_errors("truncating"):
            self._segments.remove_files()
            self._snapshots.keep(lambda _: False)
            self._segments.start_at(offset)
        self._flusher.names_made += 1
        self.producer_state.clear()
        self.log_start_offset = offset
        self._epochs.clear()
        self._truncated(offset)

    def _truncated(self, end_offset: int) -> None:
        self.log_end_offset = end_offset
        self.log_start_offset = min(self.log_start_offset, end_offset)
        self._flusher.truncated(end_offset)
        if self.first_dirty_offset is not None:
            self.first_dirty_offset = min(self.first_dirty_offset, end_offset)
        self._write_epochs()
        if self.on_truncated is not None:
            self.on_truncated(self)

    # --- retention ------------------------------------------------------------------------------------

    def increment_log_start_offset(self, offset: int) -> None:
        """Advance the log start offset to ``offset``. Segments that are entirely below the new start offset are deleted by the next call to
        :meth:`delete_old_segments`.
        """
        assert offset <= self.log_end_offset, "a log does not start after its end"
        if offset > self.log_start_offset:
            self.log_start_offset = offset
            self._epochs.truncate_from_start(offset)
            self._write_epochs()

    def delete_old_segments(self, high_watermark: int, on_deleted: Callable[[Cause, list[SegmentInfo]], None] | None = None) -> int:
        """Delete segments that are below the log start offset or exceed the ``retention.bytes`` or ``retention.ms`` limit.

        :return: the number of deleted segments.
        """
        with self._disk_errors("reading"):
            expired = expired_segments(
                self._segments,
                self.config,
                log_start_offset=self.log_start_offset,
                log_end_offset=self.log_end_offset,
                high_watermark=high_watermark,
                wall_ms=self._clock.wall_ms(),
            )
        count = sum(number for number, _ in expired)
        if not count:
            return 0
        if count == len(self._segments):
            self.roll()
        self.increment_log_start_offset(self._segments[count].base_offset)
        for number, cause in expired:
            infos = [segment.info() for segment in self._segments[:number]]
            with self._disk_errors("deleting segments of"):
                self._segments.delete_oldest(number, self.config.file_delete_delay_ms)
                self._snapshots.keep(lambda offset: offset >= self._segments[0].base_offset)
            if on_deleted is not None:
                on_deleted(cause, infos)
        return count

    def expire_producers(self, expiration_ms: int) -> None:
        """Expire producers that have not written for ``expiration_ms``."""
        self.producer_state.expire(self._clock.wall_ms(), expiration_ms)

    # --- compaction -----------------------------------------------------------------------------------

    @property
    def active_base_offset(self) -> int:
        """The base offset of the active segment."""
        return self._segments.active.base_offset

    def inactive_segments(self) -> list[Segment]:
        """All segments except the active segment. Their files are modified only by truncation."""
        return self._segments[:-1]

    def is_inactive(self, segment: Segment) -> bool:
        """Whether the given segment is still one of the log's inactive segments."""
        number = self._segments.number_of(segment.base_offset)
        return self._segments[number] is segment and segment is not self._segments.active

    def aborted_between(self, from_offset: int, to_offset: int) -> list[AbortedTransaction]:
        """Return the aborted transactions that overlap an offset range. The result may also include a few transactions outside
        the range.
        """
        return self._segments.aborted_between(from_offset, to_offset)

    @property
    def truncations(self) -> int:
        """The number of truncations since the log was opened. Data read before a truncation may be stale."""
        return self._flusher.truncations

    def replace_segments(self, cleaned: Segment, replaced: list[Segment]) -> None:
        """Replace adjacent inactive segments with a compacted segment. The compacted segment's files and directory entries must already be
        synced.
        """
        with self._disk_errors("replacing segments of"):
            self._segments.replace(replaced, cleaned, self.config.file_delete_delay_ms)
            first_base, removed = self._segments[0].base_offset, {segment.base_offset for segment in replaced[1:]}
            self._snapshots.keep(lambda offset: offset >= first_base and offset not in removed)

    def _exceeds_segment_error(self, size: int) -> ApiError:
        return ApiError(
            Errors.RECORD_LIST_TOO_LARGE,
            f"Message batch size is {size} bytes in append to partition {self.topic_partition}, "
            f"which exceeds the maximum configured segment size of {self.config.segment_bytes}.",
        )
