"""Loads a log's directory, and recovers the log after an unclean shutdown.

Recovery validates all batches, starting at the recovery point. The log is truncated at the first incomplete or corrupt batch, and indexes
and producer snapshots are rebuilt or removed accordingly. A partially written final batch is discarded. All other removed bytes are saved
in ``.damaged`` files. A log that contains an unsupported message format is not opened.

The OS can write the pages of different files to disk in any order. As a result, a power failure can lose the end of a segment, possibly at
an exact batch boundary, while the next segment survives. This leaves a gap in the offsets. The log is truncated at that gap, because
consumers would otherwise skip the missing records. (Apache Kafka discards later segments only when it has to truncate a segment.) Offset
gaps left by compaction are valid.
"""

import contextlib
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path
from typing import Final

from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.log.config import LogConfig
from kafkalab.engine.log.disk.storage import Storage, StorageError
from kafkalab.engine.log.files.checkpoint import LEADER_EPOCH_FILE, read_leader_epochs
from kafkalab.engine.log.files.damaged_files import back_up_tail, damaged_path
from kafkalab.engine.log.partition.epochs import LeaderEpochs
from kafkalab.engine.log.partition.message_formats import check_entry_format
from kafkalab.engine.log.partition.swap import OFFSET_DIGITS, clean_up_files, offset_of
from kafkalab.engine.log.partition.torn_tail import is_torn_tail, is_zero_filled
from kafkalab.engine.log.producers.producer_snapshots import ProducerSnapshots
from kafkalab.engine.log.producers.producer_state import ProducerState
from kafkalab.engine.log.segments.segment import (
    CLEANED_SUFFIX,
    DELETED_SUFFIX,
    LOG_SUFFIX,
    RELATIVE_OFFSET_MAX,
    SEGMENT_SUFFIXES,
    SNAPSHOT_SUFFIX,
    SWAP_SUFFIX,
    TRANSACTION_INDEX_SUFFIX,
    Segment,
    segment_file_name,
)
from kafkalab.engine.record.batch import HEADER_BYTES, MAGIC, NO_PRODUCER_ID, validate

NOT_RECOVERED: Final = 2**63
_COMPACTION_SUFFIXES: Final = (CLEANED_SUFFIX, SWAP_SUFFIX, DELETED_SUFFIX)


class LoadedLog:
    """The result of loading a log directory. It always has at least one segment."""

    __slots__ = (
        "end_offset",
        "epochs",
        "kept_files",
        "producer_state",
        "recovered",
        "recovered_from",
        "recovery_point",
        "segments",
        "snapshots",
        "start_offset",
        "storage",
        "truncated_bytes",
        "without_producers",
        "zeroed_bytes",
    )

    def __init__(self, storage: Storage, directory: Path) -> None:
        self.storage = storage
        self.segments: list[Segment] = []
        self.start_offset = 0
        self.end_offset = 0
        self.recovery_point = 0
        """The offset below which all records are synced to disk."""
        self.epochs = LeaderEpochs([])
        self.producer_state = ProducerState()
        self.snapshots = ProducerSnapshots(storage, directory)
        self.recovered = False
        """Whether recovery ran because the last shutdown was unclean."""
        self.recovered_from = NOT_RECOVERED
        """The base offset of the first recovered segment."""
        self.truncated_bytes = 0
        """The number of bytes that recovery truncated from the end of the log."""
        self.kept_files: list[Path] = []
        """Backup files containing the bytes that recovery removed. Empty if recovery removed only a partially written final batch."""
        self.zeroed_bytes = 0
        """The size of the zero-filled region that recovery discarded from the end of the log. Set only if the region was large enough to
        hold more than one batch.
        """
        self.without_producers: set[int] = set()
        """Base offsets of recovered segments in which no batch has a producer id."""


def load_log(
    storage: Storage,
    directory: Path,
    config: LogConfig,
    *,
    wall_ms: int,
    recovery_point: int,
    clean: bool,
    log_start_offset: int,
    compacted_to: int | None = None,
) -> LoadedLog:
    """Load a partition's directory. Unless ``clean`` indicates a clean shutdown, the log is validated starting at the recovery point.

    :param compacted_to: the offset up to which the log has been compacted, or None if unknown. Segments that start at or after this offset
        have never been compacted.
    :raises OSError: if the disk fails.
    :raises UnreadableLog: if recovery finds records in an unsupported message format.
    """
    if not clean and compacted_to is not None and any(name.endswith(_COMPACTION_SUFFIXES) for name in storage.list_dir(directory)):
        # A compaction was interrupted, and it may have progressed past the checkpointed offset. It is therefore unknown how much of the log
        # has been compacted.
        compacted_to = None
    loaded = LoadedLog(storage, directory)
    segments = loaded.segments
    _load_segments(storage, directory, loaded, wall_ms)
    epochs_from_file = _load_epochs(storage, directory, loaded)
    if segments:
        with _closing_on_error(segments):
            _find_end(loaded, config, recovery_point=recovery_point, clean=clean, compacted_to=compacted_to)
    if segments and loaded.end_offset < log_start_offset:
        # The end of the log was lost, and all surviving records are below the log start offset. Remove them, because they must not be
        # served.
        _remove_from(loaded, 0)
    if not segments:
        segments.append(Segment(storage, directory, log_start_offset, size=0, created_ms=wall_ms))
        loaded.end_offset = log_start_offset
    segments[-1].prepare_to_append(loaded.end_offset)
    loaded.start_offset = max(log_start_offset, segments[0].base_offset)
    loaded.recovery_point = loaded.end_offset if clean and not loaded.recovered else min(recovery_point, loaded.end_offset)
    if not epochs_from_file and loaded.recovered_from != segments[0].base_offset:
        _find_epochs(loaded)
    loaded.epochs.truncate_from_end(loaded.end_offset)
    loaded.epochs.truncate_from_start(loaded.start_offset)
    with _closing_on_error(segments):
        _load_producers(loaded)
    return loaded


@contextlib.contextmanager
def _closing_on_error(segments: list[Segment]) -> Iterator[None]:
    """Close the segment files if loading fails. The broker keeps running after the failure, so the files would otherwise stay open and
    could not be moved or deleted on Windows.
    """
    try:
        yield
    except OSError, StorageError, ApiError:
        for segment in segments:
            segment.close()
        raise


def _find_end(loaded: LoadedLog, config: LogConfig, *, recovery_point: int, clean: bool, compacted_to: int | None) -> None:
    """Find the log end offset. After a clean shutdown, use the last segment's index. Otherwise validate the batches."""
    segments = loaded.segments
    last = len(segments) - 1
    end_offset = _end_offset_if_intact(segments[last]) if clean else None
    synced_to = recovery_point
    if clean:
        recovery_point, compacted_to = -1, None
        first = last if end_offset is None else last + 1
    else:
        # Find the segment that contains the recovery point.
        first = last
        while first > 0 and segments[first].base_offset > recovery_point:
            first -= 1
    corrupt = _first_corrupt(segments[: min(first, last)], config)
    if corrupt is not None:
        first, recovery_point = corrupt, -1
    if first <= last or end_offset is None:
        _recover(loaded, config, first=first, recovery_point=recovery_point, synced_to=synced_to, compacted_to=compacted_to)
    else:
        loaded.end_offset = end_offset


def _load_segments(storage: Storage, directory: Path, loaded: LoadedLog, wall_ms: int) -> None:
    by_offset: dict[int, set[str]] = defaultdict(set)
    for name in clean_up_files(storage, directory):
        offset = offset_of(name)
        if offset is not None:
            by_offset[offset].add(name[OFFSET_DIGITS:])
    for offset, suffixes in sorted(by_offset.items()):
        if LOG_SUFFIX in suffixes:
            size = storage.size(directory / segment_file_name(offset, LOG_SUFFIX))
            loaded.segments.append(Segment(storage, directory, offset, size=size, created_ms=wall_ms))
            if TRANSACTION_INDEX_SUFFIX not in suffixes:
                loaded.segments[-1].note_no_transactions()
        else:
            for suffix in suffixes.intersection(SEGMENT_SUFFIXES):
                storage.remove(directory / segment_file_name(offset, suffix))
        if SNAPSHOT_SUFFIX in suffixes:
            loaded.snapshots.found(offset)


def _load_epochs(storage: Storage, directory: Path, loaded: LoadedLog) -> bool:
    try:
        loaded.epochs = LeaderEpochs(read_leader_epochs(storage, directory / LEADER_EPOCH_FILE))
    except StorageError:
        # An invalid checkpoint file is not fatal, because the leader epochs can be rebuilt from the batches.
        loaded.epochs.dirty = True
        return False
    return bool(loaded.epochs.entries)


def _find_epochs(loaded: LoadedLog) -> None:
    """Rebuild the leader epochs by scanning the whole log. Recovery alone is not enough, because it reads only the segments that it
    validates.
    """
    loaded.epochs.clear()
    # A segment may be corrupt even after a clean shutdown. In that case, use the epochs found before the corrupt batch.
    with contextlib.suppress(ApiError):
        for segment in loaded.segments:
            for _, header in segment.headers():
                if header.partition_leader_epoch > loaded.epochs.latest:
                    loaded.epochs.assign(header.partition_leader_epoch, header.base_offset)


def _end_offset_if_intact(segment: Segment) -> int | None:
    """Return the offset that follows a segment's last batch. Return None if an index is missing or the file ends with an
    incomplete batch.
    """
    if not segment.load_indexes():
        return None
    end, end_offset = segment.index.last_position, segment.base_offset
    try:
        for position, header in segment.headers(end):
            end, end_offset = position + header.size_bytes, header.last_offset + 1
    except ApiError:
        return None
    return end_offset if end == segment.size else None


def _first_corrupt(segments: list[Segment], config: LogConfig) -> int | None:
    """Rebuild any missing indexes for the inactive segments. If a segment contains a corrupt batch, stop and return its position in the
    segment list.
    """
    for number, segment in enumerate(segments):
        if not segment.load_indexes():
            size = segment.size
            try:
                segment.rebuild_indexes(config.index_interval_bytes)
            except ApiError:
                # When the index rebuild reached the corrupt batch, it stopped and set the segment size to that batch's position. Restore
                # the original size, so that recovery can detect the corrupt batch.
                segment.size = size
                return number
            check_entry_format(segment, segment.size, size)
            segment.become_inactive()
    return None


def _recover(loaded: LoadedLog, config: LogConfig, *, first: int, recovery_point: int, synced_to: int, compacted_to: int | None) -> None:
    """Validate the segments starting at index ``first``, and truncate the log at the first invalid batch.

    :param synced_to: batches below this offset were fully synced to disk, so they cannot be torn writes.
    """
    segments = loaded.segments
    loaded.recovered = True
    loaded.recovered_from = expected = segments[first].base_offset
    for number in range(first, len(segments)):
        segment = segments[number]
        size = segment.size
        if number > first and segment.base_offset > expected and not _may_leave_gap(segments[number - 1], segment, compacted_to):
            _remove_from(loaded, number)
            break
        expected = max(expected, segment.base_offset)
        expected, has_producers = _recover_segment(segment, loaded.epochs, config, recovery_point, expected)
        if not has_producers:
            loaded.without_producers.add(segment.base_offset)
        # Mark the segment as unsynced, because the recovered bytes may exist only in the page cache.
        segment.unsynced = True
        if segment.size < size:
            check_entry_format(segment, segment.size, size)
            may_be_torn = expected >= synced_to and not any(later.size for later in segments[number + 1 :])
            if not (may_be_torn and is_torn_tail(segment.file, segment.size, size - segment.size, expected)):
                loaded.kept_files.append(back_up_tail(loaded.storage, segment.path(LOG_SUFFIX), segment.size))
            elif size - segment.size >= 2 * HEADER_BYTES and is_zero_filled(segment.file, segment.size):
                loaded.zeroed_bytes = size - segment.size
            # Remove the later segments before truncating this one. That way, if the broker crashes between the two steps, the next recovery
            # still finds the invalid batch.
            _remove_from(loaded, number + 1)
            loaded.truncated_bytes += size - segment.size
            segment.file.truncate(segment.size)
            break
    for segment in segments[first:-1]:
        segment.become_inactive()
    loaded.end_offset = expected


def _may_leave_gap(before: Segment, after: Segment, compacted_to: int | None) -> bool:
    """Whether the offset gap between two segments could be the result of compaction.

    Compaction on the leader can also leave a gap in a follower's log. A segment's index stores offsets relative to the segment's base
    offset. If the leader removed a very large range of offsets, the next offset no longer fits in that index. The follower then starts a
    new segment at that offset.
    """
    return compacted_to is None or before.base_offset < compacted_to or after.base_offset - before.base_offset > RELATIVE_OFFSET_MAX


def _remove_from(loaded: LoadedLog, number: int) -> None:
    """Remove the segment at index ``number`` and all later segments from the log. Their records are preserved in ``.damaged`` files."""
    for lost in loaded.segments[number:]:
        loaded.truncated_bytes += lost.size
        if lost.size:
            lost.close()
            kept = damaged_path(loaded.storage, lost.path(LOG_SUFFIX))
            loaded.storage.rename(lost.path(LOG_SUFFIX), kept)
            loaded.kept_files.append(kept)
        lost.remove_files()
    del loaded.segments[number:]


def _recover_segment(segment: Segment, epochs: LeaderEpochs, config: LogConfig, recovery_point: int, expected: int) -> tuple[int, bool]:
    """Recover one segment. Return the offset that follows its last valid batch, and whether any valid batch has a producer id."""
    started = has_producers = False
    try:
        for _, header, data in segment.batches(data_from=recovery_point):
            if not started:
                # The iterator reads the segment size when iteration starts, so the segment must not be reset before this point.
                segment.start_over()
                started = True
            if header.base_offset < expected or header.magic != MAGIC:
                break
            # Batches below the recovery point were synced to disk and normally need no validation. The exception is a batch with a negative
            # offset delta, which indicates a corrupt header.
            if header.last_offset >= recovery_point or header.last_offset_delta < 0:
                validate(data, 0, header)
            if header.producer_id > NO_PRODUCER_ID:
                has_producers = True
            segment.note_batch(header.last_offset, header.max_timestamp, header.size_bytes, config.index_interval_bytes)
            expected = header.next_offset
            if header.partition_leader_epoch > epochs.latest:
                epochs.assign(header.partition_leader_epoch, header.base_offset)
    except ApiError:
        # Stop at the invalid batch, which marks the new end of the segment.
        pass
    if not started:
        segment.start_over()
    return expected, has_producers


def _load_producers(loaded: LoadedLog) -> None:
    segments, snapshots = loaded.segments, loaded.snapshots
    bases = {segment.base_offset for segment in segments}
    newest = snapshots.newest(loaded.end_offset)
    snapshots.keep(lambda offset: offset == newest or offset in bases)
    # Rebuild the transaction indexes of recovered segments, as well as any corrupt transaction indexes.
    index_from = min(
        (
            segment.base_offset
            for segment in segments
            if segment.base_offset >= loaded.recovered_from or not segment.transactions_are_sane()
        ),
        default=None,
    )
    loaded.producer_state = snapshots.restore(
        segments, loaded.end_offset, index_from=index_from, without_producers=loaded.without_producers
    )
