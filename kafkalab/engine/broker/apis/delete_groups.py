"""DeleteGroups, versions 0 to 3: deletes groups without members, including their offsets.

v1 responds before throttling, v2 is flexible, v3 adds a message to each error. As in Kafka, the coordinator's refusals
have none.

The rules are in :mod:`~kafkalab.engine.coordinator.group.service`.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import Access
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.common.acls import AclOperation, ResourceType
from kafkalab.engine.common.errors import Errors

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import DeleteGroupsRequest, DeleteGroupsResponse


def authorize(access: Access, request: DeleteGroupsRequest) -> None:
    """Delete on each group."""
    access.sift(request, "groups_names", AclOperation.DELETE, ResourceType.GROUP)


def handle(services: BrokerServices, ctx: RequestContext[DeleteGroupsResponse.Body], request: DeleteGroupsRequest) -> None:
    """Delete the groups in the request."""
    services.group_coordinator.delete_groups(request.groups_names, ctx.respond)


def error_response(request: DeleteGroupsRequest, error: Errors, message: str | None, version: int) -> DeleteGroupsResponse.Body:
    """The response with an error for each group."""
    return {
        "results": [
            {"group_id": group_id, "error_code": error, "error_message": message} for group_id in dict.fromkeys(request.groups_names)
        ]
    }
