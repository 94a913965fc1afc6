"""DescribeTopicPartitions, version 0: returns paginated topic descriptions, including eligible leader replicas (KIP-966).

As in Kafka, the response always includes the authorized operations, even for topics that do not exist.
"""

from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import in_handler
from kafkalab.engine.broker.apis.metadata import is_reachable
from kafkalab.engine.broker.authorized_operations import authorized_operations
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import BrokerServices
from kafkalab.engine.common.acls import AclOperation, ResourceType
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.topic_names import invalid_topic_name
from kafkalab.engine.metadata.image import NO_LEADER, MetadataImage, PartitionRegistration

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import DescribeTopicPartitionsRequest, DescribeTopicPartitionsResponse

authorize = in_handler
"""The handler checks the Describe permission on each topic itself. It removes unauthorized topics before paginating, so that the page
cursor cannot reveal their names.
"""


def handle(services: BrokerServices, ctx: RequestContext, request: DescribeTopicPartitionsRequest) -> DescribeTopicPartitionsResponse.Body:
    """Return the topics sorted by name, starting at the cursor and stopping at the partition limit."""
    image = services.image
    listener = ctx.connection.listener_name
    # Return at least one partition, even if the limit is lower.
    left = max(1, min(services.config.get_int("max.request.partition.size.limit"), request.response_partition_limit))
    cursor = request.cursor
    names = sorted({topic.name for topic in request.topics} or image.topics_by_name)
    if cursor is not None:
        if request.topics and cursor.topic_name not in names:
            raise ApiError(
                Errors.INVALID_REQUEST,
                f"DescribeTopicPartitionsRequest topic list should contain the cursor topic: {cursor.topic_name}",
            )
        if cursor.partition_index < 0:
            raise ApiError(
                Errors.INVALID_REQUEST, f"DescribeTopicPartitionsRequest cursor partition must be valid: {cursor.partition_index}"
            )
        names = [name for name in names if name >= cursor.topic_name]
    refused: list[str] = []
    if ctx.access is not None:
        refused = [
            name for name in names if not ctx.access.allows(AclOperation.DESCRIBE, ResourceType.TOPIC, name, audit=bool(request.topics))
        ]
        names = sorted(set(names).difference(refused))
    topics: list[DescribeTopicPartitionsResponse.Topic.Body] = []
    next_cursor: DescribeTopicPartitionsResponse.NextCursor.Body | None = None
    for name in names:
        if left <= 0:
            next_cursor = {"topic_name": name, "partition_index": 0}
            break
        topic = image.topic(name)
        operations = authorized_operations(ctx, ResourceType.TOPIC, name)
        if topic is None:
            error = Errors.INVALID_TOPIC_EXCEPTION if invalid_topic_name(name) else Errors.UNKNOWN_TOPIC_OR_PARTITION
            topics.append({"error_code": error, "name": name, "partitions": [], "topic_authorized_operations": operations})
            continue
        first = cursor.partition_index if cursor is not None and cursor.topic_name == name else 0
        indexes = [index for index in sorted(topic.partitions) if index >= first]
        page, rest = indexes[:left], indexes[left:]
        left -= len(page)
        topics.append(
            {
                "error_code": Errors.NONE,
                "name": name,
                "topic_id": topic.topic_id,
                "is_internal": topic.is_internal,
                "partitions": [_partition(image, index, topic.partitions[index], listener) for index in page],
                "topic_authorized_operations": operations,
            }
        )
        if rest:
            next_cursor = {"topic_name": name, "partition_index": rest[0]}
            break
    if request.topics:
        topics += [{"error_code": Errors.TOPIC_AUTHORIZATION_FAILED, "name": name, "partitions": []} for name in refused]
    return {"topics": topics, "next_cursor": next_cursor}


def _partition(
    image: MetadataImage, index: int, partition: PartitionRegistration, listener: str
) -> DescribeTopicPartitionsResponse.Partition.Body:
    leads = partition.leader != NO_LEADER and is_reachable(image, partition.leader, listener)
    return {
        "error_code": Errors.NONE if leads else Errors.LEADER_NOT_AVAILABLE,
        "partition_index": index,
        "leader_id": partition.leader if leads else NO_LEADER,
        "leader_epoch": partition.leader_epoch,
        "replica_nodes": partition.replicas,
        "isr_nodes": partition.isr,
        "eligible_leader_replicas": partition.eligible_leader_replicas,
        "last_known_elr": partition.last_known_elr,
        "offline_replicas": [broker_id for broker_id in partition.replicas if not is_reachable(image, broker_id, listener)],
    }


def error_response(
    request: DescribeTopicPartitionsRequest, error: Errors, message: str | None, version: int
) -> DescribeTopicPartitionsResponse.Body:
    """Build a response with the error set on each topic."""
    return {"topics": [{"error_code": error, "name": topic.name, "partitions": []} for topic in request.topics]}
