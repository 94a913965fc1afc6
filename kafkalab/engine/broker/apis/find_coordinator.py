"""FindCoordinator, versions 0 to 6: returns the broker that coordinates a group, a transactional id or a share group's state.

v1 adds the coordinator type and an error message. v2 sends the response before throttling the client. v3 is flexible. v4 accepts multiple
keys (KIP-699). v5 can return TRANSACTION_ABORTABLE (KIP-890). v6 adds the share coordinator type (KIP-932).

A coordinator's internal topic is created the first time a client looks up that type of coordinator.
"""

import re
from typing import TYPE_CHECKING, Final

from kafkalab.engine.broker.access import ERRORS, MESSAGES, Access
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.common.acls import AclOperation, ResourceType
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import OFFSETS_TOPIC, SHARE_GROUP_STATE_TOPIC, TRANSACTIONS_TOPIC

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import FindCoordinatorRequest, FindCoordinatorResponse

GROUP: Final = 0
TRANSACTION: Final = 1
SHARE: Final = 2
BATCHED_FROM: Final = 4
SHARE_FROM: Final = 6
_SHARE_KEY: Final = re.compile(r".+:[\w-]{22}:-?\d{1,10}", re.ASCII | re.DOTALL)
NOT_AVAILABLE_MESSAGE: Final = "The coordinator is not available."


def authorize(access: Access, request: FindCoordinatorRequest) -> FindCoordinatorResponse.Body | None:
    """Require Describe on each group or transactional id. Only brokers may look up other types of coordinator."""
    kind = {GROUP: ResourceType.GROUP, TRANSACTION: ResourceType.TRANSACTIONAL_ID}.get(request.key_type)
    if kind is None:
        access.require(AclOperation.CLUSTER_ACTION, ResourceType.CLUSTER)
    elif access.ctx.version >= BATCHED_FROM:
        access.sift(request, "coordinator_keys", AclOperation.DESCRIBE, kind)
    elif not access.allows(AclOperation.DESCRIBE, kind, request.key):
        return _single_key_response(_no_coordinator(ERRORS[kind], MESSAGES[kind]))
    return None


def handle(services: BrokerServices, ctx: RequestContext, request: FindCoordinatorRequest) -> FindCoordinatorResponse.Body:
    """Look up the coordinators. Each key succeeds or fails independently."""
    if ctx.version >= BATCHED_FROM:
        keys = request.coordinator_keys
        return {"coordinators": [{"key": key, **_find(services, ctx, request.key_type, key)} for key in keys]}
    return _single_key_response(_find(services, ctx, request.key_type, request.key))


def _single_key_response(found: FindCoordinatorResponse.Coordinator.Body) -> FindCoordinatorResponse.Body:
    """Build the response for the API versions that look up only one coordinator per request."""
    return {
        "error_code": found["error_code"],
        "error_message": found["error_message"],
        "node_id": found["node_id"],
        "host": found["host"],
        "port": found["port"],
    }


def _find(services: BrokerServices, ctx: RequestContext, key_type: int, key: str) -> FindCoordinatorResponse.Coordinator.Body:
    if key_type == SHARE and ctx.version >= SHARE_FROM:
        if services.zookeeper is not None or not _SHARE_KEY.fullmatch(key):
            return _no_coordinator(
                Errors.INVALID_REQUEST, "The share coordinator needs KRaft, and a key of the form group:topicId:partition."
            )
        topic, number = SHARE_GROUP_STATE_TOPIC, services.share_coordinator.partition_for(key)
    elif key_type == GROUP:
        topic, number = OFFSETS_TOPIC, services.group_coordinator.partition_for(key)
    elif key_type == TRANSACTION:
        topic, number = TRANSACTIONS_TOPIC, services.transactions.partition_for(key)
    else:
        return _no_coordinator(Errors.INVALID_REQUEST, f"There is no coordinator of type {key_type}.")
    if topic not in services.image.topics_by_name:
        services.topic_creation.create([topic])
        return _no_coordinator(Errors.COORDINATOR_NOT_AVAILABLE, NOT_AVAILABLE_MESSAGE)
    partition = services.image.partition(topic, number)
    broker = services.image.brokers.get(partition.leader) if partition is not None else None
    address = ctx.connection.address_of(broker.broker_id, broker.listeners) if broker is not None and not broker.fenced else None
    if broker is None or address is None:
        return _no_coordinator(Errors.COORDINATOR_NOT_AVAILABLE, NOT_AVAILABLE_MESSAGE)
    return {"error_code": Errors.NONE, "error_message": None, "node_id": broker.broker_id, "host": address[0], "port": address[1]}


def _no_coordinator(error: Errors, message: str | None) -> FindCoordinatorResponse.Coordinator.Body:
    return {"error_code": error, "error_message": message, "node_id": -1, "host": "", "port": -1}


def error_response(request: FindCoordinatorRequest, error: Errors, message: str | None, version: int) -> FindCoordinatorResponse.Body:
    """Build a response with the error set on each key."""
    if version >= BATCHED_FROM:
        return {"coordinators": [{"key": key, **_no_coordinator(error, message)} for key in request.coordinator_keys]}
    return _single_key_response(_no_coordinator(error, message))
