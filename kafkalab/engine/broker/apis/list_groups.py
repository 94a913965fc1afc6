"""ListGroups, versions 0 to 5: returns the groups that this broker coordinates.

v1 adds the throttle time. v2 sends the response before throttling the client. v3 is flexible. v4 filters by state (KIP-518). v5 filters by
type (KIP-848).

The logic is in :mod:`~kafkalab.engine.coordinator.group.service`.
"""

from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import Access
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.common.acls import AclOperation, ResourceType
from kafkalab.engine.common.errors import Errors

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import ListGroupsRequest, ListGroupsResponse


def authorize(access: Access, request: ListGroupsRequest) -> None:
    """List all groups if the client has Describe permission on the cluster. Otherwise, list only the groups that it may describe."""
    if not access.allows(AclOperation.DESCRIBE, ResourceType.CLUSTER, audit=False):
        access.keep("groups", lambda group: access.allows(AclOperation.DESCRIBE, ResourceType.GROUP, group["group_id"], audit=False))


def handle(services: BrokerServices, ctx: RequestContext[ListGroupsResponse.Body], request: ListGroupsRequest) -> None:
    """Return the groups that match the filters. An empty filter matches every group."""
    services.group_coordinator.list_groups(request.states_filter, request.types_filter, ctx.respond)


def error_response(request: ListGroupsRequest, error: Errors, message: str | None, version: int) -> ListGroupsResponse.Body:
    """Build an error response."""
    return {"error_code": error, "groups": ()}
