"""Fetch, versions 4 to 18: returns records to consumers and followers.

v5 adds the log start offset. v6 can return KAFKA_STORAGE_ERROR. v7 adds incremental fetch sessions (KIP-227). v8 sends the response before
throttling the client. v9 adds the current leader epoch (KIP-320). v10 allows zstd (KIP-110). v11 allows consumers to fetch from followers
(KIP-392). v12 is flexible and returns the diverging epoch (KIP-595). v13 uses topic ids (KIP-516). v14 can return
OFFSET_MOVED_TO_TIERED_STORAGE (KIP-405). v15 adds the replica's broker epoch (KIP-903). v16 returns the current leader and its address
(KIP-951). v17 adds the replica's log directory. v18 adds the fetching node's last known high watermark. Only the metadata quorum uses these
last two fields.

Consumers read up to the high watermark. With READ_COMMITTED, they read up to the last stable offset, and the response also lists the
aborted transactions. Followers read up to the log end offset. If the OS supports it, records are sent directly from the segment files.

Versions 0 to 3 are served only when the cluster emulates a release before 4.0. See :mod:`~kafkalab.engine.broker.old_fetches`.
"""

import uuid
from functools import partial
from typing import TYPE_CHECKING, Final

from kafkalab.engine.broker.access import Access, on_cluster
from kafkalab.engine.broker.context import Permissions
from kafkalab.engine.broker.old_fetches import convert_results, prepare_items
from kafkalab.engine.broker.sent_fetches import report_sent
from kafkalab.engine.common.acls import AclOperation, ResourceType
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.log.disk.region import NO_REGIONS, REGION_BYTES_MIN
from kafkalab.engine.record.message_sets import FETCH_BATCHES_FROM
from kafkalab.engine.replica.delayed_fetch import FetchOperation
from kafkalab.engine.replica.fetch_item import FetchItem, PartitionResponse
from kafkalab.engine.replica.fetch_session import FINAL_EPOCH, NO_SESSION, FetchContext, ItemKey
from kafkalab.engine.replica.leader_hints import LeaderHints
from kafkalab.engine.replica.offsets import reads_committed
from kafkalab.engine.telemetry.frameworks import RESTORE_CONSUMER, is_changelog
from kafkalab.engine.telemetry.levels import OWN_CLIENT_PREFIXES, READS_REPORTED_MAX

if TYPE_CHECKING:
    from kafkalab.engine.broker.context import RequestContext
    from kafkalab.engine.broker.services import BrokerServices, ControllerServices
    from kafkalab.engine.protocol.messages import FetchRequest, FetchResponse

STORAGE_ERROR_FROM: Final = 6
FOLLOWERS_SERVE_FROM: Final = 11
TOPIC_IDS_FROM: Final = 13
REPLICA_STATE_FROM: Final = 15
CURRENT_LEADER_FROM: Final = 16

_WRONG_LEADER: Final = frozenset({Errors.NOT_LEADER_OR_FOLLOWER, Errors.FENCED_LEADER_EPOCH})


def authorize(access: Access, request: FetchRequest) -> FetchResponse.Body | None:
    """Followers need ClusterAction. Consumers need Read on each topic, including topics in their fetch session.

    See :func:`_deny_unauthorized`.
    """
    replica_id = request.replica_state.replica_id if access.ctx.version >= REPLICA_STATE_FROM else request.replica_id
    if replica_id < 0 or access.allows(AclOperation.CLUSTER_ACTION, ResourceType.CLUSTER):
        return None
    access.ctx.connection.stats.last_error = Errors.TOPIC_AUTHORIZATION_FAILED.name
    return {"session_id": NO_SESSION, "responses": _failed_topics(request, Errors.TOPIC_AUTHORIZATION_FAILED)}


authorize_on_controller = on_cluster(AclOperation.CLUSTER_ACTION)


def handle(services: BrokerServices, ctx: RequestContext[FetchResponse.Body], request: FetchRequest) -> None:
    """Respond once at least ``min_bytes`` of data is available or ``max_wait`` has elapsed."""
    manager = services.replica_manager
    version = ctx.version
    read_committed = reads_committed(request.isolation_level)
    if version >= REPLICA_STATE_FROM:
        state = request.replica_state
        replica_id, replica_epoch = state.replica_id, state.replica_epoch
    else:
        replica_id, replica_epoch = request.replica_id, -1
    uses_ids = version >= TOPIC_IDS_FROM
    # As in Kafka, the last entry wins if a partition is listed twice.
    by_partition: dict[ItemKey, FetchItem] = {}
    for topic in request.topics:
        error = 0
        if uses_ids:
            topic_id = topic.topic_id
            image = services.image.topic_by_id(topic_id)
            if image is None:
                name, error = "", int(Errors.UNKNOWN_TOPIC_ID)
            else:
                name = image.name
        else:
            topic_id, name = None, topic.topic
        for part in topic.partitions:
            by_partition[topic_id or name, part.partition] = FetchItem(
                (name, part.partition),
                topic_id,
                part.fetch_offset,
                part.partition_max_bytes,
                part.current_leader_epoch,
                part.last_fetched_epoch,
                part.log_start_offset,
                error,
            )
    items = list(by_partition.values())
    session_epoch = request.session_epoch
    if session_epoch == FINAL_EPOCH and request.session_id == NO_SESSION:
        context = FetchContext(items, None, is_incremental=False)
    else:
        forgotten: list[ItemKey] = [
            (topic.topic_id if uses_ids else topic.topic, index) for topic in request.forgotten_topics_data for index in topic.partitions
        ]
        context = manager.sessions.open(
            request.session_id,
            session_epoch,
            items,
            forgotten,
            uses_topic_ids=uses_ids,
            is_follower=replica_id >= 0,
            now_ms=services.clock.now_ms(),
            replica_id=replica_id if replica_id >= 0 else -1,
            replica_epoch=replica_epoch,
        )
        if context.error:
            ctx.connection.stats.last_error = Errors(context.error).name
            ctx.respond({"error_code": int(context.error), "session_id": NO_SESSION, "responses": ()})
            return
        session = context.session
        if session is not None and uses_ids and session.image_offset != services.image.offset:
            session.image_offset = services.image.offset
            _refresh_topics(services, context.items)
    quota = manager.quotas.leader
    # As in Kafka, fetch.max.bytes also limits followers.
    max_bytes = min(request.max_bytes, manager.fetch_max_bytes)
    min_bytes = request.min_bytes
    if replica_id >= 0:
        ctx.connection.stats.peer_node_id = replica_id
    else:
        ctx.connection.stats.reads = context.items
        if ctx.client_id.endswith(RESTORE_CONSUMER):
            ctx.connection.stats.changelog_reads = tuple(
                (*item.key, item.fetch_offset, hosted.high_watermark)
                for item in context.items[:READS_REPORTED_MAX]
                if is_changelog(item.key[0]) and (hosted := manager.partition(item.key))
            )
        if ctx.access is not None:
            _deny_unauthorized(ctx.access, context.items)
        if ctx.quota is not None:
            max_bytes = min(max_bytes, ctx.quota.fetch_bytes_max())
    sends_files = ctx.connection.sends_files
    if version < FETCH_BATCHES_FROM:
        sends_files = False
        if replica_id < 0:
            prepare_items(services, context.items)
    manager.reader.fetch(
        FetchOperation(
            context.items,
            partial(_respond, services, ctx, context),
            max_wait_ms=request.max_wait,
            min_bytes=min(min_bytes, max_bytes),
            max_bytes=max_bytes,
            replica_id=replica_id,
            replica_epoch=replica_epoch,
            read_committed=read_committed and replica_id < 0,
            needs_leader=replica_id >= 0 or version < FOLLOWERS_SERVE_FROM,
            is_incremental=context.is_incremental,
            rack=request.rack_id if manager.selects_by_rack and replica_id < 0 and version >= FOLLOWERS_SERVE_FROM else "",
            tracker=None if context.session is None else context.session.tracker,
            quota=quota if replica_id >= 0 and quota else None,
            region_from=REGION_BYTES_MIN if sends_files else NO_REGIONS,
            request=ctx,
        )
    )


def handle_on_controller(services: ControllerServices, ctx: RequestContext[FetchResponse.Body], request: FetchRequest) -> None:
    """Handle a Fetch request for the metadata log; see :mod:`~kafkalab.engine.raft.fetch_server`."""
    services.raft.handle_fetch(request, ctx.respond)


def _deny_unauthorized(access: Permissions, items: list[FetchItem]) -> None:
    """Check Read access on every request, because ACLs can change during a fetch session."""
    refused = int(Errors.TOPIC_AUTHORIZATION_FAILED)
    errors: dict[str, int] = {}
    for item in items:
        if item.error in (0, refused):
            name = item.key[0]
            if name not in errors:
                errors[name] = 0 if access.allows(AclOperation.READ, ResourceType.TOPIC, name) else refused
            item.error = errors[name]


def _refresh_topics(services: BrokerServices, items: list[FetchItem]) -> None:
    """Update the fetch session entries for topics that were created or deleted since the session's last request."""
    image = services.image
    for item in items:
        topic = image.topic_by_id(item.topic_id)
        if topic is not None:
            if item.error:
                item.key = (topic.name, item.key[1])
                item.error = 0
        elif item.key[0]:
            # The topic was deleted, and its name may have been reused by a new topic.
            is_taken = item.key[0] in image.topics_by_name
            item.error = int(Errors.INCONSISTENT_TOPIC_ID if is_taken else Errors.UNKNOWN_TOPIC_OR_PARTITION)


def _respond(
    services: BrokerServices,
    ctx: RequestContext[FetchResponse.Body],
    context: FetchContext,
    results: list[PartitionResponse | None],
    size: int,
) -> None:
    version, batches = ctx.version, results
    if version < FETCH_BATCHES_FROM:
        results = convert_results(context.items, batches, version, min(ctx.request.max_bytes, services.replica_manager.fetch_max_bytes))
        # Charge the quota for the size of the records before down-conversion. This is consistent with the quota's fetch size limit, which
        # was also applied before conversion.
        size = sum(len(result["records"] or b"") for result in batches if result)
    if ctx.quota is not None and not ctx.quota.admits_fetched(size):
        ctx.respond({"session_id": context.session_id if context.is_incremental else NO_SESSION, "responses": ()})
        return
    if not context.settle(results):
        ctx.respond({"error_code": int(Errors.INVALID_FETCH_SESSION_EPOCH), "session_id": context.session_id, "responses": ()})
        return
    stats = ctx.connection.stats
    quota = services.replica_manager.quotas.leader
    if quota and stats.peer_node_id >= 0:
        quota.record(
            sum(len(result["records"] or b"") for item, result in zip(context.items, results, strict=True) if result and item.key in quota)
        )
    if size:
        stats.fetched_bytes += size
        if stats.peer_node_id < 0:
            if not ctx.client_id.startswith(OWN_CLIENT_PREFIXES):
                services.replica_manager.fetched_bytes += size
            ctx.fetched = (context.items, batches)
    hints: LeaderHints | None = None
    responses: list[FetchResponse.Response.Body] = []
    last_topic: tuple[str, uuid.UUID | None] | None = None
    partitions: list[PartitionResponse] = []
    for item, result in zip(context.items, results, strict=True):
        if result is None:
            continue
        error = result["error_code"]
        name = item.key[0]
        if stats.peer_node_id < 0 and (records := result["records"]):
            report_sent(services, ctx, item.key, item.fetch_offset, records)
        if error:
            stats.last_error = Errors(error).name
            if error == Errors.KAFKA_STORAGE_ERROR and version < STORAGE_ERROR_FROM:
                # Older clients may not recognize KAFKA_STORAGE_ERROR. Return NOT_LEADER_OR_FOLLOWER instead, so that they look up the new
                # leader.
                result["error_code"] = int(Errors.NOT_LEADER_OR_FOLLOWER)
            if version >= CURRENT_LEADER_FROM and error in _WRONG_LEADER:
                if hints is None:
                    hints = LeaderHints(services.image, ctx.connection.listener_name, ctx.connection.relayed_addresses)
                result["current_leader"] = hints.leader_of(name, item.key[1])
        if last_topic != (name, item.topic_id):
            last_topic = (name, item.topic_id)
            partitions = []
            responses.append({"topic": name, "topic_id": item.topic_id, "partitions": partitions})
        partitions.append(result)
    body: FetchResponse.Body = {"session_id": context.session_id, "responses": responses}
    if hints is not None:
        body["node_endpoints"] = hints.endpoints()
    ctx.respond(body)


def _failed_topics(request: FetchRequest, error: Errors) -> list[FetchResponse.Response.Body]:
    failed: FetchResponse.Partition.Body = {"error_code": int(error), "high_watermark": -1, "records": b""}
    return [
        {
            "topic": getattr(topic, "topic", ""),
            "topic_id": topic.topic_id,
            "partitions": [{"partition_index": part.partition, **failed} for part in topic.partitions],
        }
        for topic in request.topics
    ]


def error_response(request: FetchRequest, error: Errors, message: str | None, version: int) -> FetchResponse.Body:
    """Build a response with a top-level error. Before version 13, the error is also set on each partition."""
    responses = _failed_topics(request, error) if version < TOPIC_IDS_FROM else []
    return {"error_code": int(error), "session_id": request.session_id, "responses": responses}


def error_response_on_controller(request: FetchRequest, error: Errors, message: str | None, version: int) -> FetchResponse.Body:
    """Build a response with only a top-level error."""
    return {"error_code": int(error), "responses": ()}
