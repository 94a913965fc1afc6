"""AlterShareGroupOffsets, version 0: resets the start offsets of an empty share group (KIP-932)."""

from collections.abc import Mapping
from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import MESSAGES, Access
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.group_protocols import why_disabled
from kafkalab.engine.common.acls import AclOperation, ResourceType
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.coordinator.group.share.assignor import Place
from kafkalab.engine.coordinator.share.state import UNSET

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import AlterShareGroupOffsetsRequest, AlterShareGroupOffsetsResponse


def authorize(access: Access, request: AlterShareGroupOffsetsRequest) -> None:
    """Require Read on the group. The handler checks Read on each topic."""
    if not access.allows(AclOperation.READ, ResourceType.GROUP, request.group_id):
        raise ApiError(Errors.GROUP_AUTHORIZATION_FAILED, MESSAGES[ResourceType.GROUP])


def handle(
    services: BrokerServices, ctx: RequestContext[AlterShareGroupOffsetsResponse.Body], request: AlterShareGroupOffsetsRequest
) -> None:
    """Handle the request. Each partition succeeds or fails independently."""
    if cause := why_disabled(services, ctx, "share"):
        raise ApiError(Errors.UNSUPPORTED_VERSION, cause)
    responses: list[AlterShareGroupOffsetsResponse.Response.Body] = []
    offsets: dict[Place, int] = {}
    waiting: list[tuple[Place, AlterShareGroupOffsetsResponse.Partition.Body]] = []
    for asked in request.topics:
        may_read = ctx.access is None or ctx.access.allows(AclOperation.READ, ResourceType.TOPIC, asked.topic_name)
        topic = services.image.topic(asked.topic_name) if may_read else None
        rows: list[AlterShareGroupOffsetsResponse.Partition.Body] = [
            {"partition_index": entry.partition_index} for entry in asked.partitions
        ]
        responses.append({"topic_name": asked.topic_name, "topic_id": None if topic is None else topic.topic_id, "partitions": rows})
        for partition, row in zip(asked.partitions, rows, strict=True):
            if not may_read:
                row |= {"error_code": Errors.TOPIC_AUTHORIZATION_FAILED, "error_message": MESSAGES[ResourceType.TOPIC]}
            elif topic is None or partition.partition_index not in topic.partitions:
                row |= {"error_code": Errors.UNKNOWN_TOPIC_OR_PARTITION, "error_message": "This server does not host this topic-partition."}
            elif partition.start_offset < UNSET:
                row |= {"error_code": Errors.INVALID_REQUEST, "error_message": "A start offset cannot be negative."}
            else:
                offsets[topic.topic_id, partition.partition_index] = partition.start_offset
                waiting.append(((topic.topic_id, partition.partition_index), row))

    def respond(error: Errors, errors: Mapping[Place, Errors]) -> None:
        for place, row in waiting:
            row["error_code"] = error or errors[place]
        ctx.respond({"error_code": error, "responses": [] if error else responses})

    services.group_coordinator.share_groups(request.group_id).alter_offsets(services.share_state, request.group_id, offsets, respond)


def error_response(
    request: AlterShareGroupOffsetsRequest, error: Errors, message: str | None, version: int
) -> AlterShareGroupOffsetsResponse.Body:
    """Build an error response."""
    return {"error_code": error, "error_message": message}
