"""ConsumerGroupHeartbeat, versions 0 and 1: joins and leaves a consumer group, and keeps a member in it (KIP-848).

In v1, consumers choose their member ids themselves and can subscribe to a regular expression (KIP-1082).

The rules are in :mod:`~kafkalab.engine.coordinator.group.consumer`.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from kafkalab.engine.broker.access import Access
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.common.acls import AclOperation, ResourceType
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.coordinator.group import Caller

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices


def authorize(access: Access, request: Any) -> None:
    """Read on the group and Describe on the subscribed topics. A regular expression matches only topics that the client may describe."""
    access.require(AclOperation.READ, ResourceType.GROUP, request.group_id)
    for name in request.subscribed_topic_names or ():
        access.require(AclOperation.DESCRIBE, ResourceType.TOPIC, name)


def handle(services: BrokerServices, ctx: RequestContext, request: Any) -> None:
    """Pass the request to the group coordinator."""
    refuse_unless_enabled(services)
    ctx.connection.stats.takes_part(request.group_id, request.member_id)
    caller = Caller(ctx.client_id, f"/{ctx.connection.client_host}", ctx.version, None if ctx.access is None else ctx.access.sees_topic)
    services.group_coordinator.consumer_group_heartbeat(caller, request, ctx.respond)


def refuse_unless_enabled(services: BrokerServices) -> None:
    """Consumer groups need the feature ``group.version`` in the cluster, and the broker's permission.

    :raises ApiError: UNSUPPORTED_VERSION.
    """
    protocols = services.config.get_list("group.coordinator.rebalance.protocols")
    if services.image.features.get("group.version", 0) < 1 or "consumer" not in protocols:
        raise ApiError(Errors.UNSUPPORTED_VERSION)


def error_response(request: Any, error: Errors, message: str | None, version: int) -> Mapping[str, Any]:
    """The response with an error."""
    return {"error_code": error, "error_message": message}
