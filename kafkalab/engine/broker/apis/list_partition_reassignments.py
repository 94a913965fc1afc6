"""ListPartitionReassignments, version 0: returns the reassignments in progress (KIP-455)."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from kafkalab.engine.broker.access import on_cluster
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import ControllerServices
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.controller.controller import QuorumController
from kafkalab.engine.controller.operation import Body, Plan
from kafkalab.engine.metadata.image import TopicImage

authorize = on_cluster(AclOperation.DESCRIBE)


def handle(services: ControllerServices, ctx: RequestContext, request: Any) -> None:
    """A request without topics returns all reassignments in progress."""
    # The request's timeout is ignored, as in Kafka.
    services.submit(ctx, request, _plan, error_response)


def _plan(controller: QuorumController, request: Any) -> Plan:
    if request.topics is None:
        asked: Iterable[tuple[str, Iterable[int]]] = [
            (topic.name, sorted(topic.partitions)) for topic in controller.image.topics_by_name.values()
        ]
    else:
        asked = [(topic.name, topic.partition_indexes) for topic in request.topics]
    topics = []
    for name, partition_ids in asked:
        topic = controller.image.topic(name)
        rows = [] if topic is None else [row for index in partition_ids if (row := _under_way(topic, index)) is not None]
        if rows:
            topics.append({"name": name, "partitions": rows})
    return Plan(response={"throttle_time": 0, "error_code": 0, "error_message": None, "topics": topics})


def _under_way(topic: TopicImage, partition_id: int) -> Mapping[str, Any] | None:
    partition = topic.partitions.get(partition_id)
    if partition is None or not partition.is_reassigning:
        return None
    return {
        "partition_index": partition_id,
        "replicas": partition.replicas,
        "adding_replicas": partition.adding_replicas,
        "removing_replicas": partition.removing_replicas,
    }


def error_response(request: Any, error: Errors, message: str | None, version: int) -> Body:
    """The error is returned at the top level, together with the requested partitions."""
    topics = [
        {"name": topic.name, "partitions": [{"partition_index": index} for index in topic.partition_indexes]}
        for topic in request.topics or ()
    ]
    return {"throttle_time": 0, "error_code": int(error), "error_message": message, "topics": topics}
