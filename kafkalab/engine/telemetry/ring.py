"""A bounded ring buffer that stores the captured requests of all nodes. Readers track their position with a cursor.

Each request is stored with its response as one encoded *row*. There is a separate queue for each combination of client and request kind.
When the buffer is full, the oldest rows in the largest queue are evicted. This keeps a burst of requests from displacing the rows of other
clients or request kinds.

Requests that are still in progress are stored separately, because nodes report them again whenever they change.
"""

import threading
import uuid
from collections import deque
from collections.abc import Iterable, Mapping, Sequence
from enum import StrEnum
from itertools import islice, takewhile
from typing import Final, NamedTuple

from kafkalab.engine.telemetry.running_clock import running_ms

CAPTURE_MB: Final = 32
CHUNK_OVERHEAD_BYTES: Final = 400
"""The memory that a :class:`RowChunk` uses in addition to its encoded requests. This covers the tuple itself, its numeric fields and its
entries in the ring buffer's index.
"""
CLIENT_SLOTS: Final = 32
"""The number of client ids that can have their own queues in the capture buffer. Additional client ids share the existing queues.

Without this limit, an application that keeps generating new client ids would fill the buffer with small queues.
"""
CLIENT_IDS_KEPT_MAX: Final = 1_024
TOPIC_NAMES_KEPT_MAX: Final = 10_000
"""The names that were reported longest ago are dropped first. Nodes report the existing topics again before that happens."""
MATCHES_KEPT_MAX: Final = 4_096
IDLE_WEIGHT: Final = 8
"""The eviction weight for empty fetches and routine heartbeats. It makes the capture buffer drop them sooner than other requests.

When the capture buffer is full, entries are evicted from the largest queue. Queues of empty fetches or routine heartbeats count as this
many times their actual size, so they are trimmed sooner.
"""
FREED_SHARE: Final = 256
"""Each eviction frees up to ``1 / FREED_SHARE`` of the capture buffer. Evicting in bulk avoids searching for the largest queue on every
insert.
"""

IDLE_KIND: Final = -1
"""The category (``kind``) for captured fetches that return no records, and for heartbeats that report no change.

For all other capture entries, the kind is an API key, ``TROUBLE_KIND`` or ``CONNECTION_KIND``.
"""
TROUBLE_KIND: Final = -2
CONNECTION_KIND: Final = -3


class Delivery(StrEnum):
    """The delivery status of a captured request and its response."""

    QUEUED = "queued"
    """The request is queued behind an earlier request on its connection."""
    WAITING = "waiting"
    SENDING = "sending"
    """The response has not left the node yet, either because the network link is blocked or slow, or because the client is not reading."""
    DELIVERED = "delivered"
    """The whole response was written to an open connection. A broker cannot tell whether the client read the response."""
    LOST = "lost"
    UNANSWERED = "unanswered"
    NOT_EXPECTED = "not_expected"
    """No response is expected, because the captured entry is either a Produce request with acks=0 or a connection event."""


class ClosingCause(StrEnum):
    """The reason a connection was closed. It also explains why responses on that connection were lost or never generated."""

    NONE = ""
    CLIENT = "client"
    RULE = "rule"
    IDLE = "idle"
    REFUSED = "refused"
    """The node closed the connection because of invalid data, an authentication failure or an exceeded limit."""
    BROKER = "broker"
    KILLED = "killed"
    STOPPED = "stopped"
    CRASHED = "crashed"


class CaptureSettings(NamedTuple):
    """The settings that control which requests are captured."""

    of_clients: bool = False
    of_nodes: bool = False


class RowChunk(NamedTuple):
    """A group of requests captured on one connection. All of them have the same kind and the same delivery outcome.

    :mod:`kafkalab.engine.capture.packing` encodes and decodes ``packed``.
    """

    client: int  # a hash of the application and the client id
    kind: int
    row_count: int
    delivery: Delivery
    cause: ClosingCause
    packed: bytes
    ended_ms: float = 0.0  # the monotonic time at which the node exited; set only if these requests were still in progress


class CapturedBatch(NamedTuple):
    """The requests that a node has captured since it sent its previous batch."""

    node_id: int
    finished: Sequence[RowChunk]
    # The requests still in progress on each connection; each list replaces the one previously reported for that connection.
    unfinished: Mapping[int, Sequence[RowChunk]]
    topic_names: Mapping[uuid.UUID, str]
    dropped: int = 0


class FetchMatch(NamedTuple):
    """What the offsets that a connection fetches from one partition of ``topic`` reveal about its consumer group."""

    topic: str
    groups: tuple[str, ...] = ()
    """The group whose offsets match. If there are several, the connection belongs to one of them."""
    taken: tuple[str, ...] = ()
    """The groups that the connection does not belong to, because its client reads the partition for them on other connections."""


class ConnectionMatch(NamedTuple):
    """What the ledger has found out about the group of a connection's Fetch requests."""

    node_id: int
    opened_ms: float
    connection_id: int
    match: FetchMatch


class Cursor(NamedTuple):
    """A reader's position in the ring buffer."""

    ring_id: int = 0
    sequence: int = 0


class RingUpdate(NamedTuple):
    """The changes to the ring buffer since a given cursor.

    The update contains the buffer's entire contents if the cursor belongs to a different buffer, or predates the last time the buffer was
    cleared.
    """

    cursor: Cursor
    finished: Sequence[tuple[int, int, RowChunk]]  # (sequence number, queue id, chunk) tuples for completed requests
    unfinished: Sequence[RowChunk]
    floors: Mapping[int, int]  # for each queue, the sequence number of the last chunk that was evicted from it
    topic_names: Mapping[uuid.UUID, str]
    since_ms: float  # requests that started before this monotonic time have been cleared
    dropped: int
    size_bytes: int
    capacity_bytes: int
    has_nodes: bool
    matches: Sequence[ConnectionMatch] = ()
    read_ms: float = 0.0  # the cluster's running clock when ``unfinished`` was read; 0 if that is empty

    def waiting(self) -> list[RowChunk]:
        """Return the requests that are still awaiting a response, with their wait times so far."""
        return [chunk._replace(ended_ms=self.read_ms) for chunk in self.unfinished]


def size_of(chunks: Iterable[RowChunk]) -> int:
    """Return the memory used by the given chunks, in bytes."""
    return sum(len(chunk.packed) + CHUNK_OVERHEAD_BYTES for chunk in chunks)


def add_topic_name[Name](names: dict[uuid.UUID, Name], topic_id: uuid.UUID, name: Name) -> None:
    """Make a topic the newest entry in a table of names, and drop the oldest entry if the table is full."""
    names.pop(topic_id, None)
    names[topic_id] = name
    if len(names) > TOPIC_NAMES_KEPT_MAX:
        del names[next(iter(names))]


class RequestRing:
    """A thread-safe ring buffer of captured requests. It is disabled until configured."""

    def __init__(self) -> None:
        self.settings = CaptureSettings()
        self._lock = threading.Lock()
        self.capacity_bytes = 0
        self._sequence = 0
        self._unfinished: dict[tuple[int, int], Sequence[RowChunk]] = {}
        self._topic_names: dict[uuid.UUID, tuple[int, str]] = {}
        self._matches: dict[ConnectionMatch, int] = {}  # the sequence number of each
        self._begin(since_ms=0.0)

    def _begin(self, since_ms: float) -> None:
        # Keep the id below 2**53. It is included in cursors, and JavaScript cannot represent larger integers exactly.
        self._id = uuid.uuid4().int % 2**53
        self._since_ms = since_ms
        self._chunks: dict[int, tuple[int, int, RowChunk]] = {}
        self._queues: dict[int, deque[int]] = {}
        self._weights: dict[int, int] = {}
        self._floors: dict[int, int] = {}
        self._slots: dict[int, int] = {}
        self._size_bytes = sum(map(size_of, self._unfinished.values()))
        self._dropped = 0

    def configure(self, capacity_bytes: int, *, of_nodes: bool) -> None:
        """Set the capacity; 0 disables capturing. The caller must pass :attr:`settings` to the nodes."""
        with self._lock:
            self.settings = CaptureSettings(capacity_bytes > 0, capacity_bytes > 0 and of_nodes)
            self.capacity_bytes = capacity_bytes
            self._make_room()

    def clear(self) -> None:
        """Discard all captured requests that started before this call."""
        with self._lock:
            self._begin(since_ms=running_ms())

    def add(self, batch: CapturedBatch) -> None:
        """Add a batch of captured requests from a node."""
        with self._lock:
            for topic_id, name in batch.topic_names.items():
                self._sequence += 1
                add_topic_name(self._topic_names, topic_id, (self._sequence, name))
            for connection_id, chunks in batch.unfinished.items():
                self._size_bytes += size_of(chunks) - size_of(self._unfinished.pop((batch.node_id, connection_id), ()))
                if chunks:
                    self._unfinished[batch.node_id, connection_id] = chunks
            self._dropped += batch.dropped
            self._append(batch.finished)

    def add_matches(self, matches: Iterable[ConnectionMatch]) -> None:
        """Add evidence about the groups of Fetch requests. Like the topic names, it is kept when the buffer is cleared."""
        with self._lock:
            for match in matches:
                if match not in self._matches:
                    self._sequence += 1
                    self._matches[match] = self._sequence
            for match in list(islice(self._matches, max(0, len(self._matches) - MATCHES_KEPT_MAX))):
                del self._matches[match]

    def end_node(self, node_id: int, cause: ClosingCause) -> None:
        """Handle a node's exit. Finalize any captured requests that the node was still processing, and mark its connections as closed."""
        now_ms = running_ms()
        fates = {Delivery.SENDING: Delivery.LOST, Delivery.NOT_EXPECTED: Delivery.NOT_EXPECTED}
        with self._lock:
            chunks = [chunk for key in list(self._unfinished) if key[0] == node_id for chunk in self._unfinished.pop(key)]
            self._size_bytes -= size_of(chunks)
            self._append(
                chunk._replace(delivery=fates.get(chunk.delivery, Delivery.UNANSWERED), cause=cause, ended_ms=now_ms) for chunk in chunks
            )

    def read(self, cursor: Cursor) -> RingUpdate:
        """Return the changes to the buffer since ``cursor``, which comes from an earlier call."""
        with self._lock:
            after = cursor.sequence if cursor.ring_id == self._id else 0
            # A killed node cannot report that its connections have closed, so each "connection closed" entry is created in advance.
            # Hide these entries while the node is still running.
            unfinished = [chunk for chunks in self._unfinished.values() for chunk in chunks if chunk.kind != CONNECTION_KIND]
            return RingUpdate(
                cursor=Cursor(self._id, self._sequence),
                finished=list(takewhile(lambda entry: entry[0] > after, reversed(self._chunks.values())))[::-1],
                unfinished=unfinished,
                floors=dict(self._floors),
                topic_names={
                    key: name for key, (_, name) in takewhile(lambda item: item[1][0] > after, reversed(self._topic_names.items()))
                },
                since_ms=self._since_ms,
                dropped=self._dropped,
                size_bytes=self._size_bytes,
                capacity_bytes=self.capacity_bytes,
                has_nodes=self.settings.of_nodes,
                matches=list(takewhile(lambda match: self._matches[match] > after, reversed(self._matches)))[::-1],
                read_ms=running_ms() if unfinished else 0.0,
            )

    def _append(self, chunks: Iterable[RowChunk]) -> None:
        for chunk in chunks:
            if len(self._slots) >= CLIENT_IDS_KEPT_MAX:
                self._slots.clear()
            queue = chunk.kind * CLIENT_SLOTS + self._slots.setdefault(chunk.client, len(self._slots) % CLIENT_SLOTS)
            self._sequence += 1
            self._chunks[self._sequence] = (self._sequence, queue, chunk)
            self._queues.setdefault(queue, deque()).append(self._sequence)
            self._count(queue, chunk, 1)
        self._make_room()

    def _count(self, queue: int, chunk: RowChunk, sign: int) -> None:
        size_bytes = sign * (len(chunk.packed) + CHUNK_OVERHEAD_BYTES)
        self._size_bytes += size_bytes
        self._weights[queue] = self._weights.get(queue, 0) + size_bytes * (IDLE_WEIGHT if chunk.kind == IDLE_KIND else 1)

    def _make_room(self) -> None:
        while self._size_bytes > self.capacity_bytes and self._chunks:
            queue = max(self._weights, key=self._weights.__getitem__)
            sequences = self._queues[queue]
            until_bytes = self._size_bytes - self.capacity_bytes // FREED_SHARE
            while sequences and self._size_bytes >= until_bytes:
                self._floors[queue], _, chunk = self._chunks.pop(sequences.popleft())
                self._count(queue, chunk, -1)
                self._dropped += chunk.row_count
