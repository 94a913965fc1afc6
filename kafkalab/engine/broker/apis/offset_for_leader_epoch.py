"""OffsetForLeaderEpoch, versions 2 to 4: returns the end offset of a leader epoch, which is used for log truncation (KIP-101).

v2 adds the client's current leader epoch (KIP-320), v3 adds the replica id (-1 for consumers, -2 for debugging tools), and v4 is flexible.
"""

from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import Access
from kafkalab.engine.common.acls import AclOperation, ResourceType
from kafkalab.engine.common.errors import ApiError, Errors

if TYPE_CHECKING:
    from kafkalab.engine.broker.context import RequestContext
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import OffsetForLeaderEpochRequest, OffsetForLeaderEpochResponse


def authorize(access: Access, request: OffsetForLeaderEpochRequest) -> None:
    """Require ClusterAction, or Describe on each topic."""
    if not access.allows(AclOperation.CLUSTER_ACTION, ResourceType.CLUSTER, audit=False):
        access.sift(request, "topics", AclOperation.DESCRIBE, ResourceType.TOPIC, lambda topic: topic.topic)


def handle(services: BrokerServices, ctx: RequestContext, request: OffsetForLeaderEpochRequest) -> OffsetForLeaderEpochResponse.Body:
    """Handle the request. Each partition succeeds or fails independently."""
    return {
        "topics": [
            {"topic": topic.topic, "partitions": [_find(services, ctx, topic.topic, part) for part in topic.partitions]}
            for topic in request.topics
        ]
    }


def _find(
    services: BrokerServices, ctx: RequestContext, topic: str, part: OffsetForLeaderEpochRequest.Partition
) -> OffsetForLeaderEpochResponse.Partition.Body:
    try:
        epoch, end_offset = services.replica_manager.end_offset_for_epoch(
            (topic, part.partition), part.leader_epoch, current_leader_epoch=part.current_leader_epoch
        )
    except ApiError as e:
        ctx.connection.stats.last_error = e.error.name
        return _failed(part.partition, e.error)
    return {"error_code": 0, "partition": part.partition, "leader_epoch": epoch, "end_offset": end_offset}


def _failed(index: int, error: Errors) -> OffsetForLeaderEpochResponse.Partition.Body:
    return {"error_code": int(error), "partition": index, "leader_epoch": -1, "end_offset": -1}


def error_response(
    request: OffsetForLeaderEpochRequest, error: Errors, message: str | None, version: int
) -> OffsetForLeaderEpochResponse.Body:
    """Build a response with the same error for every partition."""
    return {
        "topics": [
            {"topic": topic.topic, "partitions": [_failed(part.partition, error) for part in topic.partitions]} for topic in request.topics
        ]
    }
