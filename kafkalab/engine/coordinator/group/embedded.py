"""Decodes the parts of consumer subscriptions and assignments that the coordinator needs.

The classic group protocol treats subscriptions and assignments as opaque bytes. For a classic group, the coordinator decodes them for two
purposes: to keep the offsets of subscribed topics from expiring, and to display the assignment.

Both purposes require only the version 0 fields, and later versions only append fields. Subscriptions and assignments both start with an
int16 version. A subscription continues with an array of topics. An assignment continues with an array of (topic, array of partitions). The
newer fields are decoded only for consumer group members that use the classic protocol.
"""

import struct
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Final

CONSUMER_PROTOCOL_TYPE: Final = "consumer"
CONNECT_PROTOCOL_TYPE: Final = "connect"
URL_LENGTH_MAX: Final = 300
OWNED_PARTITIONS_FROM: Final = 1
RACK_FROM: Final = 3
"""The first versions of the subscription format that include the owned partitions and the rack id, respectively."""

_I16 = struct.Struct(">h")
_I32 = struct.Struct(">i")


class _Malformed(Exception):
    """Raised when the bytes are not in the consumer protocol format."""


def _read_string(data: bytes, pos: int) -> tuple[str, int]:
    (length,) = _I16.unpack_from(data, pos)
    pos += 2
    if not 0 <= length <= len(data) - pos:
        raise _Malformed
    return data[pos : pos + length].decode(), pos + length


def _count(data: bytes, pos: int, element_size_min: int) -> tuple[int, int]:
    (count,) = _I32.unpack_from(data, pos)
    pos += 4
    if not 0 <= count * element_size_min <= len(data) - pos:
        raise _Malformed
    return count, pos


def subscribed_topics(data: bytes) -> frozenset[str] | None:
    """Return the topics in a consumer's subscription, or None if the subscription cannot be decoded."""
    topics = set()
    try:
        count, pos = _count(data, 2, 2)
        for _ in range(count):
            topic, pos = _read_string(data, pos)
            topics.add(topic)
    except _Malformed, struct.error, UnicodeDecodeError:
        return None
    return frozenset(topics)


def worker_url(data: bytes) -> str:
    """Extract a Connect worker's REST URL from its member metadata, where the URL follows the version field. Return an empty string if the
    metadata is in a different format.
    """
    try:
        url, _ = _read_string(data, 2)
    except _Malformed, struct.error, UnicodeDecodeError:
        return ""
    return url if len(url) <= URL_LENGTH_MAX else ""


def assigned_partitions(data: bytes) -> tuple[tuple[str, int], ...]:
    """Return the (topic, partition) pairs in a consumer's assignment, or an empty tuple if the assignment cannot be decoded."""
    pairs = []
    try:
        count, pos = _count(data, 2, 6)
        for _ in range(count):
            topic, pos = _read_string(data, pos)
            partitions, pos = _count(data, pos, 4)
            pairs += [(topic, partition) for partition in struct.unpack_from(f">{partitions}i", data, pos)]
            pos += 4 * partitions
    except _Malformed, struct.error, UnicodeDecodeError:
        return ()
    return tuple(sorted(pairs))


@dataclass(frozen=True, slots=True, kw_only=True)
class Subscription:
    """A decoded consumer subscription, with the fields needed for server-side assignment."""

    version: int
    topics: frozenset[str]
    owned: Mapping[str, Sequence[int]]
    """The partitions that the consumer still owns, keyed by topic."""
    rack_id: str | None


def decode_subscription(data: bytes) -> Subscription | None:
    """Decode a subscription. Return None if the bytes are not in the consumer protocol format."""
    try:
        (version,) = _I16.unpack_from(data)
        count, pos = _count(data, 2, 2)
        topics = set()
        for _ in range(count):
            topic, pos = _read_string(data, pos)
            topics.add(topic)
        pos = _skip_user_data(data, pos)
        owned: dict[str, Sequence[int]] = {}
        if version >= OWNED_PARTITIONS_FROM:
            owned, pos = _partitions_by_topic(data, pos)
        rack_id = None
        if version >= RACK_FROM:
            # Skip the generation id field.
            pos += 4
            if _I16.unpack_from(data, pos) != (-1,):
                rack_id, pos = _read_string(data, pos)
    except _Malformed, struct.error, UnicodeDecodeError:
        return None
    return Subscription(version=version, topics=frozenset(topics), owned=owned, rack_id=rack_id)


@dataclass(frozen=True, slots=True, kw_only=True)
class Assignment:
    partitions: Mapping[str, Sequence[int]]
    """The assigned partitions, keyed by topic."""
    has_user_data: bool
    """Whether the assignor added user data, as librdkafka's cooperative-sticky does."""


def decode_assignment(data: bytes) -> Assignment | None:
    """Decode an assignment. Return None if the bytes are not in the consumer protocol format."""
    try:
        partitions, pos = _partitions_by_topic(data, 2)
        (user_data,) = _I32.unpack_from(data, pos)
    except _Malformed, struct.error, UnicodeDecodeError:
        return None
    return Assignment(partitions=partitions, has_user_data=user_data > 0)


def encode_assignment(version: int, partitions: Mapping[str, Collection[int]]) -> bytes:
    """Encode an assignment using the same version as the consumer's subscription."""
    parts = [_I16.pack(version), _I32.pack(len(partitions))]
    for topic, numbers in sorted(partitions.items()):
        name = topic.encode()
        parts += (_I16.pack(len(name)), name, struct.pack(f">i{len(numbers)}i", len(numbers), *sorted(numbers)))
    parts.append(_I32.pack(-1))
    return b"".join(parts)


def user_data_of(data: bytes, *, is_assignment: bool) -> bytes:
    """Return the assignor's user data from a subscription or assignment, or empty bytes if it cannot be decoded."""
    try:
        if is_assignment:
            pos = _partitions_by_topic(data, 2)[1]
        else:
            count, pos = _count(data, 2, 2)
            for _ in range(count):
                pos = _read_string(data, pos)[1]
        return data[pos + 4 : _skip_user_data(data, pos)]
    except _Malformed, struct.error, UnicodeDecodeError:
        return b""


def _skip_user_data(data: bytes, pos: int) -> int:
    (length,) = _I32.unpack_from(data, pos)
    if length > len(data) - pos - 4:
        raise _Malformed
    return pos + 4 + max(length, 0)


def _partitions_by_topic(data: bytes, pos: int) -> tuple[dict[str, Sequence[int]], int]:
    partitions: dict[str, Sequence[int]] = {}
    count, pos = _count(data, pos, 6)
    for _ in range(count):
        topic, pos = _read_string(data, pos)
        size, pos = _count(data, pos, 4)
        partitions[topic] = struct.unpack_from(f">{size}i", data, pos)
        pos += 4 * size
    return partitions, pos
