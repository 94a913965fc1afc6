"""Serializes transactions with a checksum. The same encoding is used in the log, in snapshot files and in packets from the leader."""

import struct
from collections.abc import Iterable
from typing import Final, NamedTuple
from zlib import crc32

_ENVELOPE: Final = struct.Struct(">II")
"""The header of an encoded proposal: the size and CRC-32 of the data that follows."""
_HEAD: Final = struct.Struct(">qqi")
OVERHEAD_BYTES: Final = _ENVELOPE.size + _HEAD.size


class Proposal(NamedTuple):
    """A transaction to which a leader has assigned a zxid."""

    zxid: int
    time_ms: int
    server_id: int
    """The id of the server that submitted the transaction."""
    payload: bytes


def encode_proposals(proposals: Iterable[Proposal]) -> bytes:
    parts = []
    for zxid, time_ms, server_id, payload in proposals:
        body = _HEAD.pack(zxid, time_ms, server_id) + payload
        parts += [_ENVELOPE.pack(len(body), crc32(body)), body]
    return b"".join(parts)


def decode_proposals(data: bytes) -> tuple[list[Proposal], int]:
    """Decode proposals up to the first incomplete or corrupt entry. Return the proposals and the number of bytes consumed."""
    proposals = []
    position = 0
    while position + OVERHEAD_BYTES <= len(data):
        size, checksum = _ENVELOPE.unpack_from(data, position)
        start = position + _ENVELOPE.size
        body = data[start : start + size]
        if size < _HEAD.size or len(body) < size or crc32(body) != checksum:
            break
        zxid, time_ms, server_id = _HEAD.unpack_from(body)
        proposals.append(Proposal(zxid, time_ms, server_id, body[_HEAD.size :]))
        position = start + size
    return proposals, position


def is_unfinished(tail: bytes) -> bool:
    """Whether the bytes after the last intact proposal are just a partially written proposal."""
    if len(tail) < OVERHEAD_BYTES or not any(tail):
        return True
    size, _ = _ENVELOPE.unpack_from(tail)
    zxid, _, _ = _HEAD.unpack_from(tail, _ENVELOPE.size)
    # A corrupt size field can look like a partial write. To tell them apart, search the remaining data for the next proposal's zxid. If the
    # write was merely cut short, that zxid will not be there.
    return size > len(tail) - _ENVELOPE.size and (zxid + 1).to_bytes(9, "big", signed=True)[1:] not in tail
