"""Determines which data of an attached cluster a page shows."""

from collections.abc import Collection

from kafkalab.cluster.attached.focus import ALL_OFFSETS, TOPICS_NAMED_MAX, Aspect, Focus
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.links import Link, LinkKind
from kafkalab.ui.shell.parts.stage import CLIENTS, CLUSTER, FLOW, NODE, TOPIC, TOPICS


def focus_of(cluster: ClusterModel, page: str, tab: str, subject: Link | None) -> Focus:
    """Return the data to keep fresh while a tab is shown. ``subject`` is the page's topic or group, if it has one."""
    if subject is not None and page == TOPIC:
        return _of_topic(cluster, subject.name)
    if subject is not None and subject.kind in (LinkKind.GROUP, LinkKind.APPLICATION) and subject.name in cluster.groups:
        return _of_groups(cluster, {subject.name}, ALL_OFFSETS.aspects | {Aspect.MEMBERS})
    if (page, tab) == (CLIENTS, "transactions"):
        return Focus(frozenset({Aspect.TRANSACTIONS}), topics=frozenset())
    if (page, tab) == (CLUSTER, "metadata"):
        return Focus(frozenset({Aspect.QUORUM}), topics=frozenset())
    if page == NODE:
        return Focus(frozenset({Aspect.WATERMARKS, Aspect.REPLICAS}))
    if page in (FLOW, CLUSTER, CLIENTS, TOPICS):
        return ALL_OFFSETS
    return Focus(topics=frozenset())


def _of_topic(cluster: ClusterModel, topic: str) -> Focus:
    readers = {name for name, group in cluster.groups.items() if any(partition.topic == topic for partition in group.partitions)}
    return _of_groups(cluster, readers, ALL_OFFSETS.aspects, also={topic})


def _of_groups(cluster: ClusterModel, groups: Collection[str], aspects: frozenset[Aspect], also: Collection[str] = ()) -> Focus:
    topics = frozenset(partition.topic for name in groups for partition in cluster.groups[name].partitions).union(also)
    return Focus(aspects, topics if len(topics) < TOPICS_NAMED_MAX else None, frozenset(groups))
