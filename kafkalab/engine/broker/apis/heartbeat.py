"""Heartbeat, versions 0 to 4: keeps a group member's session alive and tells the member whether a rebalance is in progress.

v1 adds the throttle time. v2 sends the response before throttling the client. v3 adds static members (KIP-345). v4 is flexible.

The logic is in :mod:`~kafkalab.engine.coordinator.group.rebalance`.
"""

from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import on_group
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import Errors

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import HeartbeatRequest, HeartbeatResponse

authorize = on_group(AclOperation.READ)


def handle(services: BrokerServices, ctx: RequestContext[HeartbeatResponse.Body], request: HeartbeatRequest) -> None:
    """Pass the request to the group coordinator."""
    ctx.connection.stats.takes_part(request.group_id, request.member_id)
    services.group_coordinator.identify_member(request.group_id, request.member_id, ctx.connection.identity)
    services.group_coordinator.heartbeat(request, ctx.respond)


def error_response(request: HeartbeatRequest, error: Errors, message: str | None, version: int) -> HeartbeatResponse.Body:
    """Build an error response."""
    return {"error_code": error}
