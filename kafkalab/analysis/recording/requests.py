"""Selects which captured requests to write to a recording, and validates them when they are read back."""

import uuid
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Final, NamedTuple

import msgspec

from kafkalab.analysis.recording.blocks import Block, BlockKind, make_block
from kafkalab.analysis.recording.frames import MALFORMED, TIME_MAX_MS
from kafkalab.analysis.recording.recording import BLOCK_BYTES
from kafkalab.analysis.requests.row import zookeeper_names
from kafkalab.engine.capture.frames import Gap
from kafkalab.engine.capture.packing import CLOSED, OPENED, CapturedConnection, Rare, unpack
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey
from kafkalab.engine.telemetry.ring import ConnectionMatch, Cursor, RingUpdate, RowChunk, size_of
from kafkalab.engine.telemetry.rules import AppliedRule

REQUESTS_BYTES: Final = 64_000_000
"""The maximum total size of the requests in a recording file, whether it is saved all at once or written incrementally.

Captured requests have a separate limit, so that events are never evicted to make room for requests.
"""
FRAME_BYTES_MAX: Final = 256 << 20
"""The maximum size of a recorded request or response. This includes any bytes that were not captured, because the message is padded to its
original size when it is read.
"""
_CONNECTION_FIELDS: Final = CapturedConnection._fields.index("known_by")
"""Version 1.1 skips the requests of a connection that has more fields. Only the analysis of a running cluster reads the others."""

Entry = tuple[int, int, RowChunk]
"""A (sequence number, queue, chunk) tuple for a chunk of captured requests. ``queue`` identifies the chunk's queue in the capture
buffer.
"""


class StoredRequests(NamedTuple):
    """The captured requests stored in one block of a recording file."""

    chunks: Sequence[RowChunk]
    topic_names: Mapping[uuid.UUID, str]
    left_out: int  # The number of captured requests that were omitted. Negative if this block adds requests that were omitted earlier
    matches: Sequence[ConnectionMatch] = ()


def fair_share(entries: Sequence[Entry], budget_bytes: float) -> tuple[list[Entry], list[Entry]]:
    """Select the chunks of captured requests that fit a byte budget. Return (selected, omitted).

    The capture buffer has one queue per client and request kind. The budget is allocated to the smallest queues first. As a result, a busy
    client loses its own oldest requests instead of crowding out other clients.
    """
    sizes: Counter[int] = Counter()
    for _, queue, chunk in entries:
        sizes[queue] += size_of([chunk])
    shares: dict[int, float] = {}
    for queue, size_bytes in reversed(sizes.most_common()):
        shares[queue] = min(size_bytes, budget_bytes / (len(sizes) - len(shares)))
        budget_bytes -= shares[queue]
    taken: list[Entry] = []
    left: list[Entry] = []
    for entry in reversed(entries):
        # Include a chunk if any of its queue's byte budget remains, even if the chunk exceeds the remainder. Otherwise, large chunks would
        # never be written.
        (taken if shares[entry[1]] > 0 else left).append(entry)
        shares[entry[1]] -= size_of(entry[2:])
    return taken[::-1], left[::-1]


def rows_in(entries: Iterable[Entry]) -> int:
    """Return the total number of captured requests and connection events in the given chunks."""
    return sum(chunk.row_count for _, _, chunk in entries)


def storable_chunk(chunk: RowChunk) -> RowChunk:
    """Leave out the fields of a chunk's connection that recordings do not store. Its rows are not decoded."""
    connection, rows = msgspec.msgpack.decode(chunk.packed, type=tuple[list[msgspec.Raw], msgspec.Raw])
    return chunk._replace(packed=msgspec.msgpack.encode((connection[:_CONNECTION_FIELDS], rows)))


def request_blocks(requests: StoredRequests) -> Iterator[Block]:
    """Encode captured requests as blocks for a recording file. Yields nothing if there is nothing to store."""
    chunks, topic_names, left_out, matches = requests
    some: list[RowChunk] = []
    size_bytes = 0
    for chunk in chunks:
        some.append(chunk)
        size_bytes += len(chunk.packed)
        if size_bytes >= BLOCK_BYTES:
            yield _block(StoredRequests(some, {}, 0))
            some, size_bytes = [], 0
    if some or topic_names or left_out:
        yield _block(StoredRequests(some, topic_names, left_out))
    if matches:
        yield _block(StoredRequests((), {}, 0, matches))


def _block(requests: StoredRequests) -> Block:
    # Version 1.1 skips a block that has the field for matches, so the blocks with requests omit it.
    return make_block(BlockKind.REQUESTS, msgspec.msgpack.encode(requests if requests.matches else requests[:-1]))


def stored_in(block: Block) -> StoredRequests:
    """Decode a request block, or return an empty result if it is malformed. The rows inside the chunks are not validated."""
    try:
        return msgspec.msgpack.decode(block.unpack(), type=StoredRequests)
    except MALFORMED:
        return StoredRequests((), {}, 0)


def read_requests(blocks: Iterable[Block]) -> RingUpdate:
    """Read a recording's requests and return them in the same format as an update from the capture buffer. Invalid chunks are skipped."""
    chunks: list[RowChunk] = []
    topic_names: dict[uuid.UUID, str] = {}
    matches: list[ConnectionMatch] = []
    left_out = 0
    for stored in map(stored_in, blocks):
        chunks += filter(_is_valid_chunk, stored.chunks)
        topic_names.update(stored.topic_names)
        matches += stored.matches
        left_out += stored.left_out
    return RingUpdate(
        cursor=Cursor(uuid.uuid4().int, len(chunks)),
        finished=[(sequence, chunk.kind, chunk) for sequence, chunk in enumerate(chunks, 1)],
        unfinished=(),
        floors={},
        topic_names=topic_names,
        since_ms=0.0,
        dropped=max(0, left_out),
        size_bytes=size_of(chunks),
        capacity_bytes=max(REQUESTS_BYTES, size_of(chunks)),
        has_nodes=False,
        matches=matches,
    )


def _is_valid_chunk(chunk: RowChunk) -> bool:
    try:
        connection, rows = unpack(chunk)
        for _, _, api_key, version, arrived_ms, began_ms, handled_ms, ended_ms, _, response, _, _, plain in rows:
            rare = Rare(*plain)
            if rare.rule:
                msgspec.convert(rare.rule, AppliedRule)
            times = (arrived_ms, began_ms, handled_ms, ended_ms, chunk.ended_ms, rare.throttled_ms, arrived_ms + connection.wall_offset_ms)
            if not (
                _is_known(api_key, version, is_answered=bool(response), is_zookeeper=connection.is_zookeeper)
                and all(0 <= time_ms <= TIME_MAX_MS for time_ms in times)
                and _are_valid_gaps(rare.request_gaps)
                and _are_valid_gaps(rare.response_gaps)
            ):
                return False
    except MALFORMED:
        return False
    return True


def _is_known(api_key: int, version: int, *, is_answered: bool, is_zookeeper: bool) -> bool:
    if is_zookeeper and api_key >= 0:
        return api_key in zookeeper_names()[0]
    if (spec := API_SPECS.get(api_key)) is None:
        return api_key in (OPENED, CLOSED) and not is_answered
    # The broker does not respond to a request whose version is too new, unless it is an ApiVersions request.
    return spec.oldest_version <= version and (version <= spec.max_version or api_key == ApiKey.API_VERSIONS or not is_answered)


def _are_valid_gaps(gaps: Sequence[Gap]) -> bool:
    end = 0
    for position, length, _ in gaps:
        if position < end or length < 0:
            return False
        end = position + length
    return end <= FRAME_BYTES_MAX
