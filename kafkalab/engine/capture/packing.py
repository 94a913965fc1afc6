"""The transport and storage format for captured requests. Each request is a row (a plain tuple), and rows are encoded in chunks with
MessagePack.

Tuples are the cheapest objects that a node can create per request. Encoded rows have a known size, add no garbage collection overhead, and
can be sent through a pipe with a single copy. Recordings use the same encoding, so new fields must be added at the end of
:class:`CapturedConnection` or :class:`Rare` and must have a default.
"""

import zlib
from collections.abc import Iterator, Sequence
from functools import cache
from types import GenericAlias
from typing import TYPE_CHECKING, Any, Final, NamedTuple, get_args

from kafkalab.engine.capture.frames import Gap
from kafkalab.engine.telemetry.identity import KnownBy, Trait
from kafkalab.engine.telemetry.ring import ClosingCause, Delivery, RowChunk

if TYPE_CHECKING:
    from msgspec.msgpack import Decoder, Encoder

OPENED: Final = -1
CLOSED: Final = -2
"""Pseudo API keys that mark connection open and close events in the capture."""
ZOOKEEPER_KEY: Final = 1_000
"""ZooKeeper requests have no Kafka API key, so they are given a synthetic one: this value plus the opcode."""
ZOOKEEPER_EVENT: Final = ZOOKEEPER_KEY
"""The pseudo API key for watch notifications, which the server sends without a request. ZooKeeper uses opcode 0 for them."""
ZOOKEEPER_PREFIX: Final = "zk."
CHUNK_ROWS_MAX: Final = 128


class CapturedConnection(NamedTuple):
    """A snapshot of the connection that a request arrived on, taken shortly after the request was captured."""

    node_id: int
    id: int
    client_id: str
    address: str
    local_address: str
    listener: str
    security: str
    principal: str
    software_name: str
    software_version: str
    peer_node_id: int  # -1 if the peer is a client
    opened_ms: float  # on the running clock
    wall_offset_ms: float  # this machine's wall clock minus the running clock
    is_zookeeper: bool = False  # whether the connection uses the ZooKeeper protocol instead of the Kafka protocol
    application: str = ""  # empty in older recordings; Row.application is never empty
    instance: str = ""
    framework: str = ""  # set only if the process itself shows it; Libraries also uses other evidence
    known_by: KnownBy | None = None  # this and later fields are not stored in recordings
    traits: tuple[Trait, ...] = ()
    aliases: tuple[str, ...] = ()
    is_built_in: bool = False
    refused_version: tuple[int, int] | None = None  # the API key and version of a request that has no row, because it cannot be decoded


class Rare(NamedTuple):
    """The rarely used fields of a captured request. They are stored separately, because most Produce requests do not need them."""

    groups: tuple[str, ...] = ()
    transactional_id: str = ""
    request_gaps: tuple[Gap, ...] = ()
    response_gaps: tuple[Gap, ...] = ()
    session: tuple[tuple[str, int, int], ...] = ()  # topic, partition and fetch offset
    session_size: int = 0
    throttled_ms: float = 0.0
    rule: tuple[Any, ...] = ()
    detail: str = ""
    # (topic, partition, offset) for each duplicate batch. The offset is where the batch was first written, or -1 if the broker discarded
    # the duplicate.
    duplicates: tuple[tuple[str, int, int], ...] = ()
    paths: tuple[str, ...] = ()  # znode paths


PackedRow = tuple[int, int, int, int, float, float, float, float, bytes, bytes, int, tuple[str, ...], tuple[Any, ...]]
"""A captured request in tuple form. The fields are:

- the number of bytes sent on the connection, up to and including this request
- the row's sequence number within the connection
- the API key and version
- monotonic timestamps for when the request arrived, when handling started, when the handler returned and when the request completed
- the request bytes, without the size prefix
- the response bytes
- the first error code in the response
- the topic names
- :class:`Rare` as a plain tuple, whose trailing fields may be omitted
"""


def pack(
    connection: CapturedConnection, kind: int, delivery: Delivery, cause: ClosingCause, rows: Sequence[PackedRow]
) -> Iterator[RowChunk]:
    """Encode captured requests as MessagePack chunks."""
    client = zlib.crc32((connection.application + connection.client_id).encode())
    for at in range(0, len(rows), CHUNK_ROWS_MAX):
        some = rows[at : at + CHUNK_ROWS_MAX]
        yield RowChunk(client, kind, len(some), delivery, cause, _encoder().encode((connection, some)))


def unpack(chunk: RowChunk) -> tuple[CapturedConnection, Sequence[PackedRow]]:
    """The inverse of :func:`pack`.

    :raises msgspec.DecodeError: if a chunk loaded from a file does not match the expected types.
    """
    return _decoder().decode(chunk.packed)


@cache
def _encoder() -> Encoder:
    # Imported lazily, so that node startup does not load msgspec.
    from msgspec.msgpack import Encoder

    return Encoder()


@cache
def _decoder() -> Decoder[tuple[CapturedConnection, list[PackedRow]]]:
    from msgspec.msgpack import Decoder

    row = GenericAlias(tuple, (*get_args(PackedRow)[:-1], Rare))
    return Decoder(GenericAlias(tuple, (CapturedConnection, GenericAlias(list, row))))
