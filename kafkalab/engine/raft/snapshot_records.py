"""The snapshot file format: a header, the metadata records, and a footer.

The first batch is a control batch with the header and, for dynamic voters, the KRAFT_VERSION and KRAFT_VOTERS records. Batches of metadata
records follow, and a final control batch holds the footer (KIP-630, KIP-853). Offsets start at 0 within the file, and all batches have the
snapshot's epoch. A file without a footer is incomplete.
"""

import struct
from collections.abc import Callable, Iterator, Sequence
from functools import partial
from pathlib import Path
from typing import Final, NamedTuple

from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.log.disk.storage import StorageError
from kafkalab.engine.raft.snapshot_store import SnapshotFile, SnapshotId, SnapshotStore
from kafkalab.engine.record.batch import HEADER_BYTES, LENGTH_FIELD_END, Record, build_batch, read_header, records_of, validate
from kafkalab.engine.record.control import ControlType, decode_key, encode_key

RECORDS_PER_BATCH_MAX: Final = 256
"""The maximum number of records per snapshot batch. The limit is lower than Kafka's 1,024, because the writer can yield to other work only
between batches.
"""
BATCH_BYTES_MAX: Final = 8 * 1024 * 1024
"""The maximum batch size in the metadata log, as in Kafka."""
READ_BYTES: Final = 1_048_576
_HEADER: Final = struct.Struct(">hqb")
_HEADER_BYTES_MIN: Final = 10
"""The combined size of the header's version and timestamp fields. The remaining fields are optional."""
_FOOTER: Final = b"\x00\x00\x00"

ControlRecord = tuple[ControlType, bytes]


class CorruptMetadataSnapshot(StorageError):
    """Raised when a snapshot file is invalid. The message identifies the file and the problem."""


class SnapshotBatch(NamedTuple):
    """A decoded batch from a snapshot."""

    records: list[Record]
    is_control: bool
    epoch: int


class _Batches:
    """Encodes a snapshot's records into batches and assigns them consecutive offsets."""

    def __init__(self, *, epoch: int, wall_ms: int) -> None:
        self._epoch = epoch
        self._wall_ms = wall_ms
        self._next_offset = 0

    def header(self, last_contained_ms: int, controls: Sequence[ControlRecord]) -> bytes:
        return self._control([(ControlType.SNAPSHOT_HEADER, _HEADER.pack(0, last_contained_ms, 0)), *controls])

    def footer(self) -> bytes:
        return self._control([(ControlType.SNAPSHOT_FOOTER, _FOOTER)])

    def _control(self, controls: Sequence[ControlRecord]) -> bytes:
        return self._batch([(encode_key(kind), value) for kind, value in controls], is_control=True)

    def of(self, values: Sequence[bytes]) -> Iterator[bytes]:
        """Encode records into batches of limited size."""
        batch: list[tuple[bytes | None, bytes]] = []
        size = 0
        for value in values:
            if batch and (len(batch) == RECORDS_PER_BATCH_MAX or size + len(value) > BATCH_BYTES_MAX // 2):
                yield self._batch(batch, is_control=False)
                batch, size = [], 0
            batch.append((None, value))
            size += len(value)
        if batch:
            yield self._batch(batch, is_control=False)

    def _batch(self, contents: Sequence[tuple[bytes | None, bytes]], *, is_control: bool) -> bytes:
        base_offset = self._next_offset
        self._next_offset += len(contents)
        records = [Record(base_offset + index, self._wall_ms, key, value) for index, (key, value) in enumerate(contents)]
        return build_batch(records, base_offset=base_offset, leader_epoch=self._epoch, control=is_control)


class SnapshotWriter:
    """Writes records to a snapshot file, batch by batch."""

    def __init__(
        self,
        file: SnapshotFile,
        *,
        last_contained_ms: int,
        wall_ms: int,
        controls: Sequence[ControlRecord] = (),
    ) -> None:
        """Writes the header. ``last_contained_ms`` is the time at which the last record in the snapshot was appended to the log.

        :raises OSError: when the disk fails.
        """
        self.file: Final = file
        self._batches = _Batches(epoch=file.snapshot_id.epoch, wall_ms=wall_ms)
        file.append(self._batches.header(last_contained_ms, controls))

    @property
    def snapshot_id(self) -> SnapshotId:
        """The offset and epoch of the snapshot."""
        return self.file.snapshot_id

    def append(self, values: Sequence[bytes]) -> None:
        """Write metadata records, in batches of limited size.

        :raises OSError: when the disk fails.
        """
        for batch in self._batches.of(values):
            self.file.append(batch)

    def freeze(self, done: Callable[[OSError | None], None]) -> None:
        """Write the footer and complete the file; see :meth:`SnapshotFile.freeze`.

        :raises OSError: when the disk fails.
        """
        self.file.append(self._batches.footer())
        self.file.freeze(done)

    def discard(self) -> None:
        """Discard the snapshot."""
        self.file.discard()


def snapshot_bytes(
    values: Sequence[bytes], *, wall_ms: int, epoch: int = 0, last_contained_ms: int = 0, controls: Sequence[ControlRecord] = ()
) -> bytes:
    """Encode a small snapshot in memory, such as the bootstrap snapshot written when storage is formatted."""
    batches = _Batches(epoch=epoch, wall_ms=wall_ms)
    return b"".join([batches.header(last_contained_ms, controls), *batches.of(values), batches.footer()])


class SnapshotContent:
    """The content of a snapshot file. Everything is validated as it is read."""

    def __init__(self, path: Path, read: Callable[[int, int], bytes]) -> None:
        """``read`` takes a position and a size. It may return fewer bytes at the end of the file, and may raise OSError."""
        self._path = path
        self._read = read

    def last_contained_ms(self) -> int:
        """The leader's wall-clock time when the snapshot's last record was appended to the log.

        :raises CorruptMetadataSnapshot: if the header cannot be read.
        """
        for batch in self.batches():
            value = batch.records[0].value or b""
            return int.from_bytes(value[_HEADER_BYTES_MIN - 8 : _HEADER_BYTES_MIN], "big", signed=True)
        raise self._corrupt("it is empty")

    def controls(self) -> list[ControlRecord]:
        """Return the KRAFT_VERSION and KRAFT_VOTERS control records that follow the header. The list is empty for a static quorum.

        :raises CorruptMetadataSnapshot: if the header cannot be read.
        """
        for batch in self.batches():
            return [
                (kind, record.value or b"")
                for record in batch.records[1:]
                if (kind := decode_key(record.key)) is not None and kind is not ControlType.SNAPSHOT_FOOTER
            ]
        raise self._corrupt("it is empty")

    def values(self) -> Iterator[list[bytes]]:
        """The metadata records, batch by batch.

        :raises CorruptMetadataSnapshot: at the first invalid batch.
        """
        for batch in self.batches():
            if not batch.is_control:
                yield [record.value or b"" for record in batch.records]

    def verify(self) -> None:
        """Read and validate the whole file.

        :raises CorruptMetadataSnapshot: at the first invalid batch.
        """
        for _ in self.batches():
            pass

    def batches(self) -> Iterator[SnapshotBatch]:
        """All batches, from the header to the footer.

        :raises CorruptMetadataSnapshot: at the first invalid batch.
        """
        is_first, is_whole = True, False
        for data, position in self._raw_batches():
            if is_whole:
                raise self._corrupt(f"there is data after the footer, at byte {position}")
            header = read_header(data)
            try:
                validate(data, 0, header)
                records = list(records_of(data, 0, header))
                kinds = [decode_key(record.key) for record in records] if header.is_control else []
            except ApiError as error:
                raise self._corrupt(f"the batch at byte {position} is corrupt: {error.message}") from error
            if is_first and (not kinds or kinds[0] is not ControlType.SNAPSHOT_HEADER or len(records[0].value or b"") < _HEADER_BYTES_MIN):
                raise self._corrupt("it does not begin with a header")
            is_first = False
            is_whole = bool(kinds) and kinds[-1] is ControlType.SNAPSHOT_FOOTER
            yield SnapshotBatch(records, header.is_control, header.partition_leader_epoch)
        if not is_whole:
            raise self._corrupt("it is truncated and has no footer")

    def _raw_batches(self) -> Iterator[tuple[bytes, int]]:
        position = 0
        buffer = b""
        while True:
            # The buffer always starts at a batch boundary, and the next read continues from the end of the buffer.
            wanted = HEADER_BYTES
            if len(buffer) >= HEADER_BYTES:
                length = read_header(buffer).batch_length
                if not HEADER_BYTES - LENGTH_FIELD_END <= length <= 2 * BATCH_BYTES_MAX:
                    raise self._corrupt(f"the batch at byte {position} has an invalid length of {length}")
                wanted = LENGTH_FIELD_END + length
                if len(buffer) >= wanted:
                    yield buffer[:wanted], position
                    position += wanted
                    buffer = buffer[wanted:]
                    continue
            try:
                more = self._read(position + len(buffer), max(READ_BYTES, wanted - len(buffer)))
            except OSError as error:
                raise self._corrupt(f"it cannot be read: {error.strerror or error}") from error
            if not more:
                if buffer:
                    raise self._corrupt(f"the batch at byte {position} is truncated")
                return
            buffer += more

    def _corrupt(self, what: str) -> CorruptMetadataSnapshot:
        return CorruptMetadataSnapshot(f"{self._path}: {what}")


class SnapshotReader(SnapshotContent):
    """Reads a snapshot from the disk."""

    def __init__(self, store: SnapshotStore, snapshot_id: SnapshotId) -> None:
        super().__init__(store.path(snapshot_id), partial(store.read, snapshot_id))
        self.snapshot_id: Final = snapshot_id

    @property
    def end_offset(self) -> int:
        """The snapshot contains all records before this offset."""
        return self.snapshot_id.end_offset

    @property
    def epoch(self) -> int:
        """The epoch of the last record in the snapshot."""
        return self.snapshot_id.epoch
