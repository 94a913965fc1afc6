"""The caption's rules for consumer groups. Does not use Qt."""

from __future__ import annotations

from collections.abc import Callable
from typing import Final, NamedTuple

from kafkalab.ui.features.flow.caption import Caption, CaptionKind, Subject
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.core.entities import Group, GroupPartition, Partition
from kafkalab.ui.model.listings.failover_outlook import RECENT_MS
from kafkalab.ui.model.listings.lags import listed_reads, readers_of
from kafkalab.ui.theme.formats import format_offset, short_name


class _Place(NamedTuple):
    position: GroupPartition
    partition: Partition


class _Reading(NamedTuple):
    """A group and its positions in the displayed topics."""

    group: Group
    name: str
    places: list[_Place]


def _rebalance(subject: Subject, reading: _Reading) -> Caption | None:
    if not reading.group.is_rebalancing:
        return None
    text = tr("{group} is rebalancing: its partitions are being divided among its consumers. A partition that moves is briefly not read.")
    return Caption(CaptionKind.REBALANCE, text.format(group=reading.name))


def _unread(subject: Subject, reading: _Reading) -> list[_Place]:
    """Return the partitions whose new records the group is not fetching."""
    lagging = [place for place in reading.places if place.position.lag]
    if not lagging or not reading.group.members:
        return lagging
    readers = readers_of(subject.cluster, reading.group.group_id)
    if not readers or any(reader.status not in ("stuck", "stopped") for reader in readers):
        return []
    topics = {place.partition.topic for place in reading.places}
    listed = {topic: listed_reads(readers, reading.group.group_id, topic) for topic in topics}
    # A consumer that has fetched everything, and only has not committed, is not stopped.
    return [
        place
        for place in lagging
        if (entry := listed[place.partition.topic].get(place.partition.partition)) is not None
        and entry.position < min(entry.end_offset, place.partition.high_watermark)
    ]


def _behind_log_start(subject: Subject, reading: _Reading) -> Caption | None:
    for position, partition in _unread(subject, reading):
        if 0 <= position.committed < partition.log_start_offset:
            text = tr(
                "{group} committed offset {committed} of {partition}, but the log now starts at {start}. The records in between have been "
                "deleted, so auto.offset.reset decides where it continues."
            ).format(
                group=reading.name,
                committed=format_offset(position.committed),
                partition=subject.name_of([partition]),
                start=format_offset(partition.log_start_offset),
            )
            return Caption(CaptionKind.BEHIND_LOG_START, text)
    return None


def _started_at_end(subject: Subject, reading: _Reading) -> Caption | None:
    if not reading.group.members or any(subject.now_ms - place.position.first_assigned_at_ms >= RECENT_MS for place in reading.places):
        return None
    readers = readers_of(subject.cluster, reading.group.group_id)
    has_skipped = False
    for position, partition in reading.places:
        entry = listed_reads(readers, reading.group.group_id, partition.topic).get(partition.partition)
        if entry is None or entry.first_offset < 0 or position.first_end_offset <= partition.log_start_offset:
            continue
        # The end was sampled up to a second after the consumer had looked it up.
        if entry.first_offset <= partition.log_start_offset or entry.first_offset < position.first_end_offset - partition.records.rate - 1:
            return None
        has_skipped = True
    text = tr(
        "{group} had no committed offsets and started at the end of the log, as auto.offset.reset=latest does. It reads only new records."
    )
    return Caption(CaptionKind.STARTED_AT_END, text.format(group=reading.name)) if has_skipped else None


def _is_read_without_members(subject: Subject, group: Group) -> bool:
    """Whether a running application assigns itself partitions, as Flink does, and only stores its offsets in the group."""
    return not group.protocol_type and any(reader.is_running for reader in readers_of(subject.cluster, group.group_id))


def _stopped(subject: Subject, reading: _Reading) -> Caption | None:
    # An attached cluster's fetches cannot be seen, so its groups are judged by their statuses.
    if subject.cluster.attachment is not None or not _unread(subject, reading) or _is_read_without_members(subject, reading.group):
        return None
    if reading.group.members:
        text = tr(
            "{group} is not reading, so its lag grows with each new record. The records wait in the log until retention deletes them."
        )
    else:
        text = tr("{group} has no running consumer, so its lag grows with each new record. It will continue from its committed offsets.")
    return Caption(CaptionKind.STOPPED_GROUP, text.format(group=reading.name))


def _idle_consumer(subject: Subject, reading: _Reading) -> Caption | None:
    group = reading.group
    idle = sum(not member.assignment for member in group.members)
    if not idle or group.group_type == "streams" or len(group.members) <= sum(len(member.assignment) for member in group.members):
        return None
    text = trn(
        "{group} has more consumers than partitions, so {n} is idle. Within a group, each partition is read by only one consumer.",
        "{group} has more consumers than partitions, so {n} are idle. Within a group, each partition is read by only one consumer.",
        idle,
        group=reading.name,
    )
    return Caption(CaptionKind.IDLE_CONSUMER, text)


_RULES: Final[tuple[Callable[[Subject, _Reading], Caption | None], ...]] = (
    _rebalance,
    _behind_log_start,
    _stopped,
    _started_at_end,
    _idle_consumer,
)


def group_news(subject: Subject) -> Caption | None:
    """Explain one of the groups on screen. A group that has just changed comes first, because the user has probably caused the change."""
    readings = []
    for group in sorted(subject.cluster.groups.values(), key=lambda group: (-group.since_ms, group.group_id)):
        places = [
            _Place(position, partition)
            for tp, position in sorted(group.partitions.items())
            if tp.topic in subject.topics and (partition := subject.cluster.partition(*tp)) is not None
        ]
        if places and not group.is_share_type and not group.is_orphaned:
            readings.append(_Reading(group, short_name(group.group_id), places))
    latest = [reading for reading in readings[:1] if subject.now_ms - reading.group.since_ms < RECENT_MS]
    captions = (rule(subject, reading) for batch in (latest, readings[len(latest) :]) for rule in _RULES for reading in batch)
    return next(filter(None, captions), None)
