"""Replays a partition's log into a new shard."""

import logging
from collections.abc import Callable, Iterator
from functools import partial
from typing import Final, Protocol

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.common.time import Clock
from kafkalab.engine.coordinator.held import HeldRecords
from kafkalab.engine.coordinator.result import CoordinatorRecord
from kafkalab.engine.coordinator.writes import Replay
from kafkalab.engine.protocol.compiler import Reader, compile_reader, read_with
from kafkalab.engine.protocol.primitives import DecodeError
from kafkalab.engine.protocol.record_parts import (
    RecordKey,
    RecordTypes,
    RecordValue,
    UnknownRecordType,
    decode_key,
    key_layout,
    leading_int16,
    value_layout,
)
from kafkalab.engine.record import control
from kafkalab.engine.record.batch import HEADER_BYTES, MAGIC, BatchHeader, iter_headers, malformed, read_varint, records_payload
from kafkalab.engine.record.compression import Codec

log = logging.getLogger(__name__)

SLICE_BYTES_MAX: Final = 262_144
SLICE_MS_MAX: Final = 5.0
"""The size and time limits for one loading step. Loading yields to the event loop when either limit is reached."""
HEAD_BYTES: Final = 2
"""The size of the prefix at the start of each key and value. A key's prefix holds the record type, and a value's prefix holds the
version.
"""

Decode = Callable[[bytes | None, bytes | None], CoordinatorRecord]
"""A function that decodes a record's key and value.

:raises DecodeError: if the bytes are not a valid record.
"""


def decoder_of(types: RecordTypes) -> Decode:
    """Return a decoder for a topic with the given record types."""
    # Cache the key and value decoders, using the raw record type and version bytes as the cache key. Otherwise, finding the decoders for an
    # offset commit record would take longer than decoding it.
    readers: dict[tuple[bytes, bytes], tuple[Reader, Reader]] = {}

    def decode(key: bytes | None, value: bytes | None) -> CoordinatorRecord:
        if key is None or value is None:
            return decode_key(types, key), None
        heads = key[:HEAD_BYTES], value[:HEAD_BYTES]
        known = readers.get(heads)
        if known is None:
            record_type = leading_int16(key)
            if record_type not in types:
                raise UnknownRecordType(record_type)
            key_kind, value_kind = types[record_type]
            known = readers[heads] = compile_reader(key_layout(key_kind)), compile_reader(value_layout(value_kind, leading_int16(value)))
        return read_with(known[0], key, HEAD_BYTES)[0], read_with(known[1], value, HEAD_BYTES)[0]

    return decode


class ReadableLog(Protocol):
    """The read interface of the replica manager."""

    def read_committed_log(self, tp: TopicPartition) -> Iterator[bytes]:
        """Yield the partition's log in chunks of complete batches, starting at the log start offset. An empty chunk means that the rest of
        the log is not committed yet.

        :raises ApiError: if this broker is not the leader or loses leadership.
        """

    def when_committed(self, tp: TopicPartition, on_done: Callable[[Errors | None], None]) -> None:
        """Call ``on_done`` once all records currently in the partition's log are committed. If this broker loses leadership first,
        ``on_done`` receives an error.
        """

    def is_below_min_isr(self, tp: TopicPartition) -> bool:
        """Whether the partition has too few in-sync replicas to commit anything."""


class LogReplay:
    """Replays a log's committed records incrementally.

    Transactional records are replayed when their COMMIT marker is reached, and discarded on an ABORT marker.

    :param held: buffers the records from transactions that are still open at the end of the log.
    """

    def __init__(
        self, tp: TopicPartition, log: ReadableLog, clock: Clock, decode: Decode, replay: Replay, held: HeldRecords | None = None
    ) -> None:
        self._topic_partition = tp
        self._clock = clock
        self._decode = decode
        self._replay = replay
        self._batches = self._read_batches(log)
        self._held = HeldRecords() if held is None else held
        self.is_complete = False
        """Whether the end of the log was reached."""

    def next_slice(self) -> bool:
        """Replay the next part of the log. Return False on reaching the end of the log or the high watermark.

        :raises ApiError: if this broker is no longer the leader, or the log is corrupt.
        :raises DecodeError: if a record of a known type is invalid.
        """
        end_ms = self._clock.now_ms() + SLICE_MS_MAX
        size = 0
        for batch in self._batches:
            if batch is None:
                return False
            chunk, pos, header = batch
            self._replay_batch(chunk, pos, header)
            size += header.size_bytes
            if size >= SLICE_BYTES_MAX or self._clock.now_ms() >= end_ms:
                return True
        self.is_complete = True
        return False

    def _read_batches(self, log: ReadableLog) -> Iterator[tuple[bytes, int, BatchHeader] | None]:
        for chunk in log.read_committed_log(self._topic_partition):
            if not chunk:
                yield None
            for pos, header in iter_headers(chunk):
                yield chunk, pos, header

    def _replay_batch(self, chunk: bytes, pos: int, header: BatchHeader) -> None:
        entries = entries_of(chunk, pos, header)
        if header.is_control:
            is_commit = any(control.decode_key(key) is control.ControlType.COMMIT for _, key, _ in entries)
            for key, value in self._held.end(header.producer_id, is_commit=is_commit):
                self._replay(key, value)
            return
        decode, replay = self._decode, self._replay
        if header.is_transactional:
            replay = partial(self._held.hold, header.producer_id)
        elif self._held.by_key:
            replay = self._replay_after_held
        for offset_delta, key_bytes, value_bytes in entries:
            try:
                replay(*decode(key_bytes, value_bytes))
            except UnknownRecordType as error:
                # Skip unknown record types. A newer broker version may have written this record before the cluster was downgraded.
                offset = header.base_offset + offset_delta
                log.warning("%s: skipping the record at offset %d: %s", self._topic_partition, offset, error)
            except DecodeError as error:
                raise DecodeError(f"the record at offset {header.base_offset + offset_delta} is invalid: {error}") from error

    def _replay_after_held(self, key: RecordKey, value: RecordValue | None) -> None:
        self._replay(key, value)
        self._held.outdate(key, value)


def entries_of(buf: bytes, pos: int, header: BatchHeader) -> list[tuple[int, bytes | None, bytes | None]]:
    """Return the offset delta, key and value of each record in the batch at ``pos``.

    This function is optimized because a coordinator must read its whole log before it accepts requests. Single-byte varints, the common
    case, are decoded inline, and timestamps and headers are skipped.

    :raises ApiError: INVALID_RECORD if the records do not match the batch header.
    """
    if header.magic != MAGIC:
        raise malformed(f"offset {header.base_offset} has message format {header.magic}, and KafkaLab reads only format {MAGIC}")
    if header.codec == Codec.NONE:
        data, at, stop = buf, pos + HEADER_BYTES, pos + header.size_bytes
    else:
        data = bytes(records_payload(buf, pos, header))
        at, stop = 0, len(data)
    entries = []
    try:
        for _ in range(header.record_count):
            length, at = read_varint(data, at)
            end = at + length
            # Skip the attributes and the timestamp delta.
            at += 1
            while data[at] >= 0x80:
                at += 1
            offset_delta = data[at + 1]
            at += 2
            if offset_delta < 0x80:
                offset_delta >>= 1
            else:
                offset_delta, at = read_varint(data, at - 1)
            parts: list[bytes | None] = []
            for _ in (0, 1):
                size = data[at]
                at += 1
                if size < 0x80:
                    size = size >> 1 if not size & 1 else -1
                else:
                    size, at = read_varint(data, at - 1)
                if size < 0:
                    parts.append(None)
                else:
                    parts.append(data[at : at + size])
                    at += size
            if not at < end <= stop:
                raise malformed("a record is longer than its batch")
            entries.append((offset_delta, parts[0], parts[1]))
            at = end
    except IndexError:
        raise malformed("the records are truncated") from None
    if at != stop:
        raise malformed("unexpected bytes after the last record")
    return entries
