"""Words the statuses of an attached cluster's groups as entries."""

from collections.abc import Iterator
from typing import Final

from kafkalab.analysis.applications.verdicts import NOT_PROOF
from kafkalab.analysis.ranking import TROUBLE_RANKS, Rank, group_rank, ranked_groups
from kafkalab.analysis.telemetry.group_statuses import GroupStatus, Rewind
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.ui.language import tr, tr_message, translatable, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Group
from kafkalab.ui.model.diagnoses.notice import NoticeAction
from kafkalab.ui.model.freshness import known_until_ms
from kafkalab.ui.model.ranking.entry import Entry, Resolved
from kafkalab.ui.model.ranking.of_groups import open_transaction_entry
from kafkalab.ui.model.ranking.resolved import PAST_STATES
from kafkalab.ui.model.state.group_statuses import problem_sign
from kafkalab.ui.theme.formats import format_clock_second, format_offset, format_span

_CERTAIN: Final = {
    "stuck": translatable("{group} is stuck, and has not committed past offset {offset} of {partition}."),
    "stopped": translatable("{group} has stopped at offset {offset} of {partition}, and records are waiting."),
    "rebalancing": translatable("{group} keeps rebalancing, and does not get past offset {offset} of {partition}."),
    "waiting": translatable("{group} is blocked by an open transaction."),
    "falling-behind": translatable("{group} is falling behind on {topic}."),
    "abandoned": translatable("{group} looks abandoned."),
}
_UNCERTAIN: Final = {
    "stuck": translatable("{group} may be stuck, and has not committed past offset {offset} of {partition}."),
    "stopped": translatable("{group} has no member for {topic}, and records are waiting from offset {offset} of {partition}."),
    "rebalancing": translatable("{group} keeps rebalancing."),
    "waiting": _CERTAIN["waiting"],
    "falling-behind": translatable("{group} may be falling behind on {topic}."),
    "abandoned": _CERTAIN["abandoned"],
}


def status_entries(cluster: ClusterModel) -> list[Entry]:
    """Return an entry for each group with a problem, and then one for each group whose offsets moved backward."""
    groups = cluster.groups
    statuses = {name: status for name, status in cluster.group_tracker.statuses.by_group.items() if name in groups}
    entries = [_status_entry(cluster, groups[name], statuses[name], rank) for name, rank in ranked_groups(statuses).items()]
    return entries + [_rewind_entry(cluster, groups[name], status.rewind) for name, status in statuses.items() if status.rewind is not None]


def resolved_statuses(cluster: ClusterModel) -> Iterator[Resolved]:
    for past in cluster.group_tracker.statuses.past:
        status = past.status
        rank = group_rank(status)
        if rank is not None:
            key = (past.group_id, status.since_ms, past.until_ms)
            text = tr(PAST_STATES[status.status]).format(name=past.group_id) + "\n" + _headline(past.group_id, status)
            yield Resolved(key, rank, status.since_ms, past.until_ms, text, past.worst_ms)


def _status_entry(cluster: ClusterModel, group: Group, status: GroupStatus, rank: Rank) -> Entry:
    partition = cluster.partition(status.topic, status.partition)
    if status.status == "waiting" and partition is not None and status.record is not None:
        return open_transaction_entry(cluster, group, partition, status.record.offset, status.since_ms)
    sign = problem_sign(status)
    oddity = "" if status.record is None else tr_message(status.record.oddity)
    caution = tr_message(NOT_PROOF) if oddity and not status.is_only_suspect else ""
    sentences = (oddity, caution, *_evidence(status, known_until_ms(cluster)), tr_message(status.doubt))
    return Entry(
        key=(group.link, "status"),
        rank=rank,
        title=group.group_id,
        headline=_headline(group.group_id, status),
        cause=" ".join(filter(None, sentences)),
        label=tr("abandoned") if sign is None else sign.word,
        since_ms=0.0 if sign is None else status.since_ms,
        actions=_actions(cluster, group, TopicPartition(status.topic, status.partition), _waiting_offset(group, status)),
        marked=frozenset({group.link}),
    )


def _headline(group_id: str, status: GroupStatus) -> str:
    text = tr((_CERTAIN if status.is_certain else _UNCERTAIN)[status.status])
    offset = "" if status.record is None else format_offset(status.record.offset)
    return text.format(group=group_id, topic=status.topic, partition=TopicPartition(status.topic, status.partition), offset=offset)


def _evidence(status: GroupStatus, now_ms: float) -> Iterator[str]:
    """Yield what was observed, and what is inferred from a timestamp."""
    seen = format_clock_second(status.seen_since_ms)
    record = status.record
    if status.began_earlier and record is not None and record.timestamp_ms is not None and record.timestamp_ms < status.seen_since_ms:
        yield tr("By its timestamp, the next record has waited for {span}.").format(span=format_span(now_ms - record.timestamp_ms))
    if status.status == "stuck":
        yield tr("The committed offset has not moved since KafkaLab saw records waiting at {time}.").format(time=seen)
        if count := status.other_partitions:
            yield trn("{n} other partition has stalled too.", "{n} other partitions have stalled too.", count)
    elif status.status == "stopped" and status.is_certain:
        yield tr("KafkaLab saw it at work, but it now has no consumer for {topic}.").format(topic=status.topic)
    elif status.status == "rebalancing":
        yield tr("It has not stayed stable since {time}.").format(time=seen)
    elif status.status == "falling-behind":
        yield tr("It commits offsets, but records arrive faster than it processes them.")
    elif status.status == "abandoned":
        yield tr("It has no members, and the records after its offsets in {topic} are old or deleted.").format(topic=status.topic)
    if status.is_overtaken:
        yield tr("Retention has deleted records that it had not committed, so its lag understates the problem.")
    if status.is_restarting:
        yield tr("Its members keep being replaced, so they may be crashing or timing out on this record.")


def _waiting_offset(group: Group, status: GroupStatus) -> int | None:
    if status.record is not None:
        return status.record.offset if status.record.odd_offset is None else status.record.odd_offset
    place = group.partitions.get(TopicPartition(status.topic, status.partition))
    return None if place is None or place.committed < 0 else place.committed


def _rewind_entry(cluster: ClusterModel, group: Group, rewind: Rewind) -> Entry:
    partition = TopicPartition(rewind.topic, rewind.partition)
    text = tr("The committed offset of {group} in {partition} moved back from {old} to {new}.")
    others = rewind.partitions - 1
    sentences = (
        trn("{n} other partition moved back too.", "{n} other partitions moved back too.", others) if others else "",
        tr("Its offsets were reset, or a consumer committed an older offset. Records may be processed again."),
    )
    return Entry(
        key=(group.link, "rewind"),
        rank=TROUBLE_RANKS["rewind"],
        title=group.group_id,
        headline=text.format(
            group=group.group_id, partition=partition, old=format_offset(rewind.old_offset), new=format_offset(rewind.new_offset)
        ),
        cause=" ".join(filter(None, sentences)),
        label=tr("rewound"),
        since_ms=rewind.at_ms,
        actions=_actions(cluster, group, partition, rewind.new_offset),
        marked=frozenset({group.link}),
        events=rewind.at_ms,
    )


def _actions(cluster: ClusterModel, group: Group, partition: TopicPartition, offset: int | None) -> tuple[NoticeAction, ...]:
    opening = NoticeAction(tr("Open {application}").format(application=group.group_id), "show", group.link)
    if offset is None or cluster.partition(*partition) is None:
        return (opening,)
    return NoticeAction(tr("Show record"), "record", group.link, (*partition, offset)), opening
