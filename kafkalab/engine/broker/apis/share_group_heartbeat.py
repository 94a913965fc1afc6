"""ShareGroupHeartbeat, version 1: lets a member join, stay in or leave a share group (KIP-932).

The logic is in :mod:`~kafkalab.engine.coordinator.group.share.groups`.
"""

from typing import TYPE_CHECKING, Final

from kafkalab.engine.broker.apis.consumer_group_heartbeat import authorize as authorize
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.group_protocols import require_protocol
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.coordinator.group import Caller
from kafkalab.engine.coordinator.group.epochs.member import LEFT
from kafkalab.engine.coordinator.group.streams.requests import refuse_empty

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import ShareGroupHeartbeatRequest, ShareGroupHeartbeatResponse

MEMBER_ID_LENGTH_MAX: Final = 36


def handle(services: BrokerServices, ctx: RequestContext[ShareGroupHeartbeatResponse.Body], request: ShareGroupHeartbeatRequest) -> None:
    """Validate the request and pass it to the group coordinator."""
    require_protocol(services, ctx, "share", request.group_id)
    if not 0 < len(request.member_id) <= MEMBER_ID_LENGTH_MAX:
        raise ApiError(Errors.INVALID_REQUEST, "Invalid member id in the request.")
    refuse_empty(MemberId=request.member_id, GroupId=request.group_id, RackId=request.rack_id)
    if request.member_epoch == 0 and not request.subscribed_topic_names:
        raise ApiError(Errors.INVALID_REQUEST, "SubscribedTopicNames must be set in first request.")
    if request.member_epoch < LEFT:
        raise ApiError(Errors.INVALID_REQUEST, "MemberEpoch is invalid.")
    ctx.connection.stats.takes_part(request.group_id, request.member_id)
    services.group_coordinator.identify_member(request.group_id, request.member_id, ctx.connection.identity)
    caller = Caller(ctx.client_id, f"/{ctx.connection.client_host}", ctx.version)
    services.group_coordinator.share_groups(request.group_id).heartbeat(services.share_state, caller, request, ctx.respond)


def error_response(
    request: ShareGroupHeartbeatRequest, error: Errors, message: str | None, version: int
) -> ShareGroupHeartbeatResponse.Body:
    """Build an error response."""
    return {"error_code": error, "error_message": message}
