"""ListPartitionReassignments, version 0: returns the reassignments in progress (KIP-455)."""

from collections.abc import Iterable
from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import on_cluster
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import ControllerServices
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.controller.controller import QuorumController
from kafkalab.engine.controller.operation import Plan
from kafkalab.engine.metadata.image import TopicImage

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import ListPartitionReassignmentsRequest, ListPartitionReassignmentsResponse

authorize = on_cluster(AclOperation.DESCRIBE)


def handle(
    services: ControllerServices, ctx: RequestContext[ListPartitionReassignmentsResponse.Body], request: ListPartitionReassignmentsRequest
) -> None:
    """List the ongoing reassignments for the requested topics, or for all topics if the request has no topic list."""
    # The request's timeout is ignored, as in Kafka.
    services.submit(ctx, request, _plan, error_response)


def _plan(controller: QuorumController, request: ListPartitionReassignmentsRequest) -> Plan[ListPartitionReassignmentsResponse.Body]:
    if request.topics is None:
        asked: Iterable[tuple[str, Iterable[int]]] = [
            (topic.name, sorted(topic.partitions)) for topic in controller.image.topics_by_name.values()
        ]
    else:
        asked = [(topic.name, topic.partition_indexes) for topic in request.topics]
    topics: list[ListPartitionReassignmentsResponse.Topic.Body] = []
    for name, partition_ids in asked:
        topic = controller.image.topic(name)
        rows = [] if topic is None else [row for index in partition_ids if (row := _ongoing_reassignment(topic, index)) is not None]
        if rows:
            topics.append({"name": name, "partitions": rows})
    return Plan(response={"throttle_time": 0, "error_code": 0, "error_message": None, "topics": topics})


def _ongoing_reassignment(topic: TopicImage, partition_id: int) -> ListPartitionReassignmentsResponse.Partition.Body | None:
    partition = topic.partitions.get(partition_id)
    if partition is None or not partition.is_reassigning:
        return None
    return {
        "partition_index": partition_id,
        "replicas": partition.replicas,
        "adding_replicas": partition.adding_replicas,
        "removing_replicas": partition.removing_replicas,
    }


def error_response(
    request: ListPartitionReassignmentsRequest, error: Errors, message: str | None, version: int
) -> ListPartitionReassignmentsResponse.Body:
    """Build a response with a top-level error. The response also lists the requested partitions."""
    topics: list[ListPartitionReassignmentsResponse.Topic.Body] = [
        {"name": topic.name, "partitions": [{"partition_index": index} for index in topic.partition_indexes]}
        for topic in request.topics or ()
    ]
    return {"throttle_time": 0, "error_code": int(error), "error_message": message, "topics": topics}
