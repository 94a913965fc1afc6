"""JoinGroup, versions 0 to 9: adds a member to the next generation of a group.

v1 adds the rebalance timeout. v2 adds the throttle time. v3 sends the response before throttling the client. v4 requires new members to
rejoin with the member id from the first response (KIP-394). v5 adds static members (KIP-345). v6 is flexible. v7 adds the protocol type to
the response. v8 adds the join reason (KIP-800). v9 can tell a returning static leader to keep the assignment (KIP-814).

The response is sent once all members have joined.

The logic is in :mod:`~kafkalab.engine.coordinator.group.rebalance`.
"""

from typing import TYPE_CHECKING, Final

from kafkalab.engine.broker.access import on_group
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.coordinator.group import Caller

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import JoinGroupRequest, JoinGroupResponse

NULLABLE_PROTOCOL_FROM: Final = 7

authorize = on_group(AclOperation.READ)


def handle(services: BrokerServices, ctx: RequestContext[JoinGroupResponse.Body], request: JoinGroupRequest) -> None:
    """Pass the request to the group coordinator."""
    ctx.connection.stats.takes_part(request.group_id, request.member_id)
    services.group_coordinator.identify_member(request.group_id, request.member_id, ctx.connection.identity)

    def respond(body: JoinGroupResponse.Body) -> None:
        ctx.respond(_for_version(body, ctx.version))

    sees_topic = None if ctx.access is None else ctx.access.sees_topic
    caller = Caller(ctx.client_id, f"/{ctx.connection.client_host}", ctx.version, sees_topic, ctx.connection.identity)
    services.group_coordinator.join_group(caller, request, respond)


def _for_version(body: JoinGroupResponse.Body, version: int) -> JoinGroupResponse.Body:
    if version < NULLABLE_PROTOCOL_FROM and body.get("protocol_name") is None:
        return {**body, "protocol_name": ""}
    return body


def error_response(request: JoinGroupRequest, error: Errors, message: str | None, version: int) -> JoinGroupResponse.Body:
    """Build an error response."""
    member_id = "" if error is Errors.GROUP_AUTHORIZATION_FAILED else request.member_id
    return _for_version({"error_code": error, "member_id": member_id, "protocol_name": None}, version)
