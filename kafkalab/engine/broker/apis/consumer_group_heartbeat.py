"""ConsumerGroupHeartbeat, versions 0 and 1: lets a member join, stay in or leave a consumer group (KIP-848).

In v1, consumers generate their own member ids and can subscribe with a regular expression (KIP-1082).

The logic is in :mod:`~kafkalab.engine.coordinator.group.consumer`.
"""

from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import Access
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.group_protocols import require_protocol
from kafkalab.engine.common.acls import AclOperation, ResourceType
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.coordinator.group import Caller

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse


def authorize(access: Access, request: ConsumerGroupHeartbeatRequest) -> None:
    """Require Read on the group and Describe on the subscribed topics. A regex matches only topics that the client may describe."""
    access.require(AclOperation.READ, ResourceType.GROUP, request.group_id)
    for name in request.subscribed_topic_names or ():
        access.require(AclOperation.DESCRIBE, ResourceType.TOPIC, name)


def handle(
    services: BrokerServices, ctx: RequestContext[ConsumerGroupHeartbeatResponse.Body], request: ConsumerGroupHeartbeatRequest
) -> None:
    """Pass the request to the group coordinator."""
    require_protocol(services, ctx, "consumer", request.group_id)
    ctx.connection.stats.takes_part(request.group_id, request.member_id)
    services.group_coordinator.identify_member(request.group_id, request.member_id, ctx.connection.identity)
    caller = Caller(ctx.client_id, f"/{ctx.connection.client_host}", ctx.version, None if ctx.access is None else ctx.access.sees_topic)
    services.group_coordinator.consumer_group_heartbeat(caller, request, ctx.respond)


def error_response(
    request: ConsumerGroupHeartbeatRequest, error: Errors, message: str | None, version: int
) -> ConsumerGroupHeartbeatResponse.Body:
    """Build an error response."""
    return {"error_code": error, "error_message": message}
