"""What brokers report to the ledger.

``at_ms`` is a node's wall clock, as in events. It can be set, so facts are ordered by ``order_ms``, the machine's monotonic clock.
"""

from __future__ import annotations

from collections.abc import Sequence
from enum import Enum
from typing import NamedTuple

ConnectionId = tuple[int, int, float]
"""The node, its number for the connection, and when it accepted it: numbers begin anew with each start."""


class LogPlace(NamedTuple):
    """A partition of one topic, and not of a later one with its name."""

    topic_id: int
    topic: str
    partition: int


class LeaderBounds(NamedTuple):
    """A leader's log when it begins to lead, or when its oldest records were deleted."""

    place: LogPlace
    leader_epoch: int
    epochs: Sequence[tuple[int, int]]
    """Each leader epoch in the log with its start offset."""
    start_offset: int
    end_offset: int
    at_ms: float


class WrittenRuns(NamedTuple):
    """Records whose success has reached their producer, or that it has sent with acks=0."""

    place: LogPlace
    leader_epoch: int
    client_id: str
    acks: int
    is_idempotent: bool
    runs: Sequence[int]
    """Three numbers for each run of offsets, in their order: its start, its end, and ``at_ms`` of its first record."""
    last_ms: float


class BatchFate(Enum):
    """What a producer has learned of a batch."""

    ACKNOWLEDGED = 0
    UNCONFIRMED = 1
    """A success was among the last answers of a connection that broke. It counts as acknowledged unless the batch comes again."""
    ERROR = 2
    NO_ANSWER = 3


class Attempt(NamedTuple):
    """One batch of one request that has failed or may be a retry. A later report of it replaces the earlier one."""

    order_ms: float
    connection: ConnectionId
    number: int
    """Of the request on its connection."""
    place: LogPlace
    client_id: str
    acks: int
    fate: BatchFate
    error: str
    leader_epoch: int
    offset: int
    """-1 if it was not appended."""
    at_ms: float
    answered_ms: float
    batch: bytes
    """Only the header where that identifies it, or where the report would grow too large."""
    quiet_end_ms: float = -1.0
    """When its connection ended, if that was with no write under way as far as the broker can tell."""


class Given(NamedTuple):
    """Offsets that consecutive fetches of one connection have returned."""

    order_ms: float
    connection: ConnectionId
    place: LogPlace
    client_id: str
    leader_epoch: int
    start_offset: int
    end_offset: int
    last_start_offset: int
    """Of the last of these fetches, which the consumer repeats if the connection breaks."""
    at_ms: float
    last_ms: float
    holes: Sequence[tuple[int, int]] = ()
    """Start and end of the ranges in which the consumer got no records, in their order. Transaction markers need not be among them."""
    is_vague: bool = False
    """Some of the holes may have records."""
    share_group: str = ""
    """Of a ShareFetch. Consecutive first deliveries to several members are then reported as those of the first."""


class GroupOffset(NamedTuple):
    """A client has committed an offset of a group, or asked for it."""

    order_ms: float
    connection: ConnectionId
    place: LogPlace
    client_id: str
    group: str
    offset: int
    """-1: the group has none."""
    is_commit: bool
    at_ms: float


class NodeReport(NamedTuple):
    """What has happened on one broker since its last report."""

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
    """Connections with group offsets that their clients have closed, each with its ``order_ms``."""
    deleted_topics: Sequence[int] = ()
    deleted_groups: Sequence[str] = ()
    has_gap: bool = False
    """Some of what the broker has done will never be reported."""
