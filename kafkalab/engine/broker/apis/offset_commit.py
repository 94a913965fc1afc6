"""OffsetCommit, versions 2 to 10: commits a group's offsets.

v3 adds the throttle time. v4 sends the response before throttling the client. v5 removes the retention time. v6 adds leader epochs
(KIP-320). v7 adds static members (KIP-345). v8 is flexible. v9 adds the consumer protocol's error codes, and v10 identifies topics by id
(both KIP-848).

Version 0 stores the offsets in ZooKeeper, and version 1 lets the client set the commit time. Kafka 4.0 removed both versions.
"""

from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING, Any, Final

from kafkalab.engine.broker.access import Access
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.common.acls import AclOperation, ResourceType
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.coordinator.group import OffsetCommit, PartitionOffset

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import OffsetCommitRequest, OffsetCommitResponse

TOPIC_IDS_FROM: Final = 10


def authorize(access: Access, request: OffsetCommitRequest) -> None:
    """Require Read on the group and on each topic."""
    access.require(AclOperation.READ, ResourceType.GROUP, request.group_id)
    access.deny_unauthorized_topics(request, AclOperation.READ)


def handle(
    services: BrokerServices, ctx: RequestContext[OffsetCommitResponse.Body], request: OffsetCommitRequest
) -> OffsetCommitResponse.Body | None:
    """Commit the offsets for existing partitions, and return an error for each unknown partition."""
    ctx.connection.stats.takes_part(request.group_id, request.member_id)
    image = services.image
    by_id = ctx.version >= TOPIC_IDS_FROM
    # Maps each topic to (partition index, outcome) pairs. If the partition was rejected, the outcome is the error. Otherwise, it is a
    # TopicPartition, which is later used to look up the coordinator's result.
    outcomes: dict[Any, list[tuple[int, Errors | TopicPartition]]] = {}
    partitions = []
    for topic in request.topics:
        asked = topic.topic_id if by_id else topic.name
        known = image.topic_by_id(topic.topic_id) if by_id else image.topic(topic.name)
        if known is not None and not topic.partitions:
            # As in Kafka, a topic with an empty partition list appears in the response only if the topic is unknown.
            continue
        row = outcomes.setdefault(asked, [])
        for partition in topic.partitions:
            index = partition.partition_index
            if known is None:
                row.append((index, Errors.UNKNOWN_TOPIC_ID if by_id else Errors.UNKNOWN_TOPIC_OR_PARTITION))
            elif index not in known.partitions:
                row.append((index, Errors.UNKNOWN_TOPIC_OR_PARTITION))
            else:
                topic_partition = TopicPartition(known.name, index)
                row.append((index, topic_partition))
                offset = PartitionOffset(
                    topic_partition=topic_partition,
                    topic_id=known.topic_id,
                    offset=partition.committed_offset,
                    leader_epoch=partition.committed_leader_epoch,
                    metadata=partition.committed_metadata,
                    commit_timestamp=partition.commit_timestamp if ctx.version == 1 else -1,
                )
                partitions.append(offset)

    def body(results: Mapping[TopicPartition, Errors]) -> OffsetCommitResponse.Body:
        return {
            "topics": [
                {
                    "topic_id": asked if by_id else None,
                    "name": "" if by_id else asked,
                    "partitions": [
                        {"partition_index": index, "error_code": outcome if isinstance(outcome, Errors) else results[outcome]}
                        for index, outcome in row
                    ],
                }
                for asked, row in outcomes.items()
            ]
        }

    if not partitions:
        return body({})
    if ctx.version == 0:
        _commit_to_zookeeper(services, request.group_id, partitions, lambda results: ctx.respond(body(results)))
        return None
    commit = OffsetCommit(
        group_id=request.group_id,
        member_id=request.member_id,
        group_instance_id=request.group_instance_id,
        generation=request.generation_id_or_member_epoch,
        retention_ms=getattr(request, "retention_time", -1),
        partitions=partitions,
        version=ctx.version,
        client_id=ctx.client_id,
    )
    try:
        services.group_coordinator.commit_offsets(commit, lambda results: ctx.respond(body(results)))
    except ApiError as refusal:
        # Partitions that were already rejected keep their original errors.
        return body({offset.topic_partition: refusal.error for offset in partitions})
    return None


def _commit_to_zookeeper(
    services: BrokerServices, group: str, partitions: list[PartitionOffset], done: Callable[[Mapping[TopicPartition, Errors]], None]
) -> None:
    """Commit offsets to ZooKeeper. As in Kafka, the size of the offset metadata is checked, but the metadata is not stored."""
    if services.zookeeper is None:
        raise ApiError(Errors.UNSUPPORTED_VERSION, "OffsetCommit version 0 requires ZooKeeper")
    metadata_max = services.config.get_int("offset.metadata.max.bytes")
    offsets = {part.topic_partition: part.offset for part in partitions if len(part.metadata or "") <= metadata_max}
    rejected = {part.topic_partition: Errors.OFFSET_METADATA_TOO_LARGE for part in partitions if part.topic_partition not in offsets}
    services.zookeeper.offsets.commit(group, offsets, lambda results: done(results | rejected))


def error_response(request: OffsetCommitRequest, error: Errors, message: str | None, version: int) -> OffsetCommitResponse.Body:
    """Build a response with the error set on each partition."""
    by_id = version >= TOPIC_IDS_FROM
    return {
        "topics": [
            {
                "topic_id": topic.topic_id if by_id else None,
                "name": "" if by_id else topic.name,
                "partitions": [{"partition_index": partition.partition_index, "error_code": error} for partition in topic.partitions],
            }
            for topic in request.topics
        ]
    }
