"""What is remembered about a polled group between its samples."""

import math
from collections import deque
from dataclasses import dataclass, field
from typing import Final, NamedTuple

from kafkalab.analysis.applications.pace import CommitCadence, Pace, Wait
from kafkalab.analysis.telemetry.group_statuses import GroupStatus, Rewind, WaitingRecord
from kafkalab.engine.common.errors import Errors

REPLACEMENTS_MIN: Final = 2
"""A single replacement of a group's members is an ordinary restart."""


class Position(NamedTuple):
    topic: str
    partition: int
    offset: int


class Lookup(NamedTuple):
    """What a log holds from some position onward."""

    skipped_to: int
    """The offsets before this one hold only transaction markers, aborted records and gaps."""
    record: WaitingRecord | None = None
    """The record at ``skipped_to``, if one was found."""
    error: Errors = Errors.NONE
    """Why the log cannot be read there."""


@dataclass(slots=True)
class Place:
    """One committed offset in one partition. A new offset gets a new place."""

    position: Position
    start: int
    """The first offset at or after ``position`` that the log still has."""
    end: int
    """The offset up to which every consumer can read."""
    is_first: bool
    """Whether records were already waiting here at the first look."""
    since_ms: float
    """When ``end`` was first seen beyond ``start``."""
    first_end: int
    """What ``end`` was then."""
    is_assumed: bool = False
    """Whether the group has no committed offset here. ``position`` is then the end of the log when a member first had the partition."""
    blocked_since_ms: float | None = None
    """Since when an open transaction has hidden all of the records after ``position``."""
    left_min: int = 0
    """The lag that its owner's last commit is known to have left here."""
    log_start: int = 0
    lookup: Lookup | None = None
    wait: Wait | None = None

    @property
    def has_lost_records(self) -> bool:
        """Whether the log no longer has the record at the committed offset."""
        return not self.is_assumed and self.position.offset < self.log_start

    @property
    def record(self) -> WaitingRecord | None:
        return None if self.lookup is None else self.lookup.record

    @property
    def next_offset(self) -> int:
        """The first offset that may hold a waiting record."""
        return self.start if self.lookup is None else max(self.start, self.lookup.skipped_to)

    @property
    def offsets(self) -> int:
        return max(0, self.end - self.next_offset)

    @property
    def is_unreadable(self) -> bool:
        return self.lookup is not None and bool(self.lookup.error)


@dataclass(slots=True)
class Attendance:
    """Whether anything works on a topic: a member that it is assigned to, or a client that commits without joining."""

    has_members: bool = False
    active_ms: float | None = None
    """The last sample with a member or a new commit. None if there was none."""
    behind: set[int] = field(default_factory=set)
    """The partitions in which the current members have not caught up yet."""
    keeps_up_since_ms: float | None = None
    was_steady: bool = False
    """Whether its last members ran like a service. A batch job leaves as soon as it has caught up."""
    away_ms: float = 0.0
    """How long records have waited since ``active_ms``, not counting cluster faults."""
    returns: CommitCadence = field(default_factory=CommitCadence)
    """How long it usually stays away."""


@dataclass(slots=True)
class PolledTopic:
    topic_id: str
    places: dict[int, Place] = field(default_factory=dict)
    attendance: Attendance = field(default_factory=Attendance)
    status: GroupStatus = field(default_factory=GroupStatus)
    has_records: bool = False
    is_lag_known: bool = True
    """False if the end of a partition with a committed offset has never been read."""
    earlier_offsets: dict[int, int] = field(default_factory=dict)
    """Each partition's position in the sample before the last."""
    overtakings: int = 0
    """How often retention has deleted records after the group's offsets since it last caught up."""

    @property
    def is_uncommitted(self) -> bool:
        """Whether members have its partitions, and the group has no offset for any of them."""
        return bool(self.places) and all(place.is_assumed for place in self.places.values())

    @property
    def has_leftovers(self) -> bool:
        """Whether the last commit left older records unread. A batch job leaves none, but a reset of the offsets can."""
        return any(place.left_min > 1 for place in self.places.values())


@dataclass(slots=True)
class UnstablePeriod:
    """A period in which a group has not stayed stable."""

    since_ms: float
    last_ms: float
    rebalances_seen: int = 0
    """The number of reads that caught the group in a rebalance."""


@dataclass(slots=True)
class PolledGroup:
    pace: Pace
    read_ms: float
    coordinator_id: int
    topics: dict[str, PolledTopic] = field(default_factory=dict)
    member_ids: frozenset[str] = frozenset()
    members_ms: float = -math.inf
    """When its state and members were read."""
    last_member_ids: frozenset[str] = frozenset()
    last_members_ms: float = -math.inf
    """When it last had members."""
    replaced_ms: deque[float] = field(default_factory=lambda: deque(maxlen=REPLACEMENTS_MIN))
    """The last times at which it had members that have all been replaced since."""
    step_ms: float = 0.0
    """The time between its last two samples."""
    commit_ms_min: float = 0.0
    has_caught_up: bool = False
    """Whether it has been seen at the very end of a partition. A group that commits one record too few never is."""
    moved_ms: float = -math.inf
    """When it last got a new coordinator."""
    unstable_period: UnstablePeriod | None = None
    rewind: Rewind | None = None

    def has_left(self, topic: PolledTopic) -> bool:
        """Whether the group has had members, and nothing worked on a topic in the last sample."""
        return topic.attendance.active_ms != self.read_ms and bool(self.last_member_ids)
