"""Read-only access to Kafka's log files, for tools, the UI and tests.

A KafkaLab or Apache Kafka node may be writing to the files while they are read. To allow for that, the readers ignore a trailing partial
batch, a segment that is deleted during the read, and the zeros at the end of a preallocated index.

Invalid data in the middle of a file is not detected until the reader reaches it. At that point, the classes that read a whole directory
raise an error. The functions that read a single file leave the caller to deal with the invalid data.

>>> for batch in PartitionReader(Path("data/node-1/orders-0")).batches():  # doctest: +SKIP
...     print(batch.header.base_offset, batch.header.record_count, batch.is_valid)
"""

import os
import uuid
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from struct import Struct
from typing import BinaryIO, Final, NamedTuple

from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.log.disk.storage import FileStorage, StorageError
from kafkalab.engine.log.files.checkpoint import (
    CLEANER_OFFSET_FILE,
    HIGH_WATERMARK_FILE,
    LEADER_EPOCH_FILE,
    LOG_START_OFFSET_FILE,
    RECOVERY_POINT_FILE,
    read_leader_epochs,
    read_offsets,
)
from kafkalab.engine.log.files.clean_shutdown import CLEAN_SHUTDOWN_FILE as CLEAN_SHUTDOWN_FILE
from kafkalab.engine.log.files.clean_shutdown import NO_BROKER_EPOCH, parse_broker_epoch
from kafkalab.engine.log.files.directory_names import parse_partition_name as parse_partition_name
from kafkalab.engine.log.files.meta_properties import META_PROPERTIES_FILE, MetaProperties
from kafkalab.engine.log.files.partition_metadata import PARTITION_METADATA_FILE, read_topic_id
from kafkalab.engine.log.producers.producer_entry import ProducerEntry
from kafkalab.engine.log.producers.producer_state import CorruptProducerSnapshot, ProducerState
from kafkalab.engine.log.segments.segment import (
    INDEX_SUFFIX,
    LOG_SUFFIX,
    TIME_INDEX_SUFFIX,
    TRANSACTION_INDEX_SUFFIX,
    segment_file_name,
)
from kafkalab.engine.record.batch import (
    BATCH_LENGTH_MIN,
    HEADER_BYTES,
    BatchHeader,
    Record,
    read_header,
    records_of,
    validate,
)
from kafkalab.engine.record.control import ControlType, decode_key

OFFSET_CHECKPOINT_FILES: Final = (RECOVERY_POINT_FILE, LOG_START_OFFSET_FILE, HIGH_WATERMARK_FILE, CLEANER_OFFSET_FILE)

_OFFSET_ENTRY: Final = Struct(">ii")
_TIME_ENTRY: Final = Struct(">qi")
_TRANSACTION_ENTRY: Final = Struct(">hqqqq")
_TRANSACTION_VERSION_MAX: Final = 0
_CHUNK_BYTES: Final = 1024 * 1024
_OFFSET_DIGITS: Final = 20


class OffsetEntry(NamedTuple):
    """An offset index entry: a batch's last offset and the batch's position in the log file."""

    offset: int
    position: int


class TimeEntry(NamedTuple):
    """A time index entry: the largest timestamp seen up to a given offset."""

    timestamp: int
    offset: int


class TransactionIndexEntry(NamedTuple):
    """An aborted transaction, whose records are skipped by READ_COMMITTED consumers. ``last_offset`` is the offset of the abort marker."""

    version: int
    producer_id: int
    first_offset: int
    last_offset: int
    last_stable_offset: int


class SegmentFile(NamedTuple):
    """A segment's log file, as it was when the directory was listed."""

    base_offset: int
    path: Path
    size_bytes: int
    modified_ms: float


@dataclass(frozen=True, slots=True)
class StoredBatch:
    """A batch with its bytes and its position in the file."""

    position: int
    header: BatchHeader
    data: bytes

    @property
    def is_valid(self) -> bool:
        """Whether the checksum and the header are valid."""
        try:
            validate(self.data, 0, self.header)
        except ApiError:
            return False
        return True

    def records(self) -> Iterator[Record]:
        """Yield the decompressed records.

        :raises ApiError: if the records do not match the batch header.
        """
        return records_of(self.data, 0, self.header)

    @property
    def control_type(self) -> ControlType | None:
        """Return the control record type, or None if the type is unknown or this is not a control batch.

        :raises ApiError: if the control record is invalid.
        """
        if not self.header.is_control:
            return None
        first = next(self.records(), None)
        return None if first is None else decode_key(first.key)


# --- single files ----------------------------------------------------------------------------------


def read_batches(path: Path, position: int = 0, *, end: int | None = None) -> Iterator[StoredBatch]:
    """Yield the complete batches of a log file or metadata snapshot. ``position`` must be the start of a batch.

    Iteration stops at a partial batch, zero padding or any other invalid data. The invalid data, if any, starts immediately after the last
    batch that was yielded.

    :raises OSError: when the file cannot be read.
    """
    with path.open("rb") as file:
        buffer, start = b"", position  # Bytes that were read ahead, and their position in the file.
        while True:
            at = position - start
            if len(buffer) - at < HEADER_BYTES:
                buffer, start, at = _refill(file, buffer, at, position, HEADER_BYTES), position, 0
                if len(buffer) < HEADER_BYTES:
                    return
            header = read_header(buffer, at)
            if header.batch_length < BATCH_LENGTH_MIN:
                return
            size = header.size_bytes
            if end is not None and position + size > end:
                return
            if len(buffer) - at < size:
                buffer, start, at = _refill(file, buffer, at, position, size), position, 0
                if len(buffer) < size:
                    return
            yield StoredBatch(position, header, buffer[at : at + size])
            position += size


def _refill(file: BinaryIO, buffer: bytes, at: int, position: int, wanted: int) -> bytes:
    """Return the unread part of the buffer, extended with more bytes from the file."""
    rest = buffer[at:]
    # Limit the read to the file size, because a corrupt header may declare a much larger length.
    file_size = file.seek(0, os.SEEK_END)
    file.seek(position + len(rest))
    missing = min(max(_CHUNK_BYTES, wanted - len(rest)), max(0, file_size - position - len(rest)))
    return rest + file.read(missing)


def read_offset_index(path: Path) -> list[OffsetEntry]:
    """Read an offset index file, ignoring preallocated zeros and any partial entry at the end.

    :raises OSError: if the file cannot be read.
    """
    base_offset = base_offset_of(path)
    content = path.read_bytes()
    entries: list[OffsetEntry] = []
    for relative, position in _OFFSET_ENTRY.iter_unpack(content[: len(content) // _OFFSET_ENTRY.size * _OFFSET_ENTRY.size]):
        if relative == 0 and position == 0:
            break
        entries.append(OffsetEntry(base_offset + relative, position))
    return entries


def read_time_index(path: Path) -> list[TimeEntry]:
    """Read a time index file, ignoring preallocated zeros and any partial entry at the end.

    :raises OSError: if the file cannot be read.
    """
    base_offset = base_offset_of(path)
    content = path.read_bytes()
    entries: list[TimeEntry] = []
    for timestamp, relative in _TIME_ENTRY.iter_unpack(content[: len(content) // _TIME_ENTRY.size * _TIME_ENTRY.size]):
        if timestamp == 0 and relative == 0:
            break
        entries.append(TimeEntry(timestamp, base_offset + relative))
    return entries


def check_offset_index(path: Path) -> bool:
    """Run Kafka's startup sanity check on an offset index. Return False for an empty index.

    This check treats the zeros at the end of a preallocated file as index entries.

    :raises OSError: when the file cannot be read.
    :raises StorageError: when Kafka would rebuild the index.
    """
    base_offset = base_offset_of(path)
    content = path.read_bytes()
    count = len(content) // _OFFSET_ENTRY.size
    if not count:
        return False
    relative, _ = _OFFSET_ENTRY.unpack_from(content, (count - 1) * _OFFSET_ENTRY.size)
    if relative < 0:
        raise StorageError(
            f"Corrupt index found, index file {path.absolute()} has non-zero size but the last offset is {base_offset + relative} "
            f"which is less than the base offset {base_offset}"
        )
    if len(content) % _OFFSET_ENTRY.size:
        raise StorageError(f"Index file {path.absolute()} is corrupt, found {_bad_size_message(content, _OFFSET_ENTRY)}")
    return True


def check_time_index(path: Path) -> None:
    """Run Kafka's startup sanity check on a time index. See :func:`check_offset_index`.

    :raises OSError: if the file cannot be read.
    :raises StorageError: if Kafka would rebuild the index.
    """
    base_offset = base_offset_of(path)
    content = path.read_bytes()
    count = len(content) // _TIME_ENTRY.size
    if count:
        what = f"Corrupt time index found, time index file ({path.absolute()}) has non-zero size but the last"
        first_timestamp, _ = _TIME_ENTRY.unpack_from(content)
        timestamp, relative = _TIME_ENTRY.unpack_from(content, (count - 1) * _TIME_ENTRY.size)
        if timestamp < first_timestamp:
            raise StorageError(f"{what} timestamp is {timestamp} which is less than the first timestamp {first_timestamp}")
        if relative < 0:
            raise StorageError(f"{what} offset is {base_offset + relative} which is less than the first offset {base_offset}")
    if len(content) % _TIME_ENTRY.size:
        raise StorageError(f"Time index file {path.absolute()} is corrupt, found {_bad_size_message(content, _TIME_ENTRY)}")


def _bad_size_message(content: bytes, entry: Struct) -> str:
    return f"{len(content)} bytes which is neither positive nor a multiple of {entry.size}"


def read_transaction_index(path: Path) -> list[TransactionIndexEntry]:
    """Read the aborted transactions from a segment's transaction index, ignoring any partial entry at the end.

    :raises OSError: if the file cannot be read.
    :raises StorageError: if an entry has an unknown version.
    """
    content = path.read_bytes()
    whole = len(content) // _TRANSACTION_ENTRY.size * _TRANSACTION_ENTRY.size
    entries = [TransactionIndexEntry(*entry) for entry in _TRANSACTION_ENTRY.iter_unpack(content[:whole])]
    for entry in entries:
        if entry.version > _TRANSACTION_VERSION_MAX:
            raise StorageError(
                f"Unexpected aborted transaction version {entry.version} in transaction index {path.absolute()}, "
                f"current version is {_TRANSACTION_VERSION_MAX}"
            )
    return entries


def read_producer_snapshot(path: Path) -> list[ProducerEntry]:
    """Read a producer snapshot, which holds the producer state as of the offset in the file name.

    :raises OSError: if the file cannot be read.
    :raises StorageError: if the file is not a valid snapshot.
    """
    try:
        return list(ProducerState.load(path.read_bytes()).entries.values())
    except CorruptProducerSnapshot as error:
        raise StorageError(f"{path}: {error}") from None


def read_offset_checkpoint(path: Path) -> dict[TopicPartition, int]:
    """Return the checkpointed offset of each partition, or an empty dict if the file is missing.

    :raises StorageError: if the checkpoint is invalid. The message includes the file name and line number.
    """
    return read_offsets(FileStorage(), path)


def read_leader_epoch_checkpoint(path: Path) -> list[tuple[int, int]]:
    """Return (leader epoch, start offset) pairs, or an empty list if the file is missing.

    :raises StorageError: if the checkpoint is invalid. The message includes the file name and line number.
    """
    return read_leader_epochs(FileStorage(), path)


def base_offset_of(path: Path) -> int:
    """Parse the base offset from a segment file name.

    :raises StorageError: if the path is not a segment file.
    """
    digits = path.name.split(".", 1)[0]
    if not (digits.isascii() and digits.isdecimal()):
        raise StorageError(f"{path}: a segment file must be named after its base offset")
    return int(digits)


# --- directories -----------------------------------------------------------------------------------


class PartitionReader:
    """Reads the files in one replica's directory. Nothing is cached between calls."""

    def __init__(self, directory: Path | str) -> None:
        self.directory = Path(directory)

    @property
    def topic_partition(self) -> TopicPartition | None:
        """The topic and partition, parsed from the directory name."""
        return parse_partition_name(self.directory.name)

    @property
    def topic_id(self) -> uuid.UUID | None:
        """The topic id from ``partition.metadata``, or None if the file is missing.

        :raises StorageError: when the file is corrupt.
        """
        return read_topic_id(FileStorage(), self.directory / PARTITION_METADATA_FILE)

    @property
    def leader_epochs(self) -> list[tuple[int, int]]:
        """Leader epochs with their start offsets.

        :raises StorageError: when the checkpoint is invalid. The message names the file and line.
        """
        return read_leader_epoch_checkpoint(self.directory / LEADER_EPOCH_FILE)

    @property
    def start_offset(self) -> int:
        """The base offset of the first segment. It can be lower than the log start offset, because deleted records may still be in the
        files.
        """
        segments = self.segments()
        return segments[0].base_offset if segments else 0

    @property
    def end_offset(self) -> int:
        """The log end offset according to the files."""
        for segment in reversed(self.segments()):
            end = -1
            for batch in self._batches_of(segment, self._indexed_position(segment, None)):
                end = batch.header.next_offset
            if end >= 0:
                return end
        segments = self.segments()
        return segments[-1].base_offset if segments else 0

    @property
    def size_bytes(self) -> int:
        """The total size of the log files, in bytes."""
        return sum(segment.size_bytes for segment in self.segments())

    def segments(self) -> list[SegmentFile]:
        """Return the segments sorted by base offset, excluding deleted segments.

        :raises OSError: if the directory cannot be read.
        """
        found = []
        for path in self.directory.iterdir():
            digits = path.name[:_OFFSET_DIGITS]
            if path.name[_OFFSET_DIGITS:] != LOG_SUFFIX or not (digits.isascii() and digits.isdecimal()):
                continue
            try:
                status = path.stat()
            except FileNotFoundError:
                continue
            found.append(SegmentFile(int(digits), path, status.st_size, status.st_mtime * 1_000))
        return sorted(found)

    def batches(self, from_offset: int = 0) -> Iterator[StoredBatch]:
        """Yield batches, starting with the one that contains ``from_offset``. If there is no such batch, start with the first batch after
        that offset.

        :raises OSError: if a file cannot be read.
        """
        segments = self.segments()
        for number, segment in enumerate(segments):
            if number + 1 < len(segments) and segments[number + 1].base_offset <= from_offset:
                continue
            start = self._indexed_position(segment, from_offset) if from_offset > segment.base_offset else 0
            for batch in self._batches_of(segment, start):
                if batch.header.last_offset >= from_offset:
                    yield batch

    def records(self, from_offset: int = 0, *, committed: bool = False) -> Iterator[Record]:
        """Yield the records starting at ``from_offset``, excluding control records.

        :param committed: whether to skip records from aborted transactions. Records from open transactions are always returned, because
            only the leader knows the last stable offset.
        :raises OSError: when a file cannot be read.
        :raises ApiError: when the records of a batch do not match its header.
        """
        aborted: dict[int, list[TransactionIndexEntry]] = {}
        if committed:
            for transaction in self.aborted_transactions():
                aborted.setdefault(transaction.producer_id, []).append(transaction)
        for batch in self.batches(from_offset):
            header = batch.header
            if header.is_control:
                continue
            if header.is_transactional and any(
                entry.first_offset <= header.base_offset < entry.last_offset for entry in aborted.get(header.producer_id, ())
            ):
                continue
            for record in batch.records():
                if record.offset >= from_offset:
                    yield record

    def aborted_transactions(self) -> list[TransactionIndexEntry]:
        """Return the aborted transactions from every segment's transaction index."""
        found: list[TransactionIndexEntry] = []
        for segment in self.segments():
            try:
                found += read_transaction_index(self._sibling(segment, TRANSACTION_INDEX_SUFFIX))
            except FileNotFoundError:
                continue
        return found

    def max_timestamp(self, segment: SegmentFile) -> int:
        """Return the largest timestamp in a segment, or -1 if the segment is empty.

        This is fast even for a large segment, because only the batches after the last time index entry are read.
        """
        timestamp, offset = -1, None
        try:
            entries = read_time_index(self._sibling(segment, TIME_INDEX_SUFFIX))
        except FileNotFoundError:
            entries = []
        if entries:
            timestamp, offset = entries[-1]
        for batch in self._batches_of(segment, self._indexed_position(segment, offset) if offset is not None else 0):
            timestamp = max(timestamp, batch.header.max_timestamp)
        return timestamp

    def _batches_of(self, segment: SegmentFile, position: int) -> Iterator[StoredBatch]:
        try:
            yield from read_batches(segment.path, position)
        except FileNotFoundError:
            # The segment was deleted while the log was being read.
            return

    def _indexed_position(self, segment: SegmentFile, offset: int | None) -> int:
        """Return the position of the last indexed batch at or before ``offset``. If ``offset`` is None, use the segment's last indexed
        batch.
        """
        try:
            entries = read_offset_index(self._sibling(segment, INDEX_SUFFIX))
        except FileNotFoundError:
            return 0
        position = 0
        for entry in entries:
            if offset is not None and entry.offset > offset:
                break
            if entry.position >= segment.size_bytes:
                break
            position = entry.position
        return position

    def _sibling(self, segment: SegmentFile, suffix: str) -> Path:
        return self.directory / segment_file_name(segment.base_offset, suffix)


class LogDirReader:
    """Reads one of a node's log directories."""

    def __init__(self, directory: Path | str) -> None:
        self.directory = Path(directory)

    @property
    def meta_properties(self) -> MetaProperties:
        """The contents of ``meta.properties``.

        :raises StorageError: when the file is missing or corrupt.
        """
        return MetaProperties.read(self.directory / META_PROPERTIES_FILE, any_version=True)

    def partitions(self) -> dict[TopicPartition, PartitionReader]:
        """All partitions, including the metadata log.

        :raises OSError: when the directory cannot be read.
        """
        found = {}
        for path in sorted(self.directory.iterdir()):
            tp = parse_partition_name(path.name)
            if tp is not None and path.is_dir():
                found[tp] = PartitionReader(path)
        return found

    @property
    def recovery_points(self) -> dict[TopicPartition, int]:
        """The checkpointed recovery point of each partition.

        :raises StorageError: when the checkpoint is invalid. The message names the file and line.
        """
        return read_offset_checkpoint(self.directory / RECOVERY_POINT_FILE)

    @property
    def log_start_offsets(self) -> dict[TopicPartition, int]:
        """Return the checkpointed log start offsets. Only partitions whose log starts in the middle of a segment are listed.

        :raises StorageError: if the checkpoint is invalid. The message includes the file name and line number.
        """
        return read_offset_checkpoint(self.directory / LOG_START_OFFSET_FILE)

    @property
    def high_watermarks(self) -> dict[TopicPartition, int]:
        """The checkpointed high watermark of each partition.

        :raises StorageError: when the checkpoint is invalid. The message names the file and line.
        """
        return read_offset_checkpoint(self.directory / HIGH_WATERMARK_FILE)

    @property
    def cleaner_offsets(self) -> dict[TopicPartition, int]:
        """Return the offset up to which each partition has been compacted.

        :raises StorageError: if the checkpoint is invalid. The message includes the file name and line number.
        """
        return read_offset_checkpoint(self.directory / CLEANER_OFFSET_FILE)

    @property
    def clean_shutdown_epoch(self) -> int | None:
        """Return the broker epoch recorded by a clean shutdown, or -1 if the epoch was unknown.

        Return None if the node is still running or was killed.
        """
        try:
            epoch = parse_broker_epoch((self.directory / CLEAN_SHUTDOWN_FILE).read_bytes())
        except FileNotFoundError:
            return None
        return NO_BROKER_EPOCH if epoch is None else epoch
