"""Tracks groups and their offset lag, measured in offsets and in time.

Offset lag is the distance from the committed offset to the high watermark. Time lag is the time since the high watermark passed the
committed offset, estimated from periodic samples of the high watermark.

The samples may not go back far enough to show when the high watermark passed the committed offset. In that case, the time lag is the age of
the record at the committed offset. The groups table in the UI fetches that record's timestamp.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Final

from kafkalab.analysis.offset_lag import offset_lag
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry.levels import GroupLevel, GroupOffsetKey, GroupOffsetLevel
from kafkalab.engine.telemetry.rebalances import RebalanceStepped
from kafkalab.engine.telemetry.share import InFlightKey, InFlightLevel
from kafkalab.engine.telemetry.view import LevelChanges
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.core.entities import Group, GroupPartition, Partition, Topic
from kafkalab.ui.model.core.lag import offset_lag_of
from kafkalab.ui.model.core.rates import HISTORY_POINTS_MAX, SAMPLE_INTERVAL_MS, TimeSeries
from kafkalab.ui.model.core.rebalances import RebalanceLog
from kafkalab.ui.model.core.trails import Trail
from kafkalab.ui.model.state.advances import Advances, Gauge
from kafkalab.ui.model.state.group_colors import GroupColors
from kafkalab.ui.model.state.group_statuses import GroupStatuses

WATERMARKS_KEPT: Final = 2_400
"""The number of high watermark samples to keep for each consumed partition. This is enough for at least ten minutes."""


class _Watermarks:
    """The values of a high watermark over time."""

    __slots__ = ("_trail", "first", "last")

    def __init__(self) -> None:
        self._trail = Trail("dq", WATERMARKS_KEPT)
        self.first = self.last = -1

    def add(self, at_ms: float, offset: int) -> None:
        """Record a high watermark sample."""
        if offset < self.last:
            # The log was truncated or recreated, so earlier samples no longer apply.
            self._trail.keep_last(0)
        self._trail.add(at_ms, offset)
        self.first, self.last = self._trail.columns[1][0], offset

    def passed_at(self, offset: int) -> float:
        """Return the time at which the high watermark passed an offset, or -1 if that has not happened yet."""
        if offset >= self.last:
            return -1.0
        at = self._trail.rows_up_to(1, offset)
        times_ms: Sequence[float] = self._trail.columns[0]
        offsets: Sequence[int] = self._trail.columns[1]
        if at == 0:
            return times_ms[0]
        # The high watermark passed the offset at some point between two samples, so interpolate. Assume that the records arrived at a
        # constant rate, starting at most one sampling interval before the later sample.
        span_ms = min(times_ms[at] - times_ms[at - 1], SAMPLE_INTERVAL_MS)
        share = (offset - offsets[at - 1]) / (offsets[at] - offsets[at - 1])
        return times_ms[at] - span_ms * (1.0 - share)


class Groups:
    """Tracks all groups, based on reports from their coordinators."""

    def __init__(self) -> None:
        self.groups: dict[str, Group] = {}
        self.statuses: Final = GroupStatuses()
        self._colors = GroupColors()
        self._watermarks: dict[TopicPartition, _Watermarks] = {}
        self.rebalance_logs: defaultdict[str, RebalanceLog] = defaultdict(RebalanceLog)
        self.record_times: dict[tuple[str, TopicPartition], tuple[int, int]] = {}
        """Maps (group id, partition) to (committed offset, timestamp of the record at that offset). Time lag is normally computed from high
        watermark samples. This timestamp is used instead if the committed offset is older than all of the samples. See
        :meth:`is_before_samples`.
        """
        self.is_fetching_times = False
        """Whether the UI polls record timestamps to compute lag in units of time. After a group commits a new offset, the UI keeps using
        the old offset's timestamp until the next poll.
        """
        self._flights: dict[tuple[str, str, int], dict[int, InFlightLevel]] = {}
        """The in-flight records that brokers have reported, keyed by (share group, topic, partition) and then by broker id."""

    def in_flight_records(self, group_id: str, partition: Partition) -> InFlightLevel | None:
        """Return a share group's in-flight records for a partition. Reports from earlier leader epochs are ignored, because record locks do
        not survive an epoch change.
        """
        reports = self._flights.get((group_id, partition.topic, partition.partition), {}).values()
        return next((report for report in reports if report.leader_epoch >= partition.leader_epoch), None)

    def stepped(self, event: RebalanceStepped, change: ChangeSet) -> None:
        """Apply an event that describes one step of a rebalance."""
        log = self.rebalance_logs[event.group_id]
        log.step(event)
        if (group := self.groups.get(event.group_id)) is not None and group.awaits_static_member != log.is_absence:
            group.awaits_static_member = log.is_absence
            # If the member's session expires, the rebalance starts now.
            group.rebalance_began_ms = event.at_ms if group.is_rebalancing else -1.0
            change.touch_group(event.group_id)
        change.parts.add(Part.GROUPS)

    def is_before_samples(self, tp: TopicPartition, offset: int) -> bool:
        """Whether the high watermark was already past this offset when sampling started."""
        watermarks = self._watermarks.get(tp)
        return watermarks is not None and 0 <= offset < watermarks.first

    def state_changed(self, event: ev.GroupStateChanged, change: ChangeSet) -> float:
        """Apply a group state change. If it completes a rebalance, return the rebalance duration; otherwise return -1."""
        group = self.groups.get(event.group_id)
        if group is None:
            if event.new_state == "Dead":
                # The "Dead" event can arrive after the group has been removed from the model. Do not recreate the group, because nothing
                # would remove it again.
                return -1.0
            group = self.groups[event.group_id] = Group(event.group_id)
        _transition_to(group, event.new_state, event.at_ms)
        group.since_ms, group.cause, group.generation = event.at_ms, event.cause, event.generation
        took_ms = -1.0
        if not group.is_rebalancing:
            if event.new_state == "Stable" and group.rebalance_began_ms >= 0:
                took_ms = group.last_rebalance_ms = max(event.at_ms - group.rebalance_began_ms, 0.0)
            group.rebalance_began_ms = -1.0
        change.touch_group(event.group_id)
        return took_ms

    def update(self, group_id: str, level: GroupLevel | None, now_ms: float, change: ChangeSet) -> set[str]:
        """Apply the coordinator's report for a group; ``level`` is None if the group was deleted. Returns the client ids of the members
        that changed.
        """
        change.touch_group(group_id)
        group = self.groups.get(group_id)
        before = () if group is None else group.members
        after = () if level is None else level.members
        changed = set() if before == after else {member.client_id for member in (*before, *after)}
        if level is None:
            if group is not None:
                self._colors.release(self.groups.pop(group_id))
            self.rebalance_logs.pop(group_id, None)
            return changed
        self.rebalance_logs[group_id].observe(level, now_ms)
        if group is None:
            group = self.groups[group_id] = Group(group_id, since_ms=now_ms)
        if group.state != level.state:
            # A new coordinator has taken over. It reports the loaded group state without emitting a state change event.
            _transition_to(group, level.state, now_ms)
            group.since_ms, group.cause = now_ms, ""
        group.is_orphaned = False
        group.status = self.statuses.by_group.get(group_id)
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
                group.partitions[tp] = GroupPartition(tp.topic, tp.partition, member_id=member_id, first_assigned_at_ms=now_ms)
                self._colors.give(group, tp.topic)
        return changed

    def note_commits(self, levels: LevelChanges, advances: Advances, now_ms: float) -> None:
        """Note how the committed offsets are about to change. Call this before :meth:`apply_offsets`."""
        for key, level in levels.of(GroupOffsetKey):
            tp = TopicPartition(key.topic, key.partition)
            group = self.groups.get(key.group_id)
            if level is not None and group is not None and not group.is_share_type and tp in group.partitions:
                advances.add(tp, Gauge("committed", group_id=key.group_id), group.partitions[tp].committed, level.offset, now_ms)

    def apply_offsets(self, levels: LevelChanges, change: ChangeSet) -> None:
        """Apply updates to committed offsets and to share groups' in-flight records."""
        for key, level in levels.of(InFlightKey):
            reports = self._flights.setdefault(place := (key.group_id, key.topic, key.partition), {})
            reports.pop(key.node_id, None)
            if level is not None:
                reports[key.node_id] = level
            elif not reports:
                del self._flights[place]
        for offset_key, offset in levels.of(GroupOffsetKey):
            self._update_offset(offset_key.group_id, TopicPartition(offset_key.topic, offset_key.partition), offset, change)

    def _update_offset(self, group_id: str, tp: TopicPartition, level: GroupOffsetLevel | None, change: ChangeSet) -> None:
        """Apply a committed offset update. ``level`` is None if the offset expired or was deleted."""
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
            if group.coordinator_id < 0 and not group.partitions:
                # The group was known only by its offsets. A share coordinator's report can arrive after the group has been deleted.
                self._colors.release(self.groups.pop(group_id))
                change.touch_group(group_id)
            return
        if place is None:
            place = group.partitions[tp] = GroupPartition(tp.topic, tp.partition)
            self._colors.give(group, tp.topic)
            change.parts.add(Part.GROUPS)
        if level.offset != place.committed and not self.is_fetching_times:
            self.record_times.pop((group_id, tp), None)
        if level.commit_ms < place.first_assigned_at_ms and place.first_end_offset < 0:
            # The assignment was only reported before the commit.
            place.first_assigned_at_ms = -1.0
        place.committed, place.commit_ms, place.metadata = level.offset, level.commit_ms, level.metadata
        change.parts.add(Part.LAG)
        change.groups.add(group_id)

    def coordinator_changed(self, node_id: int, *, is_gone: bool, change: ChangeSet) -> None:
        """Handle a broker going down or coming back. While it is down, its groups have no coordinator."""
        for group in self.groups.values():
            if group.coordinator_id == node_id and group.is_orphaned != is_gone:
                group.is_orphaned = is_gone
                change.touch_group(group.group_id)

    def forget_topic(self, topic: str, change: ChangeSet) -> None:
        """Drop the state of a deleted topic."""
        for group in self.groups.values():
            for tp in [tp for tp in group.partitions if tp.topic == topic]:
                del group.partitions[tp]
                change.touch_group(group.group_id)
        for tp in [tp for tp in self._watermarks if tp.topic == topic]:
            del self._watermarks[tp]
        for key in [key for key in self.record_times if key[1].topic == topic]:
            del self.record_times[key]

    def sample(self, topics: Mapping[str, Topic], now_ms: float, change: ChangeSet) -> None:
        """Compute each group's lag and append it to the group's lag history."""
        for group in self.groups.values():
            lag = 0
            lag_ms = 0.0
            measured_count = 0
            is_unmeasured = False
            group.is_lag_ms_lower_bound = False
            for tp, place in group.partitions.items():
                watermarks = self._update_watermarks(tp, topics, now_ms)
                done = self._update_share_start_offset(group, place, topics) if group.is_share_type else 0
                measured_count += place.committed >= 0 and watermarks is not None
                if watermarks is None:
                    place.sampled = place.committed, -1
                    group.is_lag_ms_lower_bound |= place.committed >= 0
                    # A topic that is not listed is hidden from this user if it is assigned, and has been deleted otherwise.
                    is_unmeasured |= place.committed >= 0 if tp.topic in topics else bool(place.member_id)
                    continue
                if place.first_end_offset < 0:
                    place.first_end_offset = watermarks.last
                is_before_samples = 0 <= place.committed < watermarks.first
                if is_before_samples or group.is_share_type or place.sampled != (place.committed, watermarks.last):
                    written_ms = self.record_times.get((group.group_id, tp), (-1, -1))[1] if is_before_samples else -1
                    group.is_lag_ms_lower_bound |= is_before_samples and written_ms < 0
                    _record_lag(place, watermarks, written_ms, now_ms, done)
                if place.lag:
                    place.lag_ms = max(now_ms - place.behind_since_ms, 0.0)
                    lag, lag_ms = lag + place.lag, max(lag_ms, place.lag_ms)
            if not is_unmeasured:
                group.unmeasured_since_ms = -1.0
            elif group.unmeasured_since_ms < 0:
                group.unmeasured_since_ms = now_ms
            if group.partitions:
                if measured_count != group.measured_count:
                    # A partition's lag is unknown until it has a committed offset and a high watermark, at which point the total lag jumps.
                    # Reset the history, so that the jump is not mistaken for a trend.
                    group.measured_count = measured_count
                    group.lag_history = TimeSeries()
                    change.groups.add(group.group_id)
                group.lag_history.add(now_ms, lag)
                group.sample_times.add(now_ms)
                change.parts.add(Part.LAG)
                if lag != group.lag or lag_ms != group.lag_ms:
                    change.groups.add(group.group_id)
            group.lag, group.lag_ms = lag, lag_ms

    def _update_share_start_offset(self, group: Group, place: GroupPartition, topics: Mapping[str, Topic]) -> int:
        """Update a share group's start offset from the partition leader, whose value is more recent than the coordinator's. Returns the
        number of acknowledged or archived records beyond the start offset.
        """
        partition = topics[place.topic].partitions.get(place.partition) if place.topic in topics else None
        if partition is None or (flight := self.in_flight_records(group.group_id, partition)) is None:
            return 0
        place.committed = flight.start_offset
        return flight.count("acknowledged", "archived")

    def _update_watermarks(self, tp: TopicPartition, topics: Mapping[str, Topic], now_ms: float) -> _Watermarks | None:
        topic = topics.get(tp.topic)
        partition = topic.partitions.get(tp.partition) if topic is not None else None
        watermarks = self._watermarks.get(tp)
        if partition is None or (high_watermark := partition.high_watermark) < 0:
            return watermarks
        if watermarks is None:
            watermarks = self._watermarks[tp] = _Watermarks()
        if high_watermark != watermarks.last:
            watermarks.add(now_ms, high_watermark)
        return watermarks


def _transition_to(group: Group, state: str, at_ms: float) -> None:
    """Move a group to a new state, and record the start of a rebalance unless one is already in progress."""
    was_rebalancing, group.state = group.is_rebalancing, state
    if group.is_rebalancing and not was_rebalancing:
        group.rebalance_began_ms = at_ms


def _record_lag(place: GroupPartition, watermarks: _Watermarks, written_ms: float, now_ms: float, done: int) -> None:
    """Record the lag of one partition.

    :param written_ms: the timestamp of the record at the committed offset, or -1 if unknown.
    :param done: the number of offsets past the committed offset that should not count as lag.
    """
    place.sampled = place.committed, watermarks.last
    lag = offset_lag(place.committed, watermarks.last - done)
    since_ms = watermarks.passed_at(place.committed) if lag else -1.0
    if written_ms >= 0:
        since_ms = min(since_ms, written_ms)
    if (lag, since_ms) != (place.lag, place.behind_since_ms) or not place.lag_changes.length:
        place.lag, place.lag_ms, place.behind_since_ms = lag, 0.0, since_ms
        place.lag_changes.add(now_ms, lag, since_ms)


def lag_samples(group: Group, place: GroupPartition) -> Iterator[tuple[float, int, float]]:
    """Yield one partition's lag samples for the last two minutes, as (time, lag in records, lag in ms)."""
    changes, times = place.lag_changes, group.sample_times
    _, lags, since_ms = changes.columns
    last_ms = times.columns[0][times.length - 1] if times.length else 0.0
    for at_ms in times.columns[0][times.rows_up_to(0, last_ms - HISTORY_POINTS_MAX * SAMPLE_INTERVAL_MS) : times.length]:
        if (row := changes.rows_up_to(0, at_ms) - 1) >= 0:
            yield at_ms, lags[row], max(at_ms - since_ms[row], 0.0) if lags[row] else 0.0


def has_offsets(group: Group) -> bool:
    """Whether a group has committed any offsets. If it has not, its lag is unknown rather than 0."""
    return any(place.committed >= 0 for place in group.partitions.values())


def has_measured_lag(group: Group) -> bool:
    """Whether the lag of any of a group's partitions is known."""
    return any(place.is_lag_known for place in group.partitions.values())


def offset_lag_words(places: Iterable[GroupPartition]) -> str:
    """Format the total offset lag of some partitions with its name. Empty if none has a committed offset."""
    lag = offset_lag_of(places)
    return "" if lag is None else lag.words


def group_words(group: Group) -> str:
    """The status line shown below a group's name."""
    first = tr("{name} assignor").format(name=group.protocol) if group.state_text == "Stable" and group.protocol else group.sign.word
    if group.is_share_type and group.state_text == "Stable":
        first = tr("share group")
    parts = (first, offset_lag_words(group.partitions.values()), group.lag_time_words if has_measured_lag(group) else "")
    return " · ".join(filter(None, parts))
