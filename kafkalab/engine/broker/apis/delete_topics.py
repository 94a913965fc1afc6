"""DeleteTopics, versions 1 to 6: deletes topics by name or by id.

v2 sends the response before throttling the client. v3 can return TOPIC_DELETION_DISABLED. v4 is flexible. v5 returns error messages and
THROTTLING_QUOTA_EXCEEDED (KIP-599). v6 accepts topic ids.
"""

import uuid
from collections import Counter
from functools import partial
from typing import TYPE_CHECKING, Final

from kafkalab.engine.broker.access import MESSAGES, in_handler
from kafkalab.engine.broker.context import Permissions, RequestContext
from kafkalab.engine.broker.services import ControllerServices
from kafkalab.engine.common.acls import AclOperation, ResourceType
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.controller.controller import QuorumController
from kafkalab.engine.controller.operation import Plan
from kafkalab.engine.metadata.image import MetadataImage
from kafkalab.engine.protocol.metadata_records import MetadataRecord, RemoveTopicRecord

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import DeleteTopicsRequest, DeleteTopicsResponse

QUOTA_ERROR_FROM: Final = 5

authorize = in_handler
"""Defer authorization until the controller processes the request, because a topic may be created while the request is queued. See
:func:`_refusal`.
"""


def handle(services: ControllerServices, ctx: RequestContext[DeleteTopicsResponse.Body], request: DeleteTopicsRequest) -> None:
    """Handle the request. Each topic succeeds or fails independently."""
    if not services.config.get_boolean("delete.topic.enable"):
        # Older clients do not recognize TOPIC_DELETION_DISABLED.
        error = Errors.TOPIC_DELETION_DISABLED if ctx.version >= 3 else Errors.INVALID_REQUEST
        raise ApiError(error, "Topic deletion is disabled.")
    services.submit(ctx, request, partial(_plan, ctx), error_response, timeout_ms=request.timeout)


def _requested_topics(request: DeleteTopicsRequest) -> list[tuple[str | None, uuid.UUID | None]]:
    """Return the requested topics as (name, id) pairs."""
    # Versions before 6 identify topics only by name, in a separate field.
    return [(topic.name, topic.topic_id) for topic in request.topics] + [(name, None) for name in getattr(request, "topic_names", ())]


def _refusal(
    access: Permissions, image: MetadataImage, name: str | None, topic_id: uuid.UUID | None
) -> DeleteTopicsResponse.Response.Body | None:
    """Return an error result unless the client has Delete permission on the topic or the cluster.

    Only a client with Describe permission can find out whether a topic name exists or which name belongs to a topic id.
    """
    known = image.topic_name(topic_id) if name is None else name
    if known is None or access.allows(AclOperation.DELETE, ResourceType.CLUSTER, audit=False):
        return None
    may_delete = access.allows(AclOperation.DELETE, ResourceType.TOPIC, known)
    is_visible = access.allows(AclOperation.DESCRIBE, ResourceType.TOPIC, known, audit=may_delete and name is not None)
    is_allowed = may_delete if name is None else is_visible and (may_delete or image.topic(name) is None)
    if is_allowed:
        return None
    error: DeleteTopicsResponse.Response.Body = {
        "error_code": Errors.TOPIC_AUTHORIZATION_FAILED,
        "error_message": MESSAGES[ResourceType.TOPIC],
    }
    return {"name": known if is_visible else name, "topic_id": topic_id, **error}


def _plan(ctx: RequestContext, controller: QuorumController, request: DeleteTopicsRequest) -> Plan[DeleteTopicsResponse.Body]:
    image = controller.image
    asked = _requested_topics(request)
    rows: list[DeleteTopicsResponse.Response.Body] = []
    if ctx.access is not None:
        refused = {topic: refusal for topic in asked if (refusal := _refusal(ctx.access, image, *topic)) is not None}
        asked = [topic for topic in asked if topic not in refused]
        rows += refused.values()
    records: list[MetadataRecord] = []
    name_counts = Counter(name for name, topic_id in asked if name is not None and topic_id is None)
    id_counts = Counter(topic_id for name, topic_id in asked if name is None and topic_id is not None)
    named = {name: found.topic_id for name in name_counts if name_counts[name] == 1 and (found := image.topic(name)) is not None}
    named_ids = set(named.values())
    answered: set[tuple[str | None, uuid.UUID | None]] = set()
    for name, topic_id in asked:
        # A topic that is requested both by name and by id is not deleted. The response lists it only once, under its name.
        if (name, topic_id) in answered or (name is None and topic_id in named_ids and id_counts[topic_id] == 1):
            continue
        answered.add((name, topic_id))
        ambiguous_id = named[name] if name is not None and topic_id is None and named.get(name) in id_counts else None
        row: DeleteTopicsResponse.Response.Body = {
            "name": name,
            "topic_id": ambiguous_id or topic_id,
            "error_code": 0,
            "error_message": None,
        }
        try:
            topic = _topic_to_delete(image, name, topic_id, name_counts, id_counts)
            if ctx.quota is not None:
                ctx.quota.mutate(len(image.topics_by_id[topic[1]].partitions), may_refuse=ctx.version >= QUOTA_ERROR_FROM)
        except ApiError as refusal:
            row |= {"error_code": int(refusal.error), "error_message": refusal.message}
        else:
            row |= {"name": topic[0], "topic_id": topic[1]}
            records.append(RemoveTopicRecord(topic_id=topic[1]))
        rows.append(row)
    return Plan(response={"throttle_time": 0, "responses": rows}, records=records)


def _topic_to_delete(
    image: MetadataImage, name: str | None, topic_id: uuid.UUID | None, name_counts: Counter[str], id_counts: Counter[uuid.UUID]
) -> tuple[str, uuid.UUID]:
    if name is not None:
        if topic_id is not None:
            raise ApiError(Errors.INVALID_REQUEST, "You may not specify both topic name and topic id.")
        if name_counts[name] > 1:
            raise ApiError(Errors.INVALID_REQUEST, "Duplicate topic name.")
        topic = image.topic(name)
        if topic is None:
            raise ApiError(Errors.UNKNOWN_TOPIC_OR_PARTITION, "This server does not host this topic-partition.")
        if topic.topic_id in id_counts:
            raise ApiError(Errors.INVALID_REQUEST, "The provided topic name maps to an ID that was already supplied.")
        return topic.name, topic.topic_id
    if topic_id is None:
        raise ApiError(Errors.INVALID_REQUEST, "Neither topic name nor id were specified.")
    if id_counts[topic_id] > 1:
        raise ApiError(Errors.INVALID_REQUEST, "Duplicate topic id.")
    topic = image.topic_by_id(topic_id)
    if topic is None:
        raise ApiError(Errors.UNKNOWN_TOPIC_ID, "This server does not host this topic ID.")
    return topic.name, topic.topic_id


def error_response(request: DeleteTopicsRequest, error: Errors, message: str | None, version: int) -> DeleteTopicsResponse.Body:
    """Build a response with the error set on each topic, using the name or id from the request."""
    rows: list[DeleteTopicsResponse.Response.Body] = [
        {"name": name, "topic_id": topic_id, "error_code": int(error), "error_message": message}
        for name, topic_id in _requested_topics(request)
    ]
    return {"throttle_time": 0, "responses": rows}
