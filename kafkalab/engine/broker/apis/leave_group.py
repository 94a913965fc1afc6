"""LeaveGroup, versions 0 to 5: removes members from a group.

v1 adds the throttle time. v2 sends the response before throttling the client. v3 can remove several members in one request, and can
identify static members by instance id (KIP-345). v4 is flexible. v5 adds the reason for leaving (KIP-800).

The logic is in :mod:`~kafkalab.engine.coordinator.group.rebalance`.
"""

from typing import TYPE_CHECKING, Final

from kafkalab.engine.broker.access import on_group
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import Errors

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import LeaveGroupRequest, LeaveGroupResponse

BATCHED_FROM: Final = 3

authorize = on_group(AclOperation.READ)


def handle(services: BrokerServices, ctx: RequestContext[LeaveGroupResponse.Body], request: LeaveGroupRequest) -> None:
    """Pass the request to the group coordinator."""
    if ctx.version >= BATCHED_FROM:
        members = [(member.member_id, member.group_instance_id, member.reason) for member in request.members]
        services.group_coordinator.leave_group(request.group_id, members, ctx.respond)
        return

    def respond(body: LeaveGroupResponse.Body) -> None:
        # Before v3, a request removes a single member, and that member's error is returned at the top level.
        ctx.respond({"error_code": body["error_code"] or body["members"][0]["error_code"]})

    services.group_coordinator.leave_group(request.group_id, [(request.member_id, None, None)], respond)


def error_response(request: LeaveGroupRequest, error: Errors, message: str | None, version: int) -> LeaveGroupResponse.Body:
    """Build an error response."""
    return {"error_code": error, "members": ()}
