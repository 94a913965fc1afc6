"""OffsetDelete, version 0: deletes a group's committed offsets for specific partitions (KIP-496)."""

from collections.abc import Mapping
from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import Access
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.common.acls import AclOperation, ResourceType
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import OffsetDeleteRequest, OffsetDeleteResponse


def authorize(access: Access, request: OffsetDeleteRequest) -> None:
    """Require Delete on the group. The handler checks Read on each topic."""
    access.require(AclOperation.DELETE, ResourceType.GROUP, request.group_id)


def handle(services: BrokerServices, ctx: RequestContext[OffsetDeleteResponse.Body], request: OffsetDeleteRequest) -> None:
    """Delete the offsets for existing partitions. The group is validated even if none of the partitions exist."""
    # The partition results, keyed by topic. As in Kafka, unknown partitions are listed first.
    answers: dict[str, list[tuple[int, Errors]]] = {}
    partitions = []
    for topic in request.topics:
        known = services.image.topic(topic.name)
        is_allowed = ctx.access is None or ctx.access.allows(AclOperation.READ, ResourceType.TOPIC, topic.name)
        for partition in topic.partitions:
            index = partition.partition_index
            if not is_allowed:
                answers.setdefault(topic.name, []).append((index, Errors.TOPIC_AUTHORIZATION_FAILED))
            elif known is None or index not in known.partitions:
                answers.setdefault(topic.name, []).append((index, Errors.UNKNOWN_TOPIC_OR_PARTITION))
            else:
                partitions.append(TopicPartition(topic.name, index))

    def respond(error: Errors, results: Mapping[TopicPartition, Errors]) -> None:
        if error:
            ctx.respond({"error_code": error, "topics": ()})
            return
        for tp in partitions:
            answers.setdefault(tp.topic, []).append((tp.partition, results[tp]))
        topics: list[OffsetDeleteResponse.Topic.Body] = [
            {"name": topic, "partitions": [{"partition_index": index, "error_code": result} for index, result in results_of_topic]}
            for topic, results_of_topic in answers.items()
        ]
        ctx.respond({"error_code": Errors.NONE, "topics": topics})

    services.group_coordinator.delete_offsets(request.group_id, partitions, respond, ctx.client_id)


def error_response(request: OffsetDeleteRequest, error: Errors, message: str | None, version: int) -> OffsetDeleteResponse.Body:
    """Build a response with a group-level error."""
    return {"error_code": error, "topics": ()}
