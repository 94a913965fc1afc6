"""ConsumerGroupHeartbeat, versions 0 and 1: joins and leaves a consumer group, and keeps a member in it (KIP-848).

In v1, consumers choose their member ids themselves and can subscribe to a regular expression (KIP-1082).

The rules are in :mod:`~kafkalab.engine.coordinator.group.consumer`.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import Access
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.common.acls import AclOperation, ResourceType
from kafkalab.engine.common.endpoints import address_text
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.features import upgrade_command
from kafkalab.engine.common.texts import translatable
from kafkalab.engine.coordinator.group import Caller
from kafkalab.engine.telemetry.events import ConsumerProtocolRefused

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse


def authorize(access: Access, request: ConsumerGroupHeartbeatRequest) -> None:
    """Read on the group and Describe on the subscribed topics. A regular expression matches only topics that the client may describe."""
    access.require(AclOperation.READ, ResourceType.GROUP, request.group_id)
    for name in request.subscribed_topic_names or ():
        access.require(AclOperation.DESCRIBE, ResourceType.TOPIC, name)


def handle(
    services: BrokerServices, ctx: RequestContext[ConsumerGroupHeartbeatResponse.Body], request: ConsumerGroupHeartbeatRequest
) -> None:
    """Pass the request to the group coordinator."""
    if cause := why_disabled(services, ctx):
        # Clients only say that the version is not supported.
        at_ms = services.clock.wall_ms()
        services.sink.emit(
            ConsumerProtocolRefused(at_ms=at_ms, node_id=services.node_id, group_id=request.group_id, client_id=ctx.client_id, cause=cause)
        )
        raise ApiError(Errors.UNSUPPORTED_VERSION, cause)
    ctx.connection.stats.takes_part(request.group_id, request.member_id)
    caller = Caller(ctx.client_id, f"/{ctx.connection.client_host}", ctx.version, None if ctx.access is None else ctx.access.sees_topic)
    services.group_coordinator.consumer_group_heartbeat(caller, request, ctx.respond)


def why_disabled(services: BrokerServices, ctx: RequestContext) -> str:
    """Why this broker does not serve the consumer protocol, with the remedy; empty if it does."""
    if "consumer" not in services.config.get_list("group.coordinator.rebalance.protocols"):
        return translatable("The broker's group.coordinator.rebalance.protocols does not include consumer. Add it, and restart the broker.")
    if services.image.features.get("group.version", 0) >= 1:
        return ""
    broker = services.image.brokers.get(services.node_id)
    address = None if broker is None else broker.listeners.get(ctx.connection.listener_name)
    return translatable("This cluster's folder has group.version=0. To enable the consumer protocol, run: {command}").format(
        command=upgrade_command({"group.version": 1}, None if address is None else address_text(*address))
    )


def error_response(
    request: ConsumerGroupHeartbeatRequest, error: Errors, message: str | None, version: int
) -> ConsumerGroupHeartbeatResponse.Body:
    """The response with an error."""
    return {"error_code": error, "error_message": message}
