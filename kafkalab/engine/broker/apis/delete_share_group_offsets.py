"""DeleteShareGroupOffsets, version 0: deletes an empty share group's offsets for the given topics (KIP-932)."""

from collections.abc import Mapping
from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import MESSAGES, Access
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.group_protocols import why_disabled
from kafkalab.engine.common.acls import AclOperation, ResourceType
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.coordinator.group.share.assignor import Place

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import DeleteShareGroupOffsetsRequest, DeleteShareGroupOffsetsResponse


def authorize(access: Access, request: DeleteShareGroupOffsetsRequest) -> None:
    """Require Delete on the group. The handler checks Read on each topic."""
    if not access.allows(AclOperation.DELETE, ResourceType.GROUP, request.group_id):
        raise ApiError(Errors.GROUP_AUTHORIZATION_FAILED, MESSAGES[ResourceType.GROUP])


def handle(
    services: BrokerServices, ctx: RequestContext[DeleteShareGroupOffsetsResponse.Body], request: DeleteShareGroupOffsetsRequest
) -> None:
    """Handle the request. Each topic succeeds or fails independently."""
    if cause := why_disabled(services, ctx, "share"):
        raise ApiError(Errors.UNSUPPORTED_VERSION, cause)
    names = [topic.topic_name for topic in request.topics]
    ids = {
        name: services.image.topic_id(name)
        for name in names
        if ctx.access is None or ctx.access.allows(AclOperation.READ, ResourceType.TOPIC, name)
    }

    def row(name: str, errors: Mapping[Place, Errors]) -> DeleteShareGroupOffsetsResponse.Response.Body:
        if name not in ids:
            return {"topic_name": name, "error_code": Errors.TOPIC_AUTHORIZATION_FAILED, "error_message": MESSAGES[ResourceType.TOPIC]}
        if own := [error for (topic_id, _), error in errors.items() if topic_id == ids[name]]:
            return {"topic_name": name, "topic_id": ids[name], "error_code": max(own, key=bool)}
        message = "There is no offset information to delete." if ids[name] else "This server does not host this topic-partition."
        return {"topic_name": name, "error_code": Errors.UNKNOWN_TOPIC_OR_PARTITION, "error_message": message}

    def respond(error: Errors, errors: Mapping[Place, Errors]) -> None:
        ctx.respond({"error_code": error, "responses": [] if error else [row(name, errors) for name in names]})

    groups = services.group_coordinator.share_groups(request.group_id)
    groups.delete_offsets(services.share_state, request.group_id, list(filter(None, ids.values())), respond)


def error_response(
    request: DeleteShareGroupOffsetsRequest, error: Errors, message: str | None, version: int
) -> DeleteShareGroupOffsetsResponse.Body:
    """Build an error response."""
    return {"error_code": error, "error_message": message}
