"""Explains a group's offset lag where the number alone would mislead."""

from collections import Counter
from collections.abc import Iterator
from typing import Final

from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Group
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.freshness import hidden_topics
from kafkalab.ui.shell.parts.page_head import Diagnosis
from kafkalab.ui.theme.formats import format_count, join_names

LASTING_LAG_MS: Final = 60_000
"""A lag that is this old is not just waiting for the next commit."""


def group_note(cluster: ClusterModel, group: Group) -> Diagnosis | None:
    if not group.members:
        return _empty_group_note(cluster, group)
    sentences = list(_lag_remarks(cluster, group))
    return Diagnosis(sentences[0], " ".join(sentences[1:]), tone=Tone.MUTED, key="lag remarks") if sentences else None


def _lag_remarks(cluster: ClusterModel, group: Group) -> Iterator[str]:
    if hidden := hidden_topics(cluster, group):
        text = tr("The offsets in {topics} are unknown. This user may lack the permission to describe topics.")
        yield text.format(topics=join_names(hidden))
    if group.status is not None and group.status.status == "ok" and group.status.doubt:
        yield tr_message(group.status.doubt)
    assigned = group.assigned_topics
    if group.is_rebalancing or not assigned:
        return
    lasting = {partition: place.lag for partition, place in group.partitions.items() if place.lag and place.lag_ms >= LASTING_LAG_MS}
    left: Counter[str] = Counter()
    for partition, lag in lasting.items():
        if partition.topic not in assigned:
            left[partition.topic] += lag
    if left:
        text = tr("No member is assigned {topics}. Earlier commits there add {lag} to the offset lag.")
        yield text.format(topics=join_names(sorted(left)), lag=format_count(left.total()))
    lags = {lag for partition, lag in lasting.items() if partition.topic in assigned}
    if lags == {1} and not cluster.can("see_requests") and group.status is None:
        yield tr("A lasting lag of 1 is usually a transaction marker, or a consumer that commits its last record's own offset.")


def _empty_group_note(cluster: ClusterModel, group: Group) -> Diagnosis | None:
    """Describe an empty group. Partitions that have no committed offset are listed separately, because they are not included in the group's
    lag.
    """
    topics = (cluster.topics[name] for name in {tp.topic for tp in group.partitions} if name in cluster.topics)
    unread = [
        partition
        for topic in topics
        for partition in topic.partitions.values()
        if partition.high_watermark > partition.log_start_offset
        and ((place := group.partitions.get(partition.topic_partition)) is None or place.committed < 0)
    ]
    if not group.lag and not unread:
        return None
    name, cause = group.group_id, ""
    headline = tr("{group} has no members, and its offset lag is {lag}.").format(group=name, lag=format_count(group.lag))
    if unread and not group.is_share_type:
        cause = tr(
            "The offset lag excludes partitions with no committed offset ({partitions}). For those partitions, auto.offset.reset "
            "determines where consumers start reading."
        ).format(partitions=join_names(sorted(str(partition.topic_partition) for partition in unread)))
    return Diagnosis(headline if group.lag else tr("{group} has no members.").format(group=name), cause, tone=Tone.MUTED, key="no members")
