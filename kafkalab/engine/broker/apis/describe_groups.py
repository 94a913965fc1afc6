"""DescribeGroups, versions 0 to 6: returns the state and the members of classic groups.

v1 adds the throttle time. v2 sends the response before throttling the client. v3 can include the authorized operations. v4 adds static
members (KIP-345). v5 is flexible. v6 returns GROUP_ID_NOT_FOUND with a message for an unknown group (KIP-1043); earlier versions return the
state Dead.
"""

from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import Access
from kafkalab.engine.broker.authorized_operations import NOT_ASKED, authorized_operations
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.common.acls import AclOperation, ResourceType
from kafkalab.engine.common.errors import Errors

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import DescribeGroupsRequest, DescribeGroupsResponse


def authorize(access: Access, request: DescribeGroupsRequest) -> None:
    """Require Describe on each group."""
    access.sift(request, "groups", AclOperation.DESCRIBE, ResourceType.GROUP)


def handle(services: BrokerServices, ctx: RequestContext[DescribeGroupsResponse.Body], request: DescribeGroupsRequest) -> None:
    """Describe each group in the request."""

    def respond(body: DescribeGroupsResponse.Body) -> None:
        groups: list[DescribeGroupsResponse.Group.Body] = [
            {
                **group,
                "authorized_operations": authorized_operations(ctx, ResourceType.GROUP, group["group_id"])
                if request.include_authorized_operations and not group["error_code"]
                else NOT_ASKED,
            }
            for group in body["groups"]
        ]
        ctx.respond({"groups": groups})

    services.group_coordinator.describe_groups(request.groups, ctx.version, respond)


def error_response(request: DescribeGroupsRequest, error: Errors, message: str | None, version: int) -> DescribeGroupsResponse.Body:
    """Build a response with the error set on each group."""
    groups: list[DescribeGroupsResponse.Group.Body] = [
        {"group_id": group_id, "error_code": error, "error_message": message, "authorized_operations": NOT_ASKED}
        for group_id in request.groups
    ]
    return {"groups": groups}
