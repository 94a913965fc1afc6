"""ConsumerGroupDescribe, versions 0 and 1: returns consumer groups and their member assignments (KIP-848).

v1 also reports whether each member uses the classic or the consumer protocol (KIP-1099).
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
    from kafkalab.engine.protocol.messages import ConsumerGroupDescribeRequest, ConsumerGroupDescribeResponse, ShareGroupDescribeRequest


def authorize(access: Access, request: ConsumerGroupDescribeRequest | ShareGroupDescribeRequest) -> None:
    """Require Describe on each group and on all topics assigned to its members."""
    access.sift(request, "group_ids", AclOperation.DESCRIBE, ResourceType.GROUP)

    def visible(group: ConsumerGroupDescribeResponse.Group.Body) -> ConsumerGroupDescribeResponse.Group.Body:
        assignments = [
            member[kind] for member in group.get("members", ()) for kind in ("assignment", "target_assignment") if kind in member
        ]
        topics = {topic["topic_name"] for assignment in assignments for topic in assignment["topic_partitions"]}
        if all(access.allows(AclOperation.DESCRIBE, ResourceType.TOPIC, topic) for topic in sorted(topics)):
            return group
        message = "The group has described topic(s) that the client is not authorized to describe."
        return {"group_id": group["group_id"], "error_code": Errors.TOPIC_AUTHORIZATION_FAILED, "error_message": message}

    access.amend(lambda body: {"groups": [visible(group) for group in body["groups"]]})


def handle(
    services: BrokerServices, ctx: RequestContext[ConsumerGroupDescribeResponse.Body], request: ConsumerGroupDescribeRequest
) -> None:
    """Describe each group in the request."""
    if why_disabled(services, ctx, "consumer"):
        # Do not report this as a problem. Admin clients routinely try this API for every group and then fall back to DescribeGroups.
        raise ApiError(Errors.UNSUPPORTED_VERSION)

    def respond(body: ConsumerGroupDescribeResponse.Body) -> None:
        for group in body["groups"]:
            is_asked = request.include_authorized_operations and not group["error_code"]
            group["authorized_operations"] = authorized_operations(ctx, ResourceType.GROUP, group["group_id"]) if is_asked else NOT_ASKED
        ctx.respond(body)

    services.group_coordinator.describe_consumer_groups(request.group_ids, respond)


def error_response(
    request: ConsumerGroupDescribeRequest, error: Errors, message: str | None, version: int
) -> ConsumerGroupDescribeResponse.Body:
    """Build a response with the error set on each group."""
    return {"groups": [{"group_id": group_id, "error_code": error, "error_message": message} for group_id in request.group_ids]}
