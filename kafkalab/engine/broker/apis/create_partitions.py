"""CreatePartitions, versions 0 to 3: adds partitions to topics.

v1 sends the response before throttling the client. v2 is flexible. v3 can return THROTTLING_QUOTA_EXCEEDED (KIP-599).
"""

from collections import Counter
from functools import partial
from typing import TYPE_CHECKING, Final

from kafkalab.engine.broker.access import on_topics
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import ControllerServices
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.controller.controller import QuorumController
from kafkalab.engine.controller.new_partitions import automatic_placements, check_partition_count, checked_assignment, partition_record
from kafkalab.engine.controller.operation import Plan
from kafkalab.engine.protocol.metadata_records import MetadataRecord

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import CreatePartitionsRequest, CreatePartitionsResponse

QUOTA_ERROR_FROM: Final = 3

authorize = on_topics(AclOperation.ALTER)


def handle(services: ControllerServices, ctx: RequestContext[CreatePartitionsResponse.Body], request: CreatePartitionsRequest) -> None:
    """Handle the request. Each topic succeeds or fails independently."""
    services.submit(ctx, request, partial(_plan, ctx), error_response, timeout_ms=request.timeout)


def _plan(ctx: RequestContext, controller: QuorumController, request: CreatePartitionsRequest) -> Plan[CreatePartitionsResponse.Body]:
    counts = Counter(topic.name for topic in request.topics)
    growth = 0
    for wanted in request.topics:
        topic = controller.image.topic(wanted.name)
        # Skip topics with manual replica assignments. Each of their new partitions is listed in the request, so the request size limits how
        # many there can be. Their partition count is checked later.
        if topic is not None and counts[wanted.name] == 1 and wanted.assignments is None:
            growth += max(0, wanted.count - len(topic.partitions))
    check_partition_count(growth)
    rows = []
    records: list[MetadataRecord] = []
    for name in dict.fromkeys(topic.name for topic in request.topics):
        wanted = next(topic for topic in request.topics if topic.name == name)
        row: CreatePartitionsResponse.Result.Body = {"name": name, "error_code": 0, "error_message": None}
        try:
            if counts[name] > 1:
                raise ApiError(Errors.INVALID_REQUEST, "Duplicate topic name.")
            added = _new_partition_records(controller, wanted)
            if ctx.quota is not None:
                ctx.quota.mutate(len(added), may_refuse=ctx.version >= QUOTA_ERROR_FROM)
            records += added
        except ApiError as refusal:
            row |= {"error_code": int(refusal.error), "error_message": refusal.message}
        rows.append(row)
    return Plan(response={"throttle_time": 0, "results": rows}, records=() if request.validate_only else records)


def _new_partition_records(controller: QuorumController, wanted: CreatePartitionsRequest.Topic) -> list[MetadataRecord]:
    topic = controller.image.topic(wanted.name)
    if topic is None:
        raise ApiError(Errors.UNKNOWN_TOPIC_OR_PARTITION)
    present = len(topic.partitions)
    additional = wanted.count - present
    if additional == 0:
        raise ApiError(Errors.INVALID_PARTITIONS, f"Topic already has {present} partition(s).")
    if additional < 0:
        raise ApiError(
            Errors.INVALID_PARTITIONS,
            f"The topic {topic.name} currently has {present} partition(s); {wanted.count} would not be an increase.",
        )
    replication_factor = len(topic.partitions[0].replicas)
    if wanted.assignments is None:
        placements = automatic_placements(controller, additional, replication_factor)
    else:
        if len(wanted.assignments) != additional:
            raise ApiError(
                Errors.INVALID_REPLICA_ASSIGNMENT,
                f"Attempted to add {additional} additional partition(s), but only {len(wanted.assignments)} assignment(s) were specified.",
            )
        placements = [
            checked_assignment(controller, present + index, assignment.broker_ids, replication_factor)
            for index, assignment in enumerate(wanted.assignments)
        ]
    return [partition_record(controller, topic.topic_id, present + index, replicas) for index, replicas in enumerate(placements)]


def error_response(request: CreatePartitionsRequest, error: Errors, message: str | None, version: int) -> CreatePartitionsResponse.Body:
    """Build a response with the error set on each topic."""
    rows: list[CreatePartitionsResponse.Result.Body] = [
        {"name": topic.name, "error_code": int(error), "error_message": message} for topic in request.topics
    ]
    return {"throttle_time": 0, "results": rows}
