"""Rebuilds a batch after compaction has removed some of its records, in the same way as Kafka.

Offsets, sequence numbers, the leader epoch and the last offset are preserved, so followers and producers are unaffected. Timestamps are
also preserved, but re-encoded against a new base timestamp.
"""

from collections.abc import Sequence
from functools import lru_cache
from typing import Final

from kafkalab.engine.record.batch import (
    CODEC_MASK,
    CONTROL_BIT,
    DELETE_HORIZON_BIT,
    LOG_APPEND_TIME_BIT,
    NO_TIMESTAMP,
    TRANSACTIONAL_BIT,
    BatchHeader,
    encode_varint,
    rebuild,
    records_payload,
    validate,
)
from kafkalab.engine.record.compression import Codec, compress
from kafkalab.engine.record.keys import add_starts, timestamp_delta

_KEPT_BITS: Final = CODEC_MASK | LOG_APPEND_TIME_BIT | TRANSACTIONAL_BIT | CONTROL_BIT


class KeptRecords:
    """The records in a batch that survive compaction."""

    __slots__ = ("chosen", "has_tombstones", "starts")

    def __init__(self) -> None:
        self.starts: Sequence[int] = ()
        """The start position of each record, followed by the end position of the last record."""
        self.chosen: list[int] = []
        """The indexes of the retained records."""
        self.has_tombstones = False


def empty_batch(header: BatchHeader) -> bytes:
    """Build an empty batch that preserves the original offsets, producer and sequence numbers."""
    return rebuild(
        header._replace(base_timestamp=NO_TIMESTAMP, record_count=0),
        b"",
        attributes=header.attributes & _KEPT_BITS & ~CODEC_MASK,
        max_timestamp=header.max_timestamp,
    )


def with_horizon(chunk: bytes, at: int, header: BatchHeader, horizon: int) -> bytes:
    """Copy the batch at position ``at``, set the delete horizon on the copy, and return it. No records are removed.

    :raises ApiError: if the batch is corrupt.
    """
    validate(chunk, at, header)
    payload = bytes(records_payload(chunk, at, header))
    selection = KeptRecords()
    starts: list[int] = []
    starts.append(add_starts(starts, payload, 0, header.record_count))
    selection.starts = starts
    selection.chosen.extend(range(header.record_count))
    return rebuild_with(header, payload, selection, horizon)


def rebuild_with(header: BatchHeader, data: bytes, selection: KeptRecords, horizon: int | None) -> bytes:
    """Rebuild a batch with only the retained records.

    :param data: the bytes that the positions in ``selection`` refer to.
    :param horizon: the delete horizon, which is stored as the batch's base timestamp. Without a horizon, the base timestamp is the
        timestamp of the first retained record.
    """
    starts, chosen = selection.starts, selection.chosen
    base = header.base_timestamp
    deltas = [timestamp_delta(data, starts[number]) for number in chosen]
    if header.is_log_append_time:
        append_time = max_timestamp = header.max_timestamp
        new_base = append_time if horizon is None else horizon
        new_deltas = [append_time - new_base] * len(deltas)
    else:
        new_base = base + deltas[0][0] if horizon is None else horizon
        max_timestamp = base + max(deltas)[0]
        new_deltas = [base - new_base + delta for delta, _, _ in deltas]
    out = bytearray()
    end = -1
    raw = 0
    for number, (delta, delta_start, delta_end), new_delta in zip(chosen, deltas, new_deltas, strict=True):
        start = starts[number]
        if new_delta == delta:
            # Adjacent unchanged records are copied in a single operation.
            if start != end:
                out += data[raw:end] if end >= 0 else b""
                raw = start
            end = starts[number + 1]
            continue
        if end >= 0:
            out += data[raw:end]
            end = -1
        encoded = _encoded(new_delta)
        stop = starts[number + 1]
        if len(encoded) == delta_end - delta_start:
            out += data[start:delta_start]
        else:
            # Write the record's new length, then copy its attributes byte unchanged.
            out += encode_varint(1 + len(encoded) + stop - delta_end)
            out += data[delta_start - 1 : delta_start]
        out += encoded
        out += data[delta_end:stop]
    if end >= 0:
        out += data[raw:end]
    attributes = header.attributes & _KEPT_BITS | (DELETE_HORIZON_BIT if horizon is not None else 0)
    return rebuild(
        header._replace(base_timestamp=new_base, record_count=len(chosen)),
        bytes(out) if header.codec == Codec.NONE else compress(header.codec, bytes(out)),
        attributes=attributes,
        max_timestamp=max_timestamp,
    )


@lru_cache(maxsize=4096)
def _encoded(delta: int) -> bytes:
    return encode_varint(delta)
