"""Helpers shared by ShareFetch and ShareAcknowledge: member validation, acknowledgements and response building."""

import uuid
from collections.abc import Callable, Iterable, Mapping
from functools import partial
from itertools import groupby
from typing import TYPE_CHECKING, Any, Final

from kafkalab.engine.broker.group_protocols import why_disabled
from kafkalab.engine.common.acknowledgements import AcknowledgeType
from kafkalab.engine.common.acls import AclOperation, ResourceType
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.replica.fetch_item import FetchItem
from kafkalab.engine.replica.leader_hints import LeaderHints
from kafkalab.engine.share.partition import AcknowledgedRun

if TYPE_CHECKING:
    from kafkalab.engine.broker.access import Access
    from kafkalab.engine.broker.context import RequestContext
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import ShareAcknowledgeRequest, ShareFetchRequest
    from kafkalab.engine.share.session import SessionKey, ShareSession

    ShareRequest = ShareFetchRequest | ShareAcknowledgeRequest

MEMBER_ID_LENGTH_MAX: Final = 36
Outcomes = dict["SessionKey", ApiError | None]


def authorize_member(access: Access, request: ShareRequest) -> None:
    """Check that the member has Read permission on the group. Read permission on each topic is checked in :func:`resolve`."""
    if request.group_id is not None:
        access.require(AclOperation.READ, ResourceType.GROUP, request.group_id)


def member_of(services: BrokerServices, ctx: RequestContext, request: ShareRequest) -> tuple[str, str]:
    """Return the group id and member id. As in Kafka, the leader does not verify them with the group coordinator.

    :raises ApiError: if share groups are disabled, or an id is invalid.
    """
    if cause := why_disabled(services, ctx, "share"):
        raise ApiError(Errors.UNSUPPORTED_VERSION, cause)
    if not request.group_id:
        raise ApiError(Errors.INVALID_REQUEST, "The request has no group id.")
    if not request.member_id or len(request.member_id) > MEMBER_ID_LENGTH_MAX:
        raise ApiError(Errors.INVALID_REQUEST, f"A member id must have 1 to {MEMBER_ID_LENGTH_MAX} characters.")
    ctx.connection.stats.takes_part(request.group_id, request.member_id)
    return request.group_id, request.member_id


def resolve(services: BrokerServices, ctx: RequestContext, items: Iterable[FetchItem]) -> None:
    """Resolve topic ids to names and check the client's permissions. This is repeated for each request, because topics and permissions can
    change during a share session.
    """
    allowed: dict[str, bool] = {}
    for item in items:
        name = services.image.topic_name(item.topic_id)
        if name is None:
            item.error = Errors.UNKNOWN_TOPIC_ID
            continue
        if name not in allowed:
            allowed[name] = ctx.access is None or ctx.access.allows(AclOperation.READ, ResourceType.TOPIC, name)
        item.key, item.error = (name, item.key[1]), 0 if allowed[name] else Errors.TOPIC_AUTHORIZATION_FAILED


def acknowledge(
    services: BrokerServices, ctx: RequestContext, request: ShareRequest, session: ShareSession, on_done: Callable[[Outcomes], None]
) -> None:
    """Apply a request's acknowledgements. ``on_done`` is called, possibly synchronously, when every partition has a result."""
    by_partition: dict[SessionKey, list[Any]] = {}
    for topic in request.topics:
        for part in topic.partitions:
            if part.acknowledgement_batches:
                by_partition.setdefault((topic.topic_id, part.partition_index), []).extend(part.acknowledgement_batches)
    items = {key: FetchItem(("", key[1]), key[0], 0, 0) for key in by_partition}
    resolve(services, ctx, items.values())
    outcomes: Outcomes = {}

    def settle(key: SessionKey, error: ApiError | None) -> None:
        outcomes[key] = error
        if len(outcomes) == len(items):
            on_done(outcomes)

    if not items:
        on_done(outcomes)
    for key, item in items.items():
        try:
            runs = _runs(by_partition[key], may_renew=request.is_renew_ack)
            share = services.share_leader.share_partition(session, item, loads=False)
            share.acknowledge(session.holder.member_id, runs, partial(settle, key))
        except ApiError as refusal:
            settle(key, refusal)


def _runs(batches: Iterable[Any], *, may_renew: bool) -> list[AcknowledgedRun]:
    """Convert acknowledgement batches to offset ranges. All offsets in a range have the same acknowledgement type.

    Each batch specifies either a single acknowledgement type for all its offsets, or a separate type for each offset.
    """
    runs: list[AcknowledgedRun] = []
    kind_max = AcknowledgeType.RENEW if may_renew else AcknowledgeType.REJECT
    for batch in batches:
        first, end, kinds = batch.first_offset, batch.last_offset + 1, batch.acknowledge_types
        if not (runs[-1].end if runs else 0) <= first < end:
            raise ApiError(Errors.INVALID_REQUEST, f"The offset range {first} to {end - 1} is invalid or out of order.")
        if len(kinds) not in (1, end - first):
            raise ApiError(Errors.INVALID_REQUEST, f"Wrong number of acknowledge types ({len(kinds)}) for offsets {first} to {end - 1}.")
        for kind, same in groupby(kinds):
            if not 0 <= kind <= kind_max:
                raise ApiError(Errors.INVALID_REQUEST, f"The acknowledge type {kind} is unknown or requires IsRenewAck to be set.")
            runs.append(AcknowledgedRun(first, end if len(kinds) == 1 else first + len(list(same)), kind))
            first = runs[-1].end
    return runs


def error_fields(error: ApiError | None, prefix: str = "") -> dict[str, Any]:
    return {} if error is None else {f"{prefix}error_code": int(error.error), f"{prefix}error_message": error.message}


def response_of(services: BrokerServices, ctx: RequestContext, session: ShareSession, rows: Mapping[SessionKey, dict[str, Any]]) -> Any:
    """Build a ShareFetch or ShareAcknowledge response from per-partition results. If another broker leads a partition, the result includes
    the current leader (KIP-951).
    """
    hints = LeaderHints(services.image, ctx.connection.listener_name, ctx.connection.relayed_addresses)
    by_topic: dict[uuid.UUID | None, list[dict[str, Any]]] = {}
    for (topic_id, index), row in rows.items():
        if Errors.NOT_LEADER_OR_FOLLOWER in (row.get("error_code"), row.get("acknowledge_error_code")):
            row["current_leader"] = hints.leader_of(services.image.topic_name(topic_id) or "", index)
        by_topic.setdefault(topic_id, []).append({"partition_index": index, **row})
    return {
        "acquisition_lock_timeout": services.share_leader.settings(session.group_id).lock_duration_ms,
        "responses": [{"topic_id": topic_id, "partitions": partitions} for topic_id, partitions in by_topic.items()],
        "node_endpoints": hints.endpoints(),
    }
