"""Says how current and how complete the data of an attached cluster is."""

from typing import Final

from kafkalab.ui.language import tr, translatable
from kafkalab.ui.model.attached_cluster import AttachedModel
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Group

LIVE_AGE_MAX_MS: Final = 4_000
_DATA_OF_API: Final = {
    "ListGroups": translatable("Groups"),
    "OffsetFetch": translatable("Committed offsets"),
    "DescribeShareGroupOffsets": translatable("Committed offsets"),
    "ListOffsets": translatable("End offsets and lag"),
    "Fetch": translatable("Records and first statuses"),
    "DescribeLogDirs": translatable("Sizes on disk"),
    "DescribeConfigs": translatable("Topic configs"),
    "DescribeQuorum": translatable("Controllers"),
    "ListPartitionReassignments": translatable("Reassignments"),
    "DescribeTopicPartitions": translatable("Eligible leader replicas"),
    **dict.fromkeys(("ListTransactions", "DescribeTransactions", "DescribeProducers"), translatable("Transactions")),
}


def stale_age_ms(cluster: ClusterModel) -> float | None:
    """Return the age of the shown data, or None if it is recent enough to be called live."""
    if isinstance(cluster, AttachedModel) and cluster.data_age_ms > LIVE_AGE_MAX_MS:
        return cluster.data_age_ms
    return None


def known_until_ms(cluster: ClusterModel) -> float:
    """Return the current time, or the time of the last contact while an attached cluster is unreachable."""
    if isinstance(cluster, AttachedModel) and cluster.loss is not None and cluster.contact is not None:
        return cluster.contact.at_ms
    return cluster.now_ms


def why_no_topics(cluster: ClusterModel) -> str:
    """Explain an empty list of topics. Kafka leaves out the topics that a user may not describe, without an error."""
    if cluster.can("read_freely"):
        return tr("There are no topics yet.")
    return tr("There are no topics, or this user may not describe them.")


def hidden_topics(cluster: ClusterModel, group: Group) -> list[str]:
    """Return the topics that are assigned to a group's members, but that an attached cluster does not list."""
    if cluster.can("read_freely"):
        return []
    return sorted(group.assigned_topics - cluster.topics.keys())


def are_offsets_denied(cluster: ClusterModel) -> bool:
    """Whether an attached cluster rejects the request for some group's committed offsets."""
    if not isinstance(cluster, AttachedModel) or cluster.contact is None:
        return False
    return any(api in ("OffsetFetch", "DescribeShareGroupOffsets") for api, _ in cluster.contact.gaps)


def missing_data(cluster: ClusterModel) -> list[str]:
    """Return one line for each request that the cluster rejects, with the data that it would provide."""
    if not isinstance(cluster, AttachedModel) or cluster.contact is None:
        return []
    # All other requests describe one type of group.
    return [f"{tr(_DATA_OF_API[api]) if api in _DATA_OF_API else tr('Groups')} ({api}: {error})" for api, error in cluster.contact.gaps]
