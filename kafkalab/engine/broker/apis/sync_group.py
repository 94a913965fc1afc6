"""SyncGroup, versions 0 to 5: the group leader sends the assignments, and each member receives its own assignment.

v1 adds the throttle time. v2 sends the response before throttling the client. v3 adds static members (KIP-345). v4 is flexible. v5 adds the
protocol name and type, which must match the group's protocol (KIP-559).

The response is sent once the leader's assignment is committed.

The logic is in :mod:`~kafkalab.engine.coordinator.group.rebalance`.
"""

from typing import TYPE_CHECKING, Final

from kafkalab.engine.broker.access import on_group
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import ApiError, Errors

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import SyncGroupRequest, SyncGroupResponse

PROTOCOL_REQUIRED_FROM: Final = 5

authorize = on_group(AclOperation.READ)


def handle(services: BrokerServices, ctx: RequestContext[SyncGroupResponse.Body], request: SyncGroupRequest) -> None:
    """Pass the request to the group coordinator."""
    ctx.connection.stats.takes_part(request.group_id, request.member_id)
    services.group_coordinator.identify_member(request.group_id, request.member_id, ctx.connection.identity)
    if ctx.version >= PROTOCOL_REQUIRED_FROM and (request.protocol_type is None or request.protocol_name is None):
        raise ApiError(Errors.INCONSISTENT_GROUP_PROTOCOL)
    services.group_coordinator.sync_group(request, ctx.respond)


def error_response(request: SyncGroupRequest, error: Errors, message: str | None, version: int) -> SyncGroupResponse.Body:
    """Build an error response."""
    return {"error_code": error}
