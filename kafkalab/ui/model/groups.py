"""Groups and their lag, in records and in time.

Lag in records is the distance from the committed offset to the high watermark. Lag in time is how
long ago the high watermark passed the committed offset, read from samples of it. For an offset
older than the samples it is the age of the record there, which the table of groups fetches.
"""

from __future__ import annotations

from array import array
from bisect import bisect_right
from collections import defaultdict
from collections.abc import Mapping
from typing import Final

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry.levels import GroupLevel, GroupOffsetLevel
from kafkalab.engine.telemetry.rebalances import RebalanceStepped
from kafkalab.ui.language import tr
from kafkalab.ui.model.changes import ChangeSet, Part
from kafkalab.ui.model.entities import Group, GroupPartition, Partition, Topic
from kafkalab.ui.model.feed import LevelsByKind
from kafkalab.ui.model.rates import SAMPLE_INTERVAL_MS, TimeSeries
from kafkalab.ui.model.rebalances import RebalanceLog
from kafkalab.ui.theme.formats import format_count

WATERMARKS_KEPT_MAX: Final = 2_400
"""Ten minutes of samples per partition that a group reads."""


class _Watermarks:
    """The values of a high watermark over time."""

    __slots__ = ("offsets", "times_ms")

    def __init__(self) -> None:
        self.times_ms = array("d")
        self.offsets = array("q")

    def add(self, at_ms: float, offset: int) -> None:
        if self.offsets:
            if offset == self.offsets[-1]:
                return
            if offset < self.offsets[-1]:
                # The log was truncated, or deleted and created again: earlier samples do not apply to it.
                del self.times_ms[:], self.offsets[:]
        self.times_ms.append(at_ms)
        self.offsets.append(offset)
        if len(self.offsets) > WATERMARKS_KEPT_MAX:
            del self.times_ms[: WATERMARKS_KEPT_MAX // 8], self.offsets[: WATERMARKS_KEPT_MAX // 8]

    def passed_at(self, offset: int) -> float:
        """When the high watermark passed an offset, -1: not yet."""
        at = bisect_right(self.offsets, offset)
        if at >= len(self.times_ms):
            return -1.0
        if at == 0:
            return self.times_ms[0]
        # It was between two samples: assume that records came evenly in the last interval before the later one.
        span_ms = min(self.times_ms[at] - self.times_ms[at - 1], SAMPLE_INTERVAL_MS)
        share = (offset - self.offsets[at - 1]) / (self.offsets[at] - self.offsets[at - 1])
        return self.times_ms[at] - span_ms * (1.0 - share)


class Groups:
    """All groups as their coordinators report them."""

    def __init__(self) -> None:
        self.groups: dict[str, Group] = {}
        self._watermarks: dict[TopicPartition, _Watermarks] = {}
        self.rebalance_logs: defaultdict[str, RebalanceLog] = defaultdict(RebalanceLog)
        self.record_times: dict[tuple[str, TopicPartition], tuple[int, int]] = {}
        """By group and partition: a committed offset that :meth:`is_before_samples`, and the timestamp of its record."""
        self.is_fetching_times = False
        """While it is set, a record's time stands in for later commits until the next one is fetched."""

    def stepped(self, event: RebalanceStepped, change: ChangeSet) -> None:
        """Apply a step of a rebalance."""
        self.rebalance_logs[event.group_id].step(event)
        change.parts.add(Part.GROUPS)

    def is_before_samples(self, tp: TopicPartition, offset: int) -> bool:
        """Whether the high watermark had passed an offset before it was first sampled."""
        watermarks = self._watermarks.get(tp)
        return watermarks is not None and 0 <= offset < watermarks.offsets[0]

    def state_changed(self, event: ev.GroupStateChanged, change: ChangeSet) -> float:
        """Apply a change of state. Returns the length of the rebalance that ended with it, -1 if none did."""
        group = self.groups.get(event.group_id)
        if group is None:
            if event.new_state == "Dead":
                # The level may be removed before the tombstone is committed. Nothing would remove the group a second time.
                return -1.0
            group = self.groups[event.group_id] = Group(event.group_id)
        _enter(group, event.new_state, event.at_ms)
        group.since_ms, group.cause, group.generation = event.at_ms, event.cause, event.generation
        took_ms = -1.0
        if not group.is_rebalancing:
            if event.new_state == "Stable" and group.rebalance_began_ms >= 0:
                took_ms = group.last_rebalance_ms = max(event.at_ms - group.rebalance_began_ms, 0.0)
            group.rebalance_began_ms = -1.0
        change.touch_group(event.group_id)
        return took_ms

    def update(self, group_id: str, level: GroupLevel | None, now_ms: float, change: ChangeSet) -> set[str]:
        """Apply what the coordinator reports of a group, None if it was deleted. Returns the client ids of members that changed."""
        change.touch_group(group_id)
        group = self.groups.get(group_id)
        before = () if group is None else group.members
        after = () if level is None else level.members
        changed = set() if before == after else {member.client_id for member in (*before, *after)}
        if level is None:
            self.groups.pop(group_id, None)
            self.rebalance_logs.pop(group_id, None)
            return changed
        self.rebalance_logs[group_id].observe(level, now_ms)
        if group is None:
            group = self.groups[group_id] = Group(group_id, since_ms=now_ms)
        if group.state != level.state:
            # Another coordinator took over: it reports the state that it loaded, without an event.
            _enter(group, level.state, now_ms)
            group.since_ms, group.cause = now_ms, ""
        group.is_orphaned = False
        group.generation, group.coordinator_id, group.coordinator_epoch = level.generation, level.coordinator_id, level.coordinator_epoch
        group.group_type, group.assignment_epoch = level.group_type, level.assignment_epoch
        group.protocol_type, group.protocol, group.leader_id = level.protocol_type, level.protocol, level.leader_id
        group.members = level.members
        owners = {TopicPartition(*assigned): member.member_id for member in level.members for assigned in member.assignment}
        for tp, place in list(group.partitions.items()):
            place.member_id = owners.get(tp, "")
            if not place.member_id and place.committed < 0:
                del group.partitions[tp]
        for tp, member_id in owners.items():
            if tp not in group.partitions:
                group.partitions[tp] = GroupPartition(tp.topic, tp.partition, member_id=member_id)
        return changed

    def apply_offsets(self, levels: LevelsByKind, change: ChangeSet) -> None:
        """Apply committed offsets."""
        for key, level in levels.get("groupoffset", ()):
            self._update_offset(key.group_id, TopicPartition(key.topic, key.partition), level, change)

    def _update_offset(self, group_id: str, tp: TopicPartition, level: GroupOffsetLevel | None, change: ChangeSet) -> None:
        """A committed offset, None when it expired or was deleted."""
        group = self.groups.get(group_id)
        if group is None:
            if level is None:
                return
            group = self.groups[group_id] = Group(group_id)
            change.parts.add(Part.GROUPS)
        place = group.partitions.get(tp)
        if level is None:
            if place is not None:
                place.committed = -1
                if not place.member_id:
                    del group.partitions[tp]
                    change.parts.add(Part.GROUPS)
            return
        if place is None:
            place = group.partitions[tp] = GroupPartition(tp.topic, tp.partition)
            change.parts.add(Part.GROUPS)
        if level.offset != place.committed and not self.is_fetching_times:
            self.record_times.pop((group_id, tp), None)
        place.committed, place.commit_ms, place.metadata = level.offset, level.commit_ms, level.metadata
        change.parts.add(Part.LAG)
        change.groups.add(group_id)

    def coordinator_changed(self, node_id: int, *, is_gone: bool, change: ChangeSet) -> None:
        """A broker went away or came back: meanwhile the groups that it coordinates have no coordinator."""
        for group in self.groups.values():
            if group.coordinator_id == node_id and group.is_orphaned != is_gone:
                group.is_orphaned = is_gone
                change.touch_group(group.group_id)

    def forget_topic(self, topic: str, change: ChangeSet) -> None:
        """A topic was deleted."""
        for group in self.groups.values():
            for tp in [tp for tp in group.partitions if tp.topic == topic]:
                del group.partitions[tp]
                change.touch_group(group.group_id)
        for tp in [tp for tp in self._watermarks if tp.topic == topic]:
            del self._watermarks[tp]
        for key in [key for key in self.record_times if key[1].topic == topic]:
            del self.record_times[key]

    def sample(self, topics: Mapping[str, Topic], now_ms: float, change: ChangeSet) -> None:
        """Compute every group's lag and note it in its history."""
        seen: dict[TopicPartition, _Watermarks | None] = {}
        for group in self.groups.values():
            lag, lag_ms, group.is_lag_ms_lower_bound = 0, 0.0, False
            for tp, place in group.partitions.items():
                if tp not in seen:
                    seen[tp] = self._watch(tp, topics, now_ms)
                watermarks = seen[tp]
                place.lag, place.lag_ms = _lag(place, watermarks, now_ms)
                place.sampled = place.committed, -1 if watermarks is None else watermarks.offsets[-1]
                if place.lag and self.is_before_samples(tp, place.committed):
                    _, written_ms = self.record_times.get((group.group_id, tp), (-1, -1))
                    if written_ms < 0:
                        group.is_lag_ms_lower_bound = True
                    else:
                        place.lag_ms = max(place.lag_ms, now_ms - written_ms)
                if watermarks is not None:
                    place.lag_history.add(now_ms, place.lag)
                    place.lag_ms_history.add(now_ms, place.lag_ms)
                lag += place.lag
                lag_ms = max(lag_ms, place.lag_ms)
            if group.partitions:
                committed_count = sum(place.committed >= 0 for place in group.partitions.values())
                if committed_count != group.committed_count:
                    # A first commit makes a partition's lag known. That step in the sum is no trend.
                    group.committed_count, group.lag_history = committed_count, TimeSeries()
                group.lag_history.add(now_ms, lag)
                change.parts.add(Part.LAG)
                if lag != group.lag or lag_ms != group.lag_ms:
                    change.groups.add(group.group_id)
            group.lag, group.lag_ms = lag, lag_ms

    def _watch(self, tp: TopicPartition, topics: Mapping[str, Topic], now_ms: float) -> _Watermarks | None:
        topic = topics.get(tp.topic)
        partition: Partition | None = topic.partitions.get(tp.partition) if topic is not None else None
        watermarks = self._watermarks.get(tp)
        if partition is None or (high_watermark := partition.high_watermark) < 0:
            return watermarks
        if watermarks is None:
            watermarks = self._watermarks[tp] = _Watermarks()
        watermarks.add(now_ms, high_watermark)
        return watermarks


def _enter(group: Group, state: str, at_ms: float) -> None:
    """Put a group into a state; a rebalance begins unless one is under way."""
    was_rebalancing, group.state = group.is_rebalancing, state
    if group.is_rebalancing and not was_rebalancing:
        group.rebalance_began_ms = at_ms


def _lag(place: GroupPartition, watermarks: _Watermarks | None, now_ms: float) -> tuple[int, float]:
    if place.committed < 0 or watermarks is None or not watermarks.offsets:
        return 0, 0.0
    lag = watermarks.offsets[-1] - place.committed
    if lag <= 0:
        # A commit may be reported before the high watermark that made it possible.
        return 0, 0.0
    return lag, max(now_ms - watermarks.passed_at(place.committed), 0.0)


def has_offsets(group: Group) -> bool:
    """Whether a group has committed an offset. Without one its lag is unknown, not 0."""
    return any(place.committed >= 0 for place in group.partitions.values())


def group_words(group: Group) -> str:
    """The second line of a group's card."""
    first = tr("{name} assignor").format(name=group.protocol) if group.standing == "Stable" and group.protocol else group.sign.word
    if not has_offsets(group):
        return first
    return " · ".join((first, tr("lag {lag}").format(lag=format_count(group.lag)), group.lag_time_words))
