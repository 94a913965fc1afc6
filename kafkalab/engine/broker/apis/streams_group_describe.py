"""StreamsGroupDescribe, versions 0 and 1: returns streams groups with their topologies and tasks (KIP-1071).

v1 also returns the assignor, and can optionally include the topology description (KIP-1331).
"""

from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import Access
from kafkalab.engine.broker.authorized_operations import NOT_ASKED, authorized_operations
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.group_protocols import why_disabled
from kafkalab.engine.common.acls import AclOperation, ResourceType
from kafkalab.engine.common.errors import ApiError, Errors

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import StreamsGroupDescribeRequest, StreamsGroupDescribeResponse


def authorize(access: Access, request: StreamsGroupDescribeRequest) -> None:
    """Require Describe on each group and on all topics in its topology."""
    access.sift(request, "group_ids", AclOperation.DESCRIBE, ResourceType.GROUP)

    def visible(group: StreamsGroupDescribeResponse.Group.Body) -> StreamsGroupDescribeResponse.Group.Body:
        topics: set[str] = set()
        for part in (group.get("topology") or {}).get("subtopologies") or ():
            topics.update(part["source_topics"], part["repartition_sink_topics"])
            topics.update(topic["name"] for kind in ("state_changelog_topics", "repartition_source_topics") for topic in part[kind])
        if all(access.allows(AclOperation.DESCRIBE, ResourceType.TOPIC, topic) for topic in sorted(topics)):
            return group
        message = "The described group uses topics that the client is not authorized to describe."
        return {"group_id": group["group_id"], "error_code": Errors.TOPIC_AUTHORIZATION_FAILED, "error_message": message}

    access.amend(lambda body: {"groups": [visible(group) for group in body["groups"]]})


def handle(services: BrokerServices, ctx: RequestContext, request: StreamsGroupDescribeRequest) -> StreamsGroupDescribeResponse.Body:
    """Describe each group in the request."""
    if cause := why_disabled(services, ctx, "streams"):
        raise ApiError(Errors.UNSUPPORTED_VERSION, cause)
    groups = []
    for group_id in request.group_ids:
        group = services.group_coordinator.describe_streams_group(group_id, with_description=request.include_topology_description)
        is_asked = request.include_authorized_operations and not group["error_code"]
        group["authorized_operations"] = authorized_operations(ctx, ResourceType.GROUP, group_id) if is_asked else NOT_ASKED
        groups.append(group)
    return {"groups": groups}


def error_response(
    request: StreamsGroupDescribeRequest, error: Errors, message: str | None, version: int
) -> StreamsGroupDescribeResponse.Body:
    """Build a response with the error set on each group."""
    return {"groups": [{"group_id": group_id, "error_code": error, "error_message": message} for group_id in request.group_ids]}
