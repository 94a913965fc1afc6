"""The entries about the cluster: an outage with its symptoms, and a schema registry that does not run."""

from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from kafkalab.analysis.ranking import TROUBLE_RANKS, outage_rank
from kafkalab.ui.language import tr, tr_message, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Group, Node, Topic
from kafkalab.ui.model.core.links import SCHEMAS, Link, LinkKind
from kafkalab.ui.model.core.states import NODE_SIGNS, NodeState
from kafkalab.ui.model.diagnoses.notice import NoticeAction
from kafkalab.ui.model.diagnoses.trouble import below_min_isr, is_below_min_isr
from kafkalab.ui.model.ranking.entry import Entry
from kafkalab.ui.model.state.episodes import OutageEpisode
from kafkalab.ui.theme.formats import join_names

OUTAGE: Final = "outage"


def cluster_entries(cluster: ClusterModel) -> Iterator[Entry]:
    if (outage := _outage(cluster) or _polled_outage(cluster)) is not None:
        yield outage
    else:
        yield from (_blocked_start(node) for node in cluster.nodes.values() if node.obstacle)
    if cluster.schema_registry is not None and cluster.schema_registry.failure:
        page = Link.place(SCHEMAS)
        yield Entry(
            key=SCHEMAS,
            rank=TROUBLE_RANKS["registry-down"],
            title=tr("Schema registry"),
            headline=tr("The schema registry is not running."),
            cause=tr_message(cluster.schema_registry.failure),
            label=tr("not running"),
            actions=(NoticeAction(tr("Change registry port…"), "registry.port", page),),
            marked=frozenset({page}),
        )


def _outage(cluster: ClusterModel) -> Entry | None:
    notice = cluster.notice
    rank = cluster.outage_rank
    if notice is None or rank is None:
        return None
    away = [node for _, node in sorted(cluster.nodes.items()) if node.state not in (NodeState.IN_SERVICE, NodeState.STARTING)]
    remedies = [action for action in notice.actions if action.is_command]
    showing = [NoticeAction(tr("Show {node}").format(node=node.name), "show", node.link) for node in away[:1]]
    episode = cluster.episodes.outage
    loss = loss_so_far(cluster) if away else ""
    return Entry(
        key=OUTAGE,
        rank=rank,
        title=join_names([node.title for node in away]) or tr("Cluster"),
        headline=notice.headline,
        cause=f"{notice.detail} {loss}".strip(),
        since_ms=0.0 if episode is None else episode.since_ms,
        actions=(*remedies, *showing, *(action for action in notice.actions if action not in remedies)),
        marked=frozenset({node.link for node in away} or {Link.cluster()}),
    )


def _polled_outage(cluster: ClusterModel) -> Entry | None:
    """Describe an attached cluster's offline and under-replicated partitions. Their cause and start are unknown."""
    if cluster.can("see_node_states") or not (cluster.leaderless or cluster.under_replicated):
        return None
    sentences = []
    if count := sum(not cluster.topics[each.topic].internal for each in cluster.leaderless):
        sentences.append(trn("{n} partition has no leader.", "{n} partitions have no leader.", count))
    elif cluster.leaderless:
        sentences.append(tr("A partition of an internal topic has no leader."))
    lacking = cluster.under_replicated - cluster.leaderless
    if count := sum(not cluster.topics[each.topic].internal for each in lacking):
        sentences.append(trn("{n} partition is under-replicated.", "{n} partitions are under-replicated.", count))
    elif not sentences:
        sentences.append(tr("An internal topic is under-replicated."))
    has_stopped_work = cluster.leaderless or below_min_isr(cluster.topics, lacking)
    return Entry(
        key=OUTAGE,
        rank=outage_rank(has_stopped_work=bool(has_stopped_work)),
        title=tr("Cluster"),
        headline=" ".join(sentences),
        marked=frozenset({Link.cluster()}),
    )


def loss_so_far(cluster: ClusterModel) -> str:
    """Like :func:`loss_words`, for the current outage. A loss shows only once every partition has a leader again."""
    episode = cluster.episodes.outage
    return "" if episode is None or cluster.leaderless or not cluster.can("see_node_states") else loss_words(episode)


def loss_words(episode: OutageEpisode) -> str:
    """Say whether any acknowledged record in the cluster was lost during an outage. Empty if the ledger cannot tell."""
    if episode.lost:
        return trn("{n} acknowledged record was lost.", "{n} acknowledged records were lost.", episode.lost)
    return tr("No acknowledged record was lost.") if episode.is_loss_known else ""


def _blocked_start(node: Node) -> Entry:
    return Entry(
        key=node.link,
        rank=TROUBLE_RANKS["start-blocked"],
        title=node.title,
        headline=node_state_words(node),
        cause=node.obstacle,
        actions=(NoticeAction(tr("Show {node}").format(node=node.name), "show", node.link),),
        marked=frozenset({node.link}),
    )


def node_state_words(node: Node) -> str:
    return tr("{node} is not online: {state}.").format(node=node.title, state=NODE_SIGNS[node.state].word)


def outage_at(cluster: ClusterModel, outage: Entry, link: Link) -> Entry | None:
    """Reword the outage for the page of a node, topic or group. Return None if the outage does not affect that item."""
    if link.kind is LinkKind.NODE:
        return _at_node(cluster, outage, cluster.nodes[link.node_id])
    if link.kind is LinkKind.TOPIC:
        return _at_topic(outage, cluster.topics[link.name])
    if link.kind is LinkKind.GROUP:
        return _at_group(cluster, outage, cluster.groups[link.name])
    return outage if link.kind is LinkKind.CLUSTER else None


def _at_node(cluster: ClusterModel, outage: Entry, node: Node) -> Entry | None:
    if node.state is NodeState.IN_SERVICE or (node.state is NodeState.STARTING and not node.obstacle):
        return None
    actions = [NoticeAction(tr("Show the failover"), "show", Link.failover()), NoticeAction(tr("Why?"), "why", node.link)]
    if node.state is NodeState.PAUSED:
        actions.insert(0, NoticeAction(tr("Resume {node}").format(node=node.name), "resume", node.link))
    elif cluster.faults.of(node.node_id):
        actions.insert(0, NoticeAction(tr("Heal"), "heal", node.link))
    cause = node.obstacle if node.state is NodeState.STARTING else outage.cause
    return replace(outage, headline=node_state_words(node), cause=cause, actions=tuple(actions))


def _at_topic(outage: Entry, topic: Topic) -> Entry | None:
    partitions = topic.sorted_partitions
    rank = outage_rank(has_stopped_work=False)
    if hit := [partition for partition in partitions if partition.is_leaderless]:
        headline = trn(
            "{n} partition has no leader, so writes to it are blocked.",
            "{n} partitions have no leader, so writes to them are blocked.",
            len(hit),
        )
        rank = outage.rank
    elif hit := [partition for partition in partitions if is_below_min_isr(topic, partition)]:
        headline = trn(
            "{n} partition has fewer in-sync replicas than min.insync.replicas, so acks=all writes fail.",
            "{n} partitions have fewer in-sync replicas than min.insync.replicas, so acks=all writes fail.",
            len(hit),
        )
        rank = outage.rank
    elif hit := [partition for partition in partitions if partition.waits]:
        headline = trn("acks=all writes are blocked on {n} partition.", "acks=all writes are blocked on {n} partitions.", len(hit))
    elif hit := [partition for partition in partitions if partition.is_under_replicated]:
        headline = trn(
            "{n} partition is under-replicated, but reads and writes continue.",
            "{n} partitions are under-replicated, but reads and writes continue.",
            len(hit),
        )
    else:
        return None
    names = tr("Affected: {partitions}.").format(partitions=join_names([str(partition.topic_partition) for partition in hit]))
    return replace(outage, rank=rank, headline=headline, cause=f"{outage.headline} {names}" if outage.cause else names)


def _at_group(cluster: ClusterModel, outage: Entry, group: Group) -> Entry | None:
    if group.is_orphaned:
        headline = tr("{group} has no coordinator, so it cannot commit offsets or rebalance.").format(group=group.group_id)
        return replace(outage, headline=headline, cause=outage.headline)
    read = (partition for tp in group.partitions if (partition := cluster.partition(*tp)) is not None)
    if group.members and (offline := [str(partition.topic_partition) for partition in read if partition.is_leaderless]):
        text = tr("{group} cannot read {partitions} because no leader is available.")
        return replace(outage, headline=text.format(group=group.group_id, partitions=join_names(offline)), cause=outage.headline)
    return None
