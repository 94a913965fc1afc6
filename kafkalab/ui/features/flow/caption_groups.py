"""The caption's rules for consumer groups. Does not use Qt."""

from collections.abc import Callable, Iterable, Sequence
from typing import Final, NamedTuple

from kafkalab.client.built_in_names import DEMO_APPLICATIONS
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.ui.features.flow.caption import NEWS_MS, Caption, CaptionKind, Subject, countdown_words, sentences
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.core.entities import Group, GroupPartition, Partition
from kafkalab.ui.model.core.rebalances import RebalanceLog
from kafkalab.ui.model.listings.built_in_groups import is_built_in_group
from kafkalab.ui.model.listings.failover_outlook import RECENT_MS
from kafkalab.ui.model.listings.lags import listed_reads, readers_of
from kafkalab.ui.model.listings.silent_members import silent_members
from kafkalab.ui.theme.formats import format_offset, short_name

MOVES_NAMED_MAX: Final = 2
FORMING_MS: Final = 5_000.0
"""The demo's consumers all join within this time."""


class _Place(NamedTuple):
    position: GroupPartition
    partition: Partition


class _Reading(NamedTuple):
    """A group and its positions in the displayed topics."""

    group: Group
    name: str
    places: list[_Place]


def _shown(subject: Subject, assignment: Iterable[tuple[str, int]]) -> list[Partition]:
    return subject.shown_of({TopicPartition(*each) for each in assignment if subject.cluster.partition(*each) is not None})


def _silent_member(subject: Subject, reading: _Reading) -> Caption | None:
    group = reading.group
    if not (silent := silent_members(subject.cluster, group, subject.now_ms)):
        return None
    member, left_ms = silent[0]
    owned = _shown(subject, member.assignment)
    if not owned:
        outlook = tr("In {time} its session will expire, and {group} will remove it.")
    elif len(silent) < len(group.members):
        outlook = tr("In {time} its session will expire, and the rest of {group} will take over {partitions}.")
    else:
        outlook = tr("In {time} its session will expire. {group} has no other consumer to take over {partitions}.")
    text = sentences(
        tr("{member} has stopped sending heartbeats.").format(member=short_name(group.member_names[member.member_id])),
        outlook.format(time=countdown_words(left_ms), group=reading.name, partitions=subject.name_of(owned) if owned else ""),
    )
    return Caption(CaptionKind.SILENT_MEMBER, text)


def _owned_before(group: Group, log: RebalanceLog, member_id: str) -> Sequence[tuple[str, int]]:
    """Return what a consumer had before the last rebalance, even if it has rejoined with a new member id."""
    before = log.rebalances[-1].before
    if member_id in before:
        return before[member_id].owned
    if (origin := log.origins.get(member_id)) is None:
        return ()
    gone = before.keys() - {member.member_id for member in group.members}
    return [each for key in gone if key in log.origins and log.origins[key].name == origin.name for each in before[key].owned]


def _is_demo_starting(subject: Subject, group: Group) -> bool:
    """Whether the demo's own consumers are joining their empty group. The user has done nothing that would need explaining."""
    log = subject.cluster.group_tracker.rebalance_logs.get(group.group_id)
    if log is None or not log.rebalances or any(member.client_id not in DEMO_APPLICATIONS for member in group.members):
        return False
    began_ms = log.rebalances[-1].began_ms
    return bool(group.members) and any(not each.before and began_ms - each.began_ms < FORMING_MS for each in log.rebalances)


def _rebalanced(subject: Subject, reading: _Reading) -> Caption | None:
    group = reading.group
    log = subject.cluster.group_tracker.rebalance_logs.get(group.group_id)
    last = log.rebalances[-1] if log is not None and log.rebalances else None
    if log is None or last is None or last.ended_ms is None or not last.before or not 0 <= subject.now_ms - last.ended_ms < NEWS_MS:
        return None
    if _is_demo_starting(subject, group):
        return None
    has_expired = any(step.silent_ms for _, step in last.steps)
    moves = []
    for member in group.members:
        before = _owned_before(group, log, member.member_id)
        if gained := _shown(subject, set(member.assignment).difference(before)):
            name = short_name(group.member_names[member.member_id])
            moves.append(tr("{member} has taken over {partitions}.").format(member=name, partitions=subject.name_of(gained)))
    if not moves:
        return None
    if len(moves) > MOVES_NAMED_MAX:
        moves = [tr("Its partitions have been divided among {count} consumers.").format(count=len(group.members))]
    text = tr("A consumer's session has expired, so {group} has rebalanced.") if has_expired else tr("{group} has rebalanced.")
    return Caption(CaptionKind.REBALANCED, sentences(text.format(group=reading.name), *moves))


def _slow(subject: Subject, reading: _Reading) -> Caption | None:
    is_lagging = any(place.position.lag for place in reading.places)
    if not is_lagging or all(reader.status != "falling-behind" for reader in readers_of(subject.cluster, reading.group.group_id)):
        return None
    text = tr("{group} reads more slowly than records arrive, so its lag grows. Producers and other groups do not wait for it.")
    return Caption(CaptionKind.SLOW_GROUP, text.format(group=reading.name))


def _rebalance(subject: Subject, reading: _Reading) -> Caption | None:
    if not reading.group.is_rebalancing or _is_demo_starting(subject, reading.group):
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
    if not subject.cluster.can("see_requests") or not _unread(subject, reading) or _is_read_without_members(subject, reading.group):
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


_Rule = Callable[[Subject, _Reading], Caption | None]
_CHANGES: Final[tuple[_Rule, ...]] = (_silent_member, _rebalance, _rebalanced)
_STATES: Final[tuple[_Rule, ...]] = (_behind_log_start, _stopped, _slow, _started_at_end, _idle_consumer)


class GroupNews(NamedTuple):
    change: Caption | None  # what a group is going through
    state: Caption | None  # what lasts


def _first(subject: Subject, rules: Sequence[_Rule], readings: Sequence[_Reading]) -> Caption | None:
    for rule in rules:
        for reading in readings:
            if (caption := rule(subject, reading)) is None:
                continue
            group = reading.group
            if not is_built_in_group(subject.cluster, group.group_id):
                return caption
            readers = (each.link for each in subject.cluster.applications.values() if group.group_id in each.groups)
            return caption._replace(about=frozenset({group.link, *readers}))
    return None


def group_news(subject: Subject) -> GroupNews:
    """Explain the groups on screen. A group that has just changed comes first, because the user has probably caused the change."""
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
    state = _first(subject, _STATES, latest) or _first(subject, _STATES, readings[len(latest) :])
    return GroupNews(_first(subject, _CHANGES, readings), state)
