"""Builds quorum requests from the fields that a test specifies."""

from typing import Any

from kafkalab.engine.common.ids import METADATA_TOPIC


def partition_request(cluster_id: str | None, partition: dict[str, Any], **fields: Any) -> dict[str, Any]:
    """A Vote, BeginQuorumEpoch or EndQuorumEpoch request."""
    return {
        "cluster_id": cluster_id,
        "topics": [{"topic_name": METADATA_TOPIC, "partitions": [{"partition_index": 0, **partition}]}],
        **fields,
    }
