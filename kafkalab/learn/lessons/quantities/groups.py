"""Provides lessons with information about consumer groups and share groups."""

from typing import Final

from kafkalab.analysis.offset_lag import offset_lag
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry.events import GroupStateChanged
from kafkalab.engine.telemetry.levels import GroupKey
from kafkalab.engine.telemetry.share import DeliveryCounts, InFlightKey
from kafkalab.learn.lessons.errors import unknown_word
from kafkalab.learn.lessons.facts import Facts
from kafkalab.learn.lessons.quantities.table import Value, quantity
from kafkalab.learn.lessons.quantities.topics import partitions_at


@quantity("members", "GROUP")
def members(facts: Facts, group: str) -> Value:
    """The number of members in a group."""
    return 0 if (found := facts.snapshot.groups.get(group)) is None else len(found.members)


@quantity("idle-members", "GROUP")
def idle_members(facts: Facts, group: str) -> Value:
    """The number of members in a stable group that have no assigned partitions."""
    found = facts.snapshot.groups.get(group)
    return None if found is None or found.state != "Stable" else sum(not member.assignment for member in found.members)


@quantity("group-state", "GROUP", words=("Empty", "PreparingRebalance", "CompletingRebalance", "Assigning", "Reconciling", "Stable"))
def group_state(facts: Facts, group: str) -> Value:
    """The state of a group."""
    return None if (found := facts.snapshot.groups.get(group)) is None else found.state


@quantity("group-leader", "GROUP")
def group_leader(facts: Facts, group: str) -> Value:
    """The client id of a classic group's leader, which is the member that computes the partition assignment."""
    if (level := facts.view.get(GroupKey(group))) is None:
        return None
    return next((member.client_id for member in level.members if member.member_id == level.leader_id), None)


@quantity("generation", "GROUP")
def generation(facts: Facts, group: str) -> Value:
    """The group's generation or, with the newer group protocols, its group epoch."""
    return None if (found := facts.snapshot.groups.get(group)) is None else found.generation


def _commits(facts: Facts, group: str, place: str) -> list[int | None]:
    offsets = {} if (found := facts.snapshot.groups.get(group)) is None else found.committed
    return [offsets.get(TopicPartition(partition.topic, partition.partition)) for partition in partitions_at(facts, place)]


@quantity("committed", "GROUP PLACE")
def committed(facts: Facts, group: str, place: str) -> Value:
    """The sum of the committed offsets."""
    offsets = [offset for offset in _commits(facts, group, place) if offset is not None]
    return sum(offsets) if offsets else None


@quantity("lag", "GROUP PLACE")
def lag(facts: Facts, group: str, place: str) -> Value:
    """The group's total offset lag, relative to the high watermarks. If a partition has no committed offset, its lag is measured from
    the log start offset.
    """
    leaders = [partition.replica_states.get(partition.leader) for partition in partitions_at(facts, place)]
    lags = [
        offset_lag(leader.log_start_offset if offset is None else offset, leader.high_watermark)
        for leader, offset in zip(leaders, _commits(facts, group, place), strict=True)
        if leader is not None
    ]
    return sum(lags) if lags and len(lags) == len(leaders) else None


_DELIVERIES: Final = ("held", "holders", *DeliveryCounts._fields)


def _check_metric(_group: str, _place: str, figure: str) -> None:
    if figure not in _DELIVERIES:
        raise unknown_word(figure, _DELIVERIES)


@quantity("deliveries", "GROUP PLACE FIGURE", check=_check_metric)
def deliveries(facts: Facts, group: str, place: str, figure: str) -> Value:
    """The value of one of a share group's delivery metrics. Partition leaders report these metrics while the group's members are
    fetching.
    """
    _check_metric(group, place, figure)
    levels = (
        facts.view.get(InFlightKey(partition.leader, group, partition.topic, partition.partition))
        for partition in partitions_at(facts, place)
    )
    if not (flights := [level for level in levels if level is not None]):
        return None
    if figure == "holders":
        return len({span.member_id for flight in flights for span in flight.ranges if span.state == "acquired"})
    return sum(flight.count("acquired") if figure == "held" else getattr(flight.counts, figure) for flight in flights)


@quantity("assignor", "GROUP")
def assignor(facts: Facts, group: str) -> Value:
    """The name of the group's partition assignment strategy."""
    return None if (found := facts.snapshot.groups.get(group)) is None else found.protocol or None


@quantity("rebalance-ms", "GROUP")
def rebalance_ms(facts: Facts, group: str) -> Value:
    """How long the last completed rebalance took."""
    began_ms, took_ms = None, None
    for event in facts.events:
        if isinstance(event, GroupStateChanged) and event.group_id == group:
            if event.old_state in ("Stable", "Empty"):
                began_ms = event.at_ms
            if event.new_state == "Stable" and began_ms is not None:
                took_ms = round(event.at_ms - began_ms)
    return took_ms
