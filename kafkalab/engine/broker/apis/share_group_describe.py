"""ShareGroupDescribe, version 1: returns share groups and their member assignments (KIP-932)."""

from typing import TYPE_CHECKING

from kafkalab.engine.broker.apis.consumer_group_describe import authorize as authorize
from kafkalab.engine.broker.authorized_operations import NOT_ASKED, authorized_operations
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.group_protocols import why_disabled
from kafkalab.engine.common.acls import ResourceType
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.coordinator.group.consumer.describe import named_partitions
from kafkalab.engine.coordinator.group.share.assignor import ASSIGNOR

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import ShareGroupDescribeRequest, ShareGroupDescribeResponse


def handle(services: BrokerServices, ctx: RequestContext, request: ShareGroupDescribeRequest) -> ShareGroupDescribeResponse.Body:
    """Describe the share groups. Each group succeeds or fails independently."""
    if cause := why_disabled(services, ctx, "share"):
        raise ApiError(Errors.UNSUPPORTED_VERSION, cause)
    return {"groups": [_describe(services, ctx, group_id, request.include_authorized_operations) for group_id in request.group_ids]}


def _describe(services: BrokerServices, ctx: RequestContext, group_id: str, with_operations: bool) -> ShareGroupDescribeResponse.Group.Body:
    try:
        group = services.group_coordinator.share_groups(group_id, only_reads=True).existing(group_id)
    except ApiError as error:
        return {"group_id": group_id, "error_code": error.error, "error_message": error.message}
    return {
        "error_code": Errors.NONE,
        "group_id": group_id,
        "group_state": str(group.state),
        "group_epoch": group.epoch,
        "assignment_epoch": group.assignment_epoch,
        "assignor_name": ASSIGNOR,
        "members": [
            {
                "member_id": member.member_id,
                "rack_id": member.rack_id,
                "member_epoch": member.epoch,
                "client_id": member.client_id,
                "client_host": member.client_host,
                "subscribed_topic_names": sorted(member.topic_names),
                "assignment": named_partitions(member.assigned, services.image),
            }
            for member in group.members.values()
        ],
        "authorized_operations": authorized_operations(ctx, ResourceType.GROUP, group_id) if with_operations else NOT_ASKED,
    }


def error_response(request: ShareGroupDescribeRequest, error: Errors, message: str | None, version: int) -> ShareGroupDescribeResponse.Body:
    """Build a response with the error set on each group."""
    return {"groups": [{"group_id": group_id, "error_code": error, "error_message": message} for group_id in request.group_ids]}
