"""Reads record batches from a source partition and repacks them for the target cluster.

A Produce request can hold only one batch per partition, so each batch needs its own request. To reduce the number of requests, small
batches are merged. For large batches, only the batch header is rewritten. Record keys, values and headers are never decoded.
"""

from bisect import bisect_left
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import lru_cache
from itertools import chain
from typing import Final, NamedTuple

from kafkalab.client.errors import ClientError
from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.record.batch import (
    CODEC_MASK,
    HEADER_BYTES,
    SEQUENCE_MAX,
    TRANSACTIONAL_BIT,
    VARLONG_BYTES_MAX,
    BatchHeader,
    encode_varint,
    read_header,
    read_varint,
    rebuild,
    records_payload,
    validate,
)
from kafkalab.engine.record.compression import compress
from kafkalab.records.reading.batches import Chunk, why_unreadable
from kafkalab.records.reading.logs import Logs, NotReturned, OutOfRange, PartitionUnavailable
from kafkalab.records.record import TransactionStatus

FETCH_BYTES: Final = 4 << 20
MERGED_BYTES_MAX: Final = 1 << 20
LARGE_RECORDS: Final = 500
LARGE_BYTES: Final = 256 << 10
"""If a batch has at least this many bytes or ``LARGE_RECORDS`` records, sending it on its own is cheaper than merging it with other
batches.
"""
RECORD_HEAD_BYTES_MAX: Final = 21
"""The maximum combined size of a record's length, attributes, timestamp delta and offset delta fields."""
UNDECIDED: Final = translatable("The partition leader cannot tell yet whether the transaction at offset {offset} was committed or aborted.")
SHORTER: Final = translatable("The log was truncated and now ends before offset {offset}.")

_varint = lru_cache(maxsize=1 << 15)(encode_varint)


class SplitRecords(NamedTuple):
    """Records stored as parallel lists, one per field. A record's "body" is its encoded key, value and headers."""

    offsets: Sequence[int]
    timestamps: list[int]
    bodies: list[bytes]

    def part(self, begin: int, end: int) -> SplitRecords:
        return SplitRecords(self.offsets[begin:end], self.timestamps[begin:end], self.bodies[begin:end])

    @property
    def size_bytes_max(self) -> int:
        return sum(map(len, self.bodies)) + RECORD_HEAD_BYTES_MAX * len(self.bodies)


@dataclass(slots=True)
class ReadBatch:
    """A fetched record batch, restricted to the records within a requested offset range."""

    header: BatchHeader
    data: memoryview
    wanted: range
    transaction_status: TransactionStatus = TransactionStatus.PLAIN
    _records: SplitRecords | None = None

    @property
    def is_whole(self) -> bool:
        """Whether the batch can be sent without re-encoding its records.

        This is possible only if all its records are in the requested range and no broker has modified the batch.
        """
        header = self.header
        is_plain = header.record_count == header.last_offset_delta + 1 and not header.attributes & ~(CODEC_MASK | TRANSACTIONAL_BIT)
        return is_plain and header.base_offset in self.wanted and header.last_offset in self.wanted

    @property
    def offsets(self) -> Sequence[int]:
        return range(self.header.base_offset, self.header.next_offset) if self.is_whole else self.records.offsets

    @property
    def records(self) -> SplitRecords:
        if self._records is None:
            try:
                found = _split(bytes(records_payload(self.data, 0, self.header)), self.header)
            except (ApiError, IndexError) as error:
                raise PartitionUnavailable(why_unreadable(self.header, error)) from error
            self._records = found.part(bisect_left(found.offsets, self.wanted.start), bisect_left(found.offsets, self.wanted.stop))
        return self._records

    def has_bytes_of(self, other: ReadBatch) -> bool:
        is_alike = self.is_whole and other.is_whole and self.header.base_timestamp == other.header.base_timestamp
        # Convert to bytes first, because memoryviews are compared item by item, which is much slower.
        return is_alike and len(self.data) == len(other.data) and bytes(self.data[HEADER_BYTES:]) == bytes(other.data[HEADER_BYTES:])


def _split(payload: bytes, header: BatchHeader) -> SplitRecords:
    is_dense = header.record_count == header.last_offset_delta + 1
    offsets, timestamps, bodies = [], [], []
    at, base_timestamp = 0, header.base_timestamp
    for _ in range(header.record_count):
        # Decode short varints inline instead of calling a function. This halves the parsing time.
        if (low := payload[at]) < 0x80:
            length, at = low >> 1, at + 1
        elif (high := payload[at + 1]) < 0x80:
            length, at = (low & 0x7F) >> 1 | high << 6, at + 2
        else:
            length, at = read_varint(payload, at)
        end = at + length
        if not (low := payload[at + 1]) & 0x81:
            delta, at = low >> 1, at + 2
        else:
            delta, at = read_varint(payload, at + 1, VARLONG_BYTES_MAX)
        timestamps.append(base_timestamp + delta)
        if is_dense:
            while payload[at] >= 0x80:
                at += 1
            at += 1
        else:
            delta, at = read_varint(payload, at)
            offsets.append(header.base_offset + delta)
        bodies.append(payload[at:end])
        at = end
    if at != len(payload):
        raise IndexError
    if header.is_log_append_time:
        timestamps = [header.max_timestamp] * len(bodies)
    return SplitRecords(range(header.base_offset, header.next_offset) if is_dense else offsets, timestamps, bodies)


def fetch_batches(logs: Logs, partition: int, wanted: range, size_bytes: int = FETCH_BYTES) -> tuple[Iterator[ReadBatch], int]:
    """Fetch once, and return the batches and the next fetch offset.

    :raises OutOfRange: if the first requested offset has been deleted.
    """
    try:
        fetched = logs.fetch(partition, wanted.start, size_bytes)
    except NotReturned:
        raise NotReturned.of(wanted) from None
    if not fetched.data:
        return iter(()), wanted.stop
    chunk, data = Chunk(logs.topic, partition, fetched, wanted.stop, None), memoryview(fetched.data)
    if chunk.next_offset <= wanted.start:
        raise PartitionUnavailable.damaged(wanted.start)

    def batches() -> Iterator[ReadBatch]:
        for position, transaction_status in chunk.transaction_statuses():
            header = read_header(data, position)
            try:
                validate(data, position, header)
            except ApiError as error:
                raise PartitionUnavailable(why_unreadable(header, error)) from error
            yield ReadBatch(header, data[position : position + header.size_bytes], wanted, transaction_status)

    return batches(), min(chunk.next_offset, wanted.stop)


def read_batches(logs: Logs, partition: int, wanted: range) -> Iterator[ReadBatch]:
    """Yield the batches in an offset range, skipping any that have been deleted."""
    while wanted:
        try:
            batches, offset = fetch_batches(logs, partition, wanted)
            yield from batches
        except OutOfRange as error:
            offset = start_after(error, wanted.start)
        wanted = range(offset, wanted.stop)


def start_after(error: OutOfRange, offset: int) -> int:
    """Return the offset at which to resume reading if the requested offset was deleted. Raise an error if the requested offset is past the
    log end.
    """
    if error.start_offset <= offset:
        raise ClientError(SHORTER.format(offset=offset))
    return error.start_offset


def committed(batches: Iterable[ReadBatch]) -> Iterator[ReadBatch]:
    """Yield the batches whose records are visible to a ``read_committed`` consumer."""
    for batch in batches:
        if batch.transaction_status is TransactionStatus.UNDECIDED:
            raise ClientError(UNDECIDED.format(offset=batch.header.base_offset))
        if batch.transaction_status in (TransactionStatus.PLAIN, TransactionStatus.COMMITTED) and batch.offsets:
            yield batch


class OutgoingBatch(NamedTuple):
    """A record batch to be sent to the target cluster."""

    record_count: int
    source_end: int
    """The source offset of the last record, plus one."""
    codec: int
    base_timestamp: int
    max_timestamp: int
    payload: bytes

    def encode(self, producer_id: int, producer_epoch: int, sequence: int) -> bytes:
        count, sequence = self.record_count, sequence & SEQUENCE_MAX
        header = BatchHeader(0, 0, -1, 0, 0, 0, count - 1, self.base_timestamp, 0, producer_id, producer_epoch, sequence, count)
        return rebuild(header, self.payload, attributes=self.codec, max_timestamp=self.max_timestamp)


def merge_batches(batches: Sequence[ReadBatch]) -> OutgoingBatch:
    """Merge the records into one batch, regardless of size."""
    header, source_end = batches[0].header, batches[-1].offsets[-1] + 1
    if len(batches) == 1 and batches[0].is_whole:
        payload = bytes(batches[0].data[HEADER_BYTES:])
        return OutgoingBatch(header.record_count, source_end, header.codec, header.base_timestamp, header.max_timestamp, payload)
    timestamps = list(chain.from_iterable(batch.records.timestamps for batch in batches))
    bodies = chain.from_iterable(batch.records.bodies for batch in batches)
    base_timestamp, codec = timestamps[0], max(batch.header.codec for batch in batches)
    parts: list[bytes] = []
    for index, (timestamp, body) in enumerate(zip(timestamps, bodies, strict=True)):
        deltas = _varint(timestamp - base_timestamp) + _varint(index)
        parts += _varint(1 + len(deltas) + len(body)), b"\0", deltas, body
    payload = compress(codec, b"".join(parts)) if codec else b"".join(parts)
    return OutgoingBatch(len(timestamps), source_end, codec, base_timestamp, max(timestamps), payload)


def pack_batches(batches: Iterable[ReadBatch], size_bytes_max: int) -> Iterator[OutgoingBatch]:
    """Pack records into batches of at most ``size_bytes_max``, preserving their order. A batch exceeds the limit only if it holds a single
    oversized record.
    """
    # Leave room for the header and for codec overhead on incompressible data.
    room = min(size_bytes_max, MERGED_BYTES_MAX) * 7 // 8 - 2 * HEADER_BYTES
    group: list[ReadBatch] = []
    filled = 0
    for batch in batches:
        size = len(batch.data)
        is_large = batch.header.record_count >= LARGE_RECORDS or size >= LARGE_BYTES
        is_kept = batch.is_whole and size <= size_bytes_max and (is_large or batch.records.size_bytes_max > room)
        for piece in [batch] if is_kept else _pieces(batch, room):
            size = MERGED_BYTES_MAX if is_kept else piece.records.size_bytes_max
            if group and filled + size > room:
                yield merge_batches(group)
                group, filled = [], 0
            group.append(piece)
            filled += size
    if group:
        yield merge_batches(group)


def _pieces(batch: ReadBatch, room: int) -> Iterator[ReadBatch]:
    records = batch.records
    count = len(records.bodies)
    if count == 1 or records.size_bytes_max <= room:
        yield batch
    else:
        for half in (records.part(0, count // 2), records.part(count // 2, count)):
            yield from _pieces(ReadBatch(batch.header, batch.data, range(half.offsets[0], half.offsets[-1] + 1), _records=half), room)
