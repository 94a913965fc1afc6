"""Takes one sample of a polled group into its state and its pace."""

from collections.abc import Mapping
from typing import Final, NamedTuple

from kafkalab.analysis.applications.consumers import REBALANCING, framework_commit_ms
from kafkalab.analysis.applications.faults import RECOVERY_MS
from kafkalab.analysis.applications.pace import Clock, LagSample
from kafkalab.analysis.applications.polled.state import Place, PolledGroup, PolledTopic, Position, UnstablePeriod
from kafkalab.analysis.applications.stoppages import STEADY_MS_MIN
from kafkalab.analysis.applications.trend import LagBounds
from kafkalab.analysis.telemetry.group_statuses import Rewind
from kafkalab.engine.telemetry.levels import GroupLevel

STEP_MS_MAX: Final = 90_000
"""The most time that one sample can add to a wait."""
_REBALANCING: Final = (*REBALANCING, "Assigning", "Reconciling")


class PartitionSample(NamedTuple):
    committed: int | None
    """None if a member has the partition, and the group has no offset for it."""
    readable: range | None
    """From the log start offset to the last stable offset. None without a leader's report."""
    has_open_transaction: bool = False
    """Whether the log goes on after ``readable``."""


class TopicSample(NamedTuple):
    topic_id: str
    partitions: Mapping[int, PartitionSample]


class GroupSample(NamedTuple):
    at_ms: float
    level: GroupLevel
    topics: Mapping[str, TopicSample]
    disturbed_ms: float
    """When the cluster last lost or gained a broker, or could not be reached."""
    members_ms: float
    """When ``level`` was read. Members are read less often than offsets."""


class _Move(NamedTuple):
    position: Position
    """The new position."""
    offsets: int


class Sampling:
    """The comparison of one sample with the group's previous one."""

    def __init__(self, group: PolledGroup, sample: GroupSample) -> None:
        self._group = group
        self._sample = sample
        self._now_ms = sample.at_ms
        self._step_ms = min(max(0.0, sample.at_ms - group.read_ms), STEP_MS_MAX)
        self._is_rebalancing = sample.level.state in _REBALANCING
        if sample.level.coordinator_id != group.coordinator_id:
            group.moved_ms = sample.at_ms
        self._is_disturbed = max(sample.disturbed_ms, group.moved_ms) + RECOVERY_MS > group.read_ms
        self._owners = {partition: member.member_id for member in sample.level.members for partition in member.assignment}
        self._assigned_topics = {topic for topic, _ in self._owners}
        self._moves: list[_Move] = []

    def apply(self) -> None:
        group = self._group
        level = self._sample.level
        if level.members:
            group.commit_ms_min = framework_commit_ms(level, (member.client_id for member in level.members))
        group.topics = {name: self._known_topic(name, sample) for name, sample in self._sample.topics.items()}
        starting = [name for name, topic in group.topics.items() if topic.is_uncommitted]
        lag_samples = [lag_sample for name in group.topics for lag_sample in self._take_topic(name)]
        group.pace.observe(lag_samples, self._now_ms, interval_ms_min=group.commit_ms_min)
        for name, pace in group.pace.topics.items():
            topic = group.topics[name]
            for partition, place in topic.places.items():
                place.wait = pace.partitions[partition].wait
            if name in starting:
                # The wait for a group's first commit includes its startup.
                pace.rhythm.expire()
            if not topic.attendance.has_members and topic.attendance.away_ms:
                # Lag that builds up between the runs of a batch job does not show that it is too slow.
                pace.trend.restart()
            if self._is_disturbed and pace.trend.growth is None:
                pace.trend.restart()
        self._follow_members()
        self._note_rewind()
        group.coordinator_id = level.coordinator_id
        group.read_ms = self._now_ms
        group.step_ms = self._step_ms

    def _known_topic(self, name: str, sample: TopicSample) -> PolledTopic:
        """Return a topic's state, which starts again if the topic was recreated."""
        topic = self._group.topics.get(name)
        if topic is not None and topic.topic_id == sample.topic_id:
            return topic
        self._group.pace.topics.pop(name, None)
        return PolledTopic(sample.topic_id)

    def _take_topic(self, name: str) -> list[LagSample]:
        topic = self._group.topics[name]
        samples = self._sample.topics[name].partitions
        before = topic.places
        log_starts = {number: place.log_start for number, place in before.items()}
        moves = {number: _moved(before[number], sample) for number, sample in samples.items() if number in before}
        committers = {self._owner(name, number) for number, moved in moves.items() if moved}
        topic.has_records = any(sample.readable for sample in samples.values())
        topic.places = {}
        for number, sample in samples.items():
            old = before.get(number)
            if sample.readable is None and old is None:
                continue
            old_end = 0 if old is None else old.end
            place = self._place(name, number, sample, old)
            topic.places[number] = place
            if self._owner(name, number) in committers:
                # The commit came after the previous sample, when the log was at least that long.
                place.left_min = max(0, old_end - place.next_offset)
            if moves.get(number, 0) < 0:
                self._moves.append(_Move(place.position, -moves[number]))
        _follow_retention(topic, before, log_starts)
        topic.is_lag_known = all(number in topic.places for number, sample in samples.items() if sample.committed is not None)
        is_active = self._attend(name, {number for number, moved in moves.items() if moved > 0})
        return [self._lag_sample(place, samples[number], is_active=is_active) for number, place in topic.places.items()]

    def _owner(self, topic: str, partition: int) -> str:
        return self._owners.get((topic, partition), "")

    def _lag_sample(self, place: Place, sample: PartitionSample, *, is_active: bool) -> LagSample:
        if not is_active:
            clock = Clock.AWAY
        elif self._is_disturbed or self._is_rebalancing or sample.readable is None:
            clock = Clock.HELD
        else:
            clock = Clock.RUNNING
        topic, partition, offset = place.position
        backlog = waiting_records(self._group, place)
        left = LagBounds(min(place.left_min, backlog), place.offsets)
        return LagSample(topic, partition, offset, backlog, clock=clock, owner=self._owner(topic, partition), left=left, end=place.end)

    def _place(self, topic: str, partition: int, sample: PartitionSample, old: Place | None) -> Place:
        readable = sample.readable
        if readable is None:
            assert old is not None
            readable = range(old.end)
        if sample.committed is not None:
            position = Position(topic, partition, sample.committed)
            self._group.has_caught_up |= sample.committed == readable.stop > 0
        elif old is not None and old.is_assumed:
            position = old.position
        else:
            # The group may have started at the end, so only the records that arrive from now on are known to wait for it.
            position = Position(topic, partition, readable.stop)
        start = max(position.offset, readable.start)
        if old is None or old.position != position:
            place = Place(position, start, readable.stop, is_first=old is None, since_ms=self._now_ms, first_end=readable.stop)
        else:
            place = old
            self._extend(place, start, readable.stop)
        place.is_assumed = sample.committed is None
        place.log_start = max(place.log_start, readable.start)
        # A consumer that has committed past the last stable offset does not use read_committed.
        if not sample.has_open_transaction or position.offset > readable.stop or waiting_records(self._group, place):
            place.blocked_since_ms = None
        elif place.blocked_since_ms is None:
            place.blocked_since_ms = self._now_ms
        return place

    def _extend(self, place: Place, start: int, end: int) -> None:
        if not place.offsets:
            place.is_first = False
            place.since_ms = self._now_ms
            place.first_end = end
        if end != place.end:
            place.blocked_since_ms = None
        place.start = max(place.start, start)
        place.end = end

    def _attend(self, name: str, advanced: set[int]) -> bool:
        """Update a topic's attendance, and return whether anything works on the topic."""
        topic = self._group.topics[name]
        attendance = topic.attendance
        had_members = attendance.has_members
        has_members = name in self._assigned_topics
        if self._sample.level.members and (self._is_rebalancing or not self._owners):
            # The assignment is incomplete or unreadable.
            has_members |= had_members or not self._owners
        attendance.has_members = has_members
        if not (has_members or advanced):
            if not had_members and not self._is_disturbed and any(place.wait is not None for place in topic.places.values()):
                attendance.away_ms += self._step_ms
            return False
        if not had_members and attendance.active_ms is not None:
            attendance.returns.add(attendance.away_ms + self._step_ms, 0, 0, self._now_ms)
        if has_members:
            self._follow_steadiness(topic, advanced, is_new=not had_members)
        elif not had_members:
            attendance.was_steady = False
        attendance.active_ms = self._now_ms
        attendance.away_ms = 0.0
        return True

    def _follow_steadiness(self, topic: PolledTopic, advanced: set[int], *, is_new: bool) -> None:
        attendance = topic.attendance
        if is_new:
            attendance.behind = set(topic.places)
            attendance.keeps_up_since_ms = None
        for number, place in topic.places.items():
            if not waiting_records(self._group, place) or (number in advanced and place.left_min <= 1):
                attendance.behind.discard(number)
        if attendance.keeps_up_since_ms is None and not attendance.behind:
            attendance.keeps_up_since_ms = self._now_ms
        since_ms = attendance.keeps_up_since_ms
        was_in_trouble = topic.status.status in ("stuck", "falling-behind") and topic.status.is_certain
        attendance.was_steady = was_in_trouble or (since_ms is not None and self._now_ms - since_ms >= STEADY_MS_MIN)

    def _follow_members(self) -> None:
        group = self._group
        if self._sample.members_ms == group.members_ms:
            return
        group.members_ms = self._sample.members_ms
        before = group.member_ids
        group.member_ids = frozenset(member.member_id for member in self._sample.level.members)
        self._note_replacement()
        if not group.member_ids:
            group.unstable_period = None
        elif self._is_rebalancing or (before and before != group.member_ids):
            if group.unstable_period is not None or not self._is_disturbed:
                group.unstable_period = group.unstable_period or UnstablePeriod(group.members_ms, group.members_ms)
                group.unstable_period.last_ms = group.members_ms
                group.unstable_period.rebalances_seen += self._is_rebalancing and not self._is_disturbed
        elif group.unstable_period is not None and group.members_ms - group.unstable_period.last_ms >= RECOVERY_MS:
            group.unstable_period = None

    def _note_replacement(self) -> None:
        group = self._group
        if not group.member_ids:
            return
        if group.last_member_ids and group.last_member_ids.isdisjoint(group.member_ids) and not self._is_disturbed:
            group.replaced_ms.append(group.last_members_ms)
        group.last_member_ids = group.member_ids
        group.last_members_ms = group.members_ms

    def _note_rewind(self) -> None:
        # A deposed coordinator can still respond with the offsets that it had.
        if self._moves and self._group.moved_ms != self._now_ms:
            furthest = max(self._moves, key=lambda move: move.offsets)
            topic, partition, offset = furthest.position
            self._group.rewind = Rewind(self._now_ms, topic, partition, offset + furthest.offsets, offset, len(self._moves))


def _follow_retention(topic: PolledTopic, before: Mapping[int, Place], log_starts: Mapping[int, int]) -> None:
    """Count the deletions of unread records. They reduce the lag, but the group has not caught up."""
    places = topic.places
    earlier_offsets = topic.earlier_offsets
    topic.earlier_offsets = {number: place.position.offset for number, place in before.items()}
    if not topic.has_leftovers and not any(place.has_lost_records for place in places.values()):
        topic.overtakings = 0
        return
    was_behind = topic.status.status == "falling-behind"
    for number, place in places.items():
        old = before.get(number)
        if old is None or place.is_assumed:
            continue
        # A consumer that was overtaken has since reset its offset. A new log start can be as old as the last sample, so look before that.
        has_lost = place.has_lost_records or (was_behind and earlier_offsets.get(number, old.position.offset) < place.log_start)
        topic.overtakings += has_lost and place.log_start > log_starts[number]


def _moved(old: Place, sample: PartitionSample) -> int:
    """Return how far a committed offset has moved. A first commit is a step forward, wherever it is."""
    if sample.committed is None:
        return 0
    offsets = sample.committed - old.position.offset
    return max(1, offsets) if old.is_assumed else offsets


def waiting_records(group: PolledGroup, place: Place) -> int:
    """Return how many records count as waiting. A single last offset may be a transaction marker, or a habit of committing too few."""
    is_last_doubtful = place.record is None or not group.has_caught_up
    return 0 if place.offsets == 1 and is_last_doubtful else place.offsets
