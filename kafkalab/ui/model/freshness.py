"""Says how current and how complete the data of an attached cluster is."""

from __future__ import annotations

from typing import Final

from kafkalab.ui.language import tr, translatable
from kafkalab.ui.model.attached_cluster import AttachedModel
from kafkalab.ui.model.cluster import ClusterModel

LIVE_AGE_MAX_MS: Final = 4_000
_DATA_OF_API: Final = {
    "ListGroups": translatable("Groups"),
    "OffsetFetch": translatable("Committed offsets"),
    "DescribeShareGroupOffsets": translatable("Committed offsets"),
    "ListOffsets": translatable("End offsets and lag"),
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


def missing_data(cluster: ClusterModel) -> list[str]:
    """Return one line for each request that the cluster rejects, with the data that it would provide."""
    if not isinstance(cluster, AttachedModel) or cluster.contact is None:
        return []
    # All other requests describe one type of group.
    return [f"{tr(_DATA_OF_API[api]) if api in _DATA_OF_API else tr('Groups')} ({api}: {error})" for api, error in cluster.contact.gaps]
