"""AlterPartitionReassignments, versions 0 and 1: moves replicas to other brokers, or cancels a reassignment (KIP-455).

v1 can disallow changes to the replication factor (KIP-860).

During a reassignment, the partition has both its old and its new replicas. The old replicas are marked as "removing", and the new replicas
as "adding". When the last new replica joins the ISR, the old replicas are removed (:mod:`~kafkalab.engine.controller.partition_change`).
Until then, the reassignment can be cancelled or replaced.
"""

from collections.abc import Iterable
from typing import TYPE_CHECKING

from kafkalab.common.texts import translatable
from kafkalab.engine.broker.access import on_cluster
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import ControllerServices
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.controller.controller import QuorumController
from kafkalab.engine.controller.operation import RECORDS_PER_REQUEST_MAX, TOO_MANY_RECORDS, Plan
from kafkalab.engine.controller.partition_change import PartitionTarget
from kafkalab.engine.controller.placement import check_assignment
from kafkalab.engine.metadata.image import PartitionRegistration, TopicImage
from kafkalab.engine.protocol.metadata_records import PartitionChangeRecord

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import AlterPartitionReassignmentsRequest, AlterPartitionReassignmentsResponse

authorize = on_cluster(AclOperation.ALTER)


def handle(
    services: ControllerServices, ctx: RequestContext[AlterPartitionReassignmentsResponse.Body], request: AlterPartitionReassignmentsRequest
) -> None:
    """Handle the request. Each partition succeeds or fails independently."""
    # Do not apply the timeout to a request without topics, because it has no work to wait for.
    services.submit(ctx, request, _plan, error_response, timeout_ms=request.timeout if request.topics else None)


def _plan(controller: QuorumController, request: AlterPartitionReassignmentsRequest) -> Plan[AlterPartitionReassignmentsResponse.Body]:
    may_change_count = request.allow_replication_factor_change
    records: list[PartitionChangeRecord] = []
    responses: list[AlterPartitionReassignmentsResponse.Response.Body] = []
    for topic in request.topics:
        rows: list[AlterPartitionReassignmentsResponse.Partition.Body] = []
        for partition in topic.partitions:
            error, message = Errors.NONE, None
            try:
                records += reassign_one(controller, topic.name, partition.partition_index, partition.replicas, may_change_count)
            except ApiError as refusal:
                error, message = refusal.error, refusal.message
            rows.append({"partition_index": partition.partition_index, "error_code": int(error), "error_message": message})
        responses.append({"name": topic.name, "partitions": rows})
    if len(records) > RECORDS_PER_REQUEST_MAX:
        raise ApiError(Errors.POLICY_VIOLATION, TOO_MANY_RECORDS)
    return Plan(
        response={
            "throttle_time": 0,
            "allow_replication_factor_change": may_change_count,
            "error_code": 0,
            "error_message": None,
            "responses": responses,
        },
        records=records,
        cause=translatable("the partition's replicas were reassigned"),
    )


def reassign_one(
    controller: QuorumController, name: str, partition_id: int, wanted: tuple[int, ...] | None, may_change_count: bool
) -> Iterable[PartitionChangeRecord]:
    """Return the change that reassigns a partition to ``wanted``. If ``wanted`` is None, the change cancels the ongoing reassignment
    instead.

    :raises ApiError: if the partition or a broker is unknown, or there is nothing to cancel.
    """
    topic = controller.image.topic(name)
    if topic is None:
        raise ApiError(Errors.UNKNOWN_TOPIC_OR_PARTITION, f"Unable to find a topic named {name}.")
    partition = topic.partitions.get(partition_id)
    if partition is None:
        raise ApiError(Errors.UNKNOWN_TOPIC_OR_PARTITION, f"Unable to find partition {name}:{partition_id}.")
    if wanted is None:
        record = _cancel(controller, topic, partition_id, partition)
    else:
        record = _reassign(controller, topic, partition_id, partition, tuple(wanted), may_change_count)
    return () if record is None else (record,)


def _reassign(
    controller: QuorumController,
    topic: TopicImage,
    partition_id: int,
    partition: PartitionRegistration,
    wanted: tuple[int, ...],
    may_change_count: bool,
) -> PartitionChangeRecord | None:
    check_assignment(controller.image.brokers, wanted)
    if not may_change_count:
        # Compare with the replication factor that the partition will have once any ongoing reassignment completes.
        present = {*partition.replicas, *partition.adding_replicas} - {*partition.removing_replicas}
        if len(present) != len(wanted):
            raise ApiError(Errors.INVALID_REPLICATION_FACTOR, f"The replication factor is changed from {len(present)} to {len(wanted)}")
    removing = tuple(sorted(set(partition.replicas) - set(wanted)))
    # An earlier reassignment may still be adding some replicas. Keep them in adding_replicas, even though they already appear in the
    # replica list (KIP-455).
    adding = tuple(sorted(set(wanted) - (set(partition.replicas) - set(partition.adding_replicas))))
    target = PartitionTarget(replicas=wanted + removing, removing=removing, adding=adding)
    return controller.elections.change(topic, partition_id, target)


def _cancel(
    controller: QuorumController, topic: TopicImage, partition_id: int, partition: PartitionRegistration
) -> PartitionChangeRecord | None:
    if not partition.is_reassigning:
        raise ApiError(Errors.NO_REASSIGNMENT_IN_PROGRESS)
    replicas = tuple(replica for replica in partition.replicas if replica not in partition.adding_replicas)
    isr = tuple(member for member in partition.isr if member not in partition.adding_replicas)
    if not isr:
        # Cancelling would remove every in-sync replica, so the first remaining replica would have to become the leader through an unclean
        # election.
        if not replicas:
            raise ApiError(Errors.INVALID_REPLICA_ASSIGNMENT, "Invalid replica assignment: addingReplicas contains all replicas.")
        if not controller.elections.unclean_allowed(topic.name):
            raise ApiError(
                Errors.INVALID_REPLICA_ASSIGNMENT,
                f"Unable to revert partition assignment for {topic.name}:{partition_id} because "
                "it would require an unclean leader election.",
            )
        isr = replicas[:1]
    target = PartitionTarget(isr=isr, replicas=replicas, removing=(), adding=())
    return controller.elections.change(topic, partition_id, target, controller.elections.election_for(topic.name))


def error_response(
    request: AlterPartitionReassignmentsRequest, error: Errors, message: str | None, version: int
) -> AlterPartitionReassignmentsResponse.Body:
    """Build a response with the error set at the top level and on each partition."""
    topics: list[AlterPartitionReassignmentsResponse.Response.Body] = [
        {
            "name": topic.name,
            "partitions": [
                {"partition_index": partition.partition_index, "error_code": int(error), "error_message": message}
                for partition in topic.partitions
            ],
        }
        for topic in request.topics
    ]
    return {"throttle_time": 0, "error_code": int(error), "error_message": message, "responses": topics}
