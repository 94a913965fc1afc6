"""The entries that follow from a group's state alone, without captured requests."""

from collections.abc import Iterator
from typing import Final

from kafkalab.analysis.ranking import TROUBLE_RANKS
from kafkalab.ui.language import tr
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Group, Partition
from kafkalab.ui.model.diagnoses.notice import NoticeAction
from kafkalab.ui.model.ranking.entry import Entry
from kafkalab.ui.theme.formats import format_clock_second, format_offset, format_span

LONG_REBALANCE_MS: Final = 10_000


def group_entries(cluster: ClusterModel) -> Iterator[Entry]:
    """Yield an entry for each group that is held up, unless a warning, a rule or an outage already says why."""
    if not cluster.can("see_requests"):
        # An attached cluster's groups have statuses instead.
        return
    explained = {finding.group for finding in cluster.findings if finding.is_warning and not finding.is_resolved}
    for problem in cluster.problems:
        if problem.state == "waiting":
            explained.update(cluster.applications[problem.application].groups)
    for group in cluster.groups.values():
        if group.group_id in explained or group.is_orphaned:
            continue
        if group.is_rebalancing and 0 <= group.rebalance_began_ms <= cluster.gaps.moved(cluster.now_ms, -LONG_REBALANCE_MS):
            yield _long_rebalance(cluster, group)
        elif group.members and (partition := _blocked_partition(cluster, group)) is not None:
            yield open_transaction_entry(cluster, group, partition, partition.last_stable_offset, partition.held_since_ms)


def _long_rebalance(cluster: ClusterModel, group: Group) -> Entry:
    span = format_span(cluster.gaps.span_ms(group.rebalance_began_ms, cluster.now_ms))
    if group.state == "PreparingRebalance":
        cause = tr("The coordinator waits until every member has rejoined or timed out.")
    else:
        cause = tr("Not every member has its new assignment yet.")
    return Entry(
        key=group.link,
        rank=TROUBLE_RANKS["long-rebalance"],
        title=group.group_id,
        headline=tr("{group} has been rebalancing for {span}.").format(group=group.group_id, span=span),
        cause=cause,
        label=group.sign.word,
        since_ms=group.rebalance_began_ms,
        actions=(NoticeAction(tr("Why?"), "why", group.link),),
        marked=frozenset({group.link}),
    )


def _blocked_partition(cluster: ClusterModel, group: Group) -> Partition | None:
    for tp, place in group.partitions.items():
        partition = cluster.partition(*tp)
        if partition is not None and partition.is_held_long and place.committed == partition.last_stable_offset:
            return partition
    return None


def open_transaction_entry(cluster: ClusterModel, group: Group, partition: Partition, offset: int, first_seen_ms: float) -> Entry:
    """Say which transaction blocks a group at ``offset``, and since when."""
    holder = cluster.transaction_of(partition)
    if holder is not None and holder.is_open and holder.started_ms >= 0:
        since_ms = float(holder.started_ms)
        text = tr("{transaction}, open since {time}, is blocking read_committed consumers of {partition} at offset {offset}.")
    else:
        since_ms = first_seen_ms
        text = tr(
            "{transaction} (first seen at {time}) is preventing read_committed consumers from reading {partition} from "
            "offset {offset} onward."
        )
    cause = text.format(
        transaction=tr("A transaction") if holder is None else holder.transactional_id,
        partition=partition.topic_partition,
        offset=format_offset(offset),
        time=format_clock_second(since_ms),
    )
    return Entry(
        key=group.link,
        rank=TROUBLE_RANKS["open-transaction"],
        title=group.group_id,
        headline=tr("{group} is blocked by an open transaction.").format(group=group.group_id),
        cause=cause,
        label=tr("open transaction"),
        since_ms=since_ms,
        actions=() if holder is None else (NoticeAction(tr("Show transaction"), "show", holder.link),),
        marked=frozenset({group.link}),
    )
