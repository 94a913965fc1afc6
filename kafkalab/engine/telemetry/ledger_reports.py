"""The reports of produce and fetch activity that brokers send to the ledger.

``at_ms`` is the node's wall-clock time, as it is in telemetry events. That clock can jump, so the items in a report are sorted by
``order_ms`` instead. ``order_ms`` comes from the running clock.
"""

from collections.abc import Sequence
from enum import Enum
from typing import NamedTuple

ConnectionId = tuple[int, int, float]
"""The node id, the connection number and the time the connection was accepted. The time is needed because connection numbers are reused
after a node restart.
"""


class LogPlace(NamedTuple):
    """Uniquely identifies a partition, even if its topic is deleted and recreated with the same name."""

    topic_id: int
    topic: str
    partition: int


class LeaderBounds(NamedTuple):
    """The start and end offsets of a partition leader's log. They are reported when the broker becomes leader and when old records are
    deleted.
    """

    place: LogPlace
    leader_epoch: int
    epochs: Sequence[tuple[int, int]]
    """A (leader epoch, start offset) pair for each epoch in the log."""
    start_offset: int
    end_offset: int
    at_ms: float


class WrittenRuns(NamedTuple):
    """The offset ranges of records that were either acknowledged to the producer or sent with acks=0."""

    place: LogPlace
    leader_epoch: int
    client_id: str
    acks: int
    is_idempotent: bool
    runs: Sequence[int]
    """The offset ranges in ascending order, flattened into one list. Each range takes three numbers: its start offset, its end offset and
    the ``at_ms`` of its first record.
    """
    last_ms: float
    application: str = ""
    instance: str = ""
    connection: ConnectionId = (-1, -1, 0.0)
    opened_ms: float = 0.0
    """The wall-clock time at which the connection was accepted."""
    first_age_ms: float | None = None
    """How long before its write the first record was created, by its timestamp. Only a connection's first ranges in an epoch have it."""


class BatchFate(Enum):
    """The outcome of a batch as seen by its producer."""

    ACKNOWLEDGED = 0
    UNCONFIRMED = 1
    """A success response was sent shortly before the connection broke. The batch counts as acknowledged unless the producer resends it."""
    ERROR = 2
    NO_ANSWER = 3
    DISREGARDED = 4
    """The batch succeeded, but the producer resent it because another partition in its request failed. Only the ledger concludes this."""


class Attempt(NamedTuple):
    """An attempt to produce a batch. Attempts are reported only if they failed or may be retries.

    If the same attempt is reported again, the ledger keeps only the newer version.
    """

    order_ms: float
    connection: ConnectionId
    number: int
    """The request's sequence number on its connection."""
    place: LogPlace
    client_id: str
    acks: int
    fate: BatchFate
    error: str
    leader_epoch: int
    offset: int
    """The offset in the log, or -1 if the records were not appended."""
    at_ms: float
    answered_ms: float
    batch: bytes
    """The encoded batch. Only the header is included if that is enough to identify the batch, or if the report would otherwise be too
    large.
    """
    quiet_end_ms: float = -1.0
    """The time when the producer's connection closed. Set only if the broker had no write in flight on that connection."""
    application: str = ""
    instance: str = ""
    software_name: str = ""
    """The name of the client library, if it sent one."""


class Rejection(NamedTuple):
    """A batch that the broker rejected with an error and did not append."""

    place: LogPlace
    client_id: str
    records: int
    is_retriable: bool
    checksum: int
    """The checksum of the batch's records. The batch header is excluded because it can change between retries."""
    first_timestamp: int
    last_timestamp: int
    at_ms: float
    application: str = ""
    instance: str = ""


class Given(NamedTuple):
    """A range of offsets returned by consecutive fetches on one connection."""

    order_ms: float
    connection: ConnectionId
    place: LogPlace
    client_id: str
    leader_epoch: int
    start_offset: int
    end_offset: int
    last_start_offset: int
    """The start offset of the last fetch. The consumer repeats that fetch if the connection breaks."""
    at_ms: float
    last_ms: float
    holes: Sequence[tuple[int, int]] = ()
    """Sorted (start, end) offset ranges for which the consumer received no records. Offsets that hold transaction markers may be
    omitted.
    """
    is_vague: bool = False
    """True if the offset gaps in ``holes`` are approximate, so some of them may actually contain records."""
    share_group: str = ""
    """The share group id, if the records were delivered in a ShareFetch response."""
    application: str = ""
    instance: str = ""


class GroupOffset(NamedTuple):
    """A consumer group's offset for a partition, as committed or looked up by a client."""

    order_ms: float
    connection: ConnectionId
    place: LogPlace
    client_id: str
    group: str
    offset: int
    """The committed offset, or -1 if the group has no committed offset."""
    is_commit: bool
    at_ms: float
    application: str = ""
    instance: str = ""


class NodeReport(NamedTuple):
    """The produce and fetch activity on one broker since its previous report to the ledger."""

    node_id: int
    order_ms: float
    leaders: Sequence[LeaderBounds] = ()
    written: Sequence[WrittenRuns] = ()
    attempts: Sequence[Attempt] = ()
    markers: Sequence[tuple[LogPlace, int]] = ()
    """The offsets of transaction markers."""
    given: Sequence[Given] = ()
    group_offsets: Sequence[GroupOffset] = ()
    left: Sequence[tuple[ConnectionId, float]] = ()
    """The connections that clients have closed, as (connection id, close time) pairs. The time is monotonic, like ``order_ms``. A
    connection is included only if it was used to commit or fetch group offsets.
    """
    deleted_topics: Sequence[int] = ()
    deleted_groups: Sequence[str] = ()
    has_gap: bool = False
    """True if some of the broker's activity will never be reported."""
    rejections: Sequence[Rejection] = ()
    started: Sequence[Given] = ()
    """An empty range for each partition that a connection has started to fetch from, and for each jump to another offset."""
    stopped: Sequence[tuple[ConnectionId, bool]] = ()
    """The connections that have stopped fetching, and whether each is closed."""
    given_internal: Sequence[Given] = ()
    """The clients' fetches from internal topics. They count for the applications, but the ledger does not follow these topics."""
