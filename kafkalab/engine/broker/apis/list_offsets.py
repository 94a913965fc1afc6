"""ListOffsets, versions 1 to 11: looks up offsets by timestamp. Negative timestamps have special meanings.

v2 adds the isolation level. v3 sends the response before throttling the client. v4 adds leader epochs (KIP-320). v5 can return
OFFSET_NOT_AVAILABLE (KIP-207). v6 is flexible. v7 adds timestamp -3 for the record with the largest timestamp (KIP-734). v8 adds -4 for the
earliest local offset. v9 adds -5 for the last tiered offset. v10 adds a timeout for tiered reads. v11 adds -6 for the earliest offset that
is not tiered yet.

KafkaLab has no tiered storage, so -4 returns the log start offset, and -5 and -6 return no offset.

Version 0, which Kafka 4.0 removed, returns a list of segment boundaries instead of one offset.
"""

from typing import TYPE_CHECKING, Final

from kafkalab.engine.broker.access import on_topics
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.replica.offsets import EARLIEST, MIN_VERSIONS, boundaries_before, reads_committed

if TYPE_CHECKING:
    from kafkalab.engine.broker.context import RequestContext
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import ListOffsetsRequest, ListOffsetsResponse

NOT_AVAILABLE_FROM: Final = 5
DEBUGGING_REPLICA_ID: Final = -2

authorize = on_topics(AclOperation.DESCRIBE)


def handle(services: BrokerServices, ctx: RequestContext, request: ListOffsetsRequest) -> ListOffsetsResponse.Body:
    """Look up the offsets. Each partition succeeds or fails independently, and a partition that is listed twice fails."""
    read_committed = reads_committed(request.isolation_level)
    topics: dict[str, dict[int, ListOffsetsResponse.Partition.Body]] = {}
    for topic in request.topics:
        for part in topic.partitions:
            index = part.partition_index
            rows = topics.setdefault(topic.name, {})
            if index in rows:
                rows[index] = _failed(index, Errors.INVALID_REQUEST)
            elif ctx.version == 0:
                rows[index] = _find_boundaries(services, ctx, topic.name, part, request.replica_id)
            else:
                rows[index] = _find(services, ctx, topic.name, part, request.replica_id, read_committed)
    return {"topics": [{"name": name, "partitions": list(rows.values())} for name, rows in topics.items()]}


def _find(
    services: BrokerServices, ctx: RequestContext, topic: str, part: ListOffsetsRequest.Partition, replica_id: int, read_committed: bool
) -> ListOffsetsResponse.Partition.Body:
    timestamp = part.timestamp
    if timestamp < 0 and MIN_VERSIONS.get(timestamp, ctx.version + 1) > ctx.version:
        return _failed(part.partition_index, Errors.UNSUPPORTED_VERSION)
    try:
        found = services.replica_manager.find_offset(
            (topic, part.partition_index),
            timestamp,
            current_leader_epoch=part.current_leader_epoch,
            replica_id=replica_id,
            read_committed=read_committed,
        )
    except ApiError as e:
        error = e.error
        if error == Errors.OFFSET_NOT_AVAILABLE and ctx.version < NOT_AVAILABLE_FROM:
            error = Errors.LEADER_NOT_AVAILABLE
        ctx.connection.stats.last_error = error.name
        return _failed(part.partition_index, error)
    return {
        "partition_index": part.partition_index,
        "error_code": 0,
        "timestamp": found.timestamp,
        "offset": found.offset,
        "leader_epoch": found.leader_epoch,
    }


def _find_boundaries(
    services: BrokerServices, ctx: RequestContext, topic: str, part: ListOffsetsRequest.Partition, replica_id: int
) -> ListOffsetsResponse.Partition.Body:
    if part.timestamp < EARLIEST:
        return _failed(part.partition_index, Errors.UNSUPPORTED_VERSION)
    try:
        partition = services.replica_manager.partition_or_raise((topic, part.partition_index))
        partition.check_readable(part.current_leader_epoch, needs_leader=replica_id != DEBUGGING_REPLICA_ID)
    except ApiError as e:
        ctx.connection.stats.last_error = e.error.name
        return _failed(part.partition_index, e.error)
    offsets = boundaries_before(partition, part.timestamp, services.clock.wall_ms(), is_consumer=replica_id == -1)
    return {"partition_index": part.partition_index, "error_code": 0, "old_style_offsets": offsets[: max(0, part.max_num_offsets)]}


def _failed(index: int, error: Errors) -> ListOffsetsResponse.Partition.Body:
    return {"partition_index": index, "error_code": int(error), "timestamp": -1, "offset": -1, "leader_epoch": -1}


def error_response(request: ListOffsetsRequest, error: Errors, message: str | None, version: int) -> ListOffsetsResponse.Body:
    """Build a response with the same error for every partition."""
    return {
        "topics": [
            {"name": topic.name, "partitions": [_failed(part.partition_index, error) for part in topic.partitions]}
            for topic in request.topics
        ]
    }
