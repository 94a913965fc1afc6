"""FindCoordinator, versions 0 to 6: returns the broker that coordinates a group or a transactional id.

v1 adds the type of coordinator and an error message, v2 responds before throttling, v3 is flexible, v4 accepts several keys
(KIP-699), v5 can return TRANSACTION_ABORTABLE (KIP-890), v6 adds the type for share groups (KIP-932), which are not
implemented. The coordinators' topics are created by the first request for them.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any, Final

from kafkalab.engine.broker.access import ERRORS, MESSAGES, Access
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.common.acls import AclOperation, ResourceType
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import OFFSETS_TOPIC, TRANSACTIONS_TOPIC

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices

GROUP: Final = 0
TRANSACTION: Final = 1
SHARE: Final = 2
BATCHED_FROM: Final = 4
SHARE_FROM: Final = 6
NOT_AVAILABLE_MESSAGE: Final = "The coordinator is not available."


def authorize(access: Access, request: Any) -> Mapping[str, Any] | None:
    """Describe on each group or transactional id. Only brokers look for other coordinators."""
    kind = {GROUP: ResourceType.GROUP, TRANSACTION: ResourceType.TRANSACTIONAL_ID}.get(request.key_type)
    if kind is None:
        access.require(AclOperation.CLUSTER_ACTION, ResourceType.CLUSTER)
    elif access.ctx.version >= BATCHED_FROM:
        access.sift(request, "coordinator_keys", AclOperation.DESCRIBE, kind)
    elif not access.allows(AclOperation.DESCRIBE, kind, request.key):
        return _none(ERRORS[kind], MESSAGES[kind])
    return None


def handle(services: BrokerServices, ctx: RequestContext, request: Any) -> Mapping[str, Any]:
    """Each key succeeds or fails separately."""
    if ctx.version >= BATCHED_FROM:
        keys = request.coordinator_keys
        return {"coordinators": [{"key": key, **_find(services, ctx, request.key_type, key)} for key in keys]}
    return _find(services, ctx, request.key_type, request.key)


def _find(services: BrokerServices, ctx: RequestContext, key_type: int, key: str) -> dict[str, Any]:
    if key_type == SHARE and ctx.version >= SHARE_FROM:
        # Clients stop after this error, and show the message.
        return _none(Errors.UNSUPPORTED_VERSION, "Share groups are not served by KafkaLab yet.")
    if key_type == GROUP:
        topic, number = OFFSETS_TOPIC, services.group_coordinator.partition_for(key)
    elif key_type == TRANSACTION:
        topic, number = TRANSACTIONS_TOPIC, services.transactions.partition_for(key)
    else:
        return _none(Errors.INVALID_REQUEST, f"There is no coordinator of type {key_type}.")
    if topic not in services.image.topics_by_name:
        services.topic_creation.create([topic])
        return _none(Errors.COORDINATOR_NOT_AVAILABLE, NOT_AVAILABLE_MESSAGE)
    partition = services.image.partition(topic, number)
    broker = services.image.brokers.get(partition.leader) if partition is not None else None
    address = broker.listeners.get(ctx.connection.listener_name) if broker is not None and not broker.fenced else None
    if broker is None or address is None:
        return _none(Errors.COORDINATOR_NOT_AVAILABLE, NOT_AVAILABLE_MESSAGE)
    return {"error_code": Errors.NONE, "error_message": None, "node_id": broker.broker_id, "host": address[0], "port": address[1]}


def _none(error: Errors, message: str | None) -> dict[str, Any]:
    return {"error_code": error, "error_message": message, "node_id": -1, "host": "", "port": -1}


def error_response(request: Any, error: Errors, message: str | None, version: int) -> Mapping[str, Any]:
    """The error is returned for each key."""
    if version >= BATCHED_FROM:
        return {"coordinators": [{"key": key, **_none(error, message)} for key in request.coordinator_keys]}
    return _none(error, message)
