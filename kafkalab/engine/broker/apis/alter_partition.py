"""AlterPartition, versions 2 and 3: sent by a partition leader to change the ISR.

v2 identifies topics by id. v3 adds the broker epoch of each ISR member (KIP-903), so that a replica that has restarted in the meantime
cannot join the ISR unnoticed.

The leader sends its last known partition epoch, so it never overwrites a change that it has not seen. An ISR change may complete a
reassignment, which in turn may move leadership to another broker. In that case, the old leader receives an error even though its change was
applied (KIP-841, KIP-903).
"""

from functools import lru_cache
from typing import TYPE_CHECKING, Final

from kafkalab.common.texts import joined, translatable
from kafkalab.engine.broker.access import on_cluster
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import ControllerServices
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.ids import TopicIdPartition
from kafkalab.engine.controller.brokers import check_broker_epoch
from kafkalab.engine.controller.controller import QuorumController
from kafkalab.engine.controller.operation import Plan
from kafkalab.engine.controller.partition_change import Election, PartitionTarget
from kafkalab.engine.metadata.image import PartitionRegistration, TopicImage
from kafkalab.engine.protocol.metadata_records import LEADER_RECOVERED, LEADER_RECOVERING, MetadataRecord

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import AlterPartitionRequest, AlterPartitionResponse

CAUSES_KEPT: Final = 256
"""The maximum number of cached explanations for ISR changes. Caching helps because a broker usually catches up on hundreds of partitions at
once, and they all need the same explanation.
"""

authorize = on_cluster(AclOperation.CLUSTER_ACTION)


def handle(services: ControllerServices, ctx: RequestContext[AlterPartitionResponse.Body], request: AlterPartitionRequest) -> None:
    """Handle the request. The change for each partition is accepted or rejected independently."""
    services.submit(ctx, request, _plan, error_response)


def _plan(controller: QuorumController, request: AlterPartitionRequest) -> Plan[AlterPartitionResponse.Body]:
    check_broker_epoch(controller.image, request.broker_id, request.broker_epoch)
    records: list[MetadataRecord] = []
    causes: dict[TopicIdPartition, str] = {}
    topics: list[AlterPartitionResponse.Topic.Body] = []
    seen: set[TopicIdPartition] = set()
    rules = controller.elections.rules()
    lag_ms = controller.config.get_int("replica.lag.time.max.ms")
    for topic_data in request.topics:
        topic = controller.image.topic_by_id(topic_data.topic_id)
        rows: list[AlterPartitionResponse.Partition.Body] = []
        for data in topic_data.partitions:
            try:
                if topic is None:
                    raise ApiError(Errors.UNKNOWN_TOPIC_ID)
                key = (topic.topic_id, data.partition_index)
                if key in seen:
                    raise ApiError(Errors.INVALID_REQUEST)
                seen.add(key)
                rows.append(_alter_one(controller, request.broker_id, topic, data, rules(topic), records, causes, lag_ms))
            except ApiError as refusal:
                rows.append({"partition_index": data.partition_index, "error_code": int(refusal.error)})
        topics.append({"topic_id": topic_data.topic_id, "partitions": rows})
    return Plan(response={"throttle_time": 0, "error_code": 0, "topics": topics}, records=records, causes=causes)


def _proposed_isr(data: AlterPartitionRequest.Partition) -> tuple[tuple[int, int], ...]:
    """The (broker id, broker epoch) pairs of the proposed ISR. The epoch is -1 in version 2, which has no epochs."""
    if hasattr(data, "new_isr"):
        return tuple((broker_id, -1) for broker_id in data.new_isr)
    return tuple((member.broker_id, member.broker_epoch) for member in data.new_isr_with_epochs)


def _alter_one(
    controller: QuorumController,
    broker_id: int,
    topic: TopicImage,
    data: AlterPartitionRequest.Partition,
    rules: tuple[Election, int],
    records: list[MetadataRecord],
    causes: dict[TopicIdPartition, str],
    lag_ms: int,
) -> AlterPartitionResponse.Partition.Body:
    partition = topic.partitions.get(data.partition_index)
    if partition is None:
        raise ApiError(Errors.UNKNOWN_TOPIC_OR_PARTITION)
    wanted = _proposed_isr(data)
    isr = tuple(member for member, _ in wanted)
    _check(broker_id, partition, data, isr)
    _check_members(controller, wanted)
    target = PartitionTarget(isr=isr, recovery_state=data.leader_recovery_state)
    election, min_isr = rules
    record = controller.elections.change(topic, data.partition_index, target, election, min_isr=min_isr)
    after = partition
    if record is not None:
        after = partition.changed_by(record)
        records.append(record)
        causes[topic.topic_id, data.partition_index] = _cause(
            partition.isr, isr, lag_ms, partition.is_reassigning and not after.is_reassigning
        )
        if after.leader != broker_id:
            raise ApiError(Errors.NEW_LEADER_ELECTED)
    return {
        "partition_index": data.partition_index,
        "error_code": 0,
        "leader_id": after.leader,
        "leader_epoch": after.leader_epoch,
        "isr": after.isr,
        "leader_recovery_state": after.leader_recovery_state,
        "partition_epoch": after.partition_epoch,
    }


def _check(broker_id: int, partition: PartitionRegistration, data: AlterPartitionRequest.Partition, isr: tuple[int, ...]) -> None:
    """Validate the leader's view of the partition against the metadata image. The checks run in the same order as in Kafka."""
    if data.leader_epoch > partition.leader_epoch or data.partition_epoch > partition.partition_epoch:
        # The leader has newer metadata than this node, so another controller must be active.
        raise ApiError(Errors.NOT_CONTROLLER)
    if data.leader_epoch < partition.leader_epoch:
        raise ApiError(Errors.FENCED_LEADER_EPOCH)
    if broker_id != partition.leader:
        raise ApiError(Errors.INVALID_REQUEST)
    if data.partition_epoch < partition.partition_epoch:
        raise ApiError(Errors.INVALID_UPDATE_VERSION)
    if not isr or len(set(isr)) != len(isr) or not set(isr) <= set(partition.replicas) or partition.leader not in isr:
        raise ApiError(Errors.INVALID_REQUEST)
    if data.leader_recovery_state not in (LEADER_RECOVERED, LEADER_RECOVERING):
        raise ApiError(Errors.INVALID_REQUEST)
    if data.leader_recovery_state == LEADER_RECOVERING and (len(isr) > 1 or partition.leader_recovery_state == LEADER_RECOVERED):
        raise ApiError(Errors.INVALID_REQUEST)


def _check_members(controller: QuorumController, wanted: tuple[tuple[int, int], ...]) -> None:
    """Check that each proposed ISR member is active and is registered with the broker epoch that the leader sent."""
    for broker_id, broker_epoch in wanted:
        broker = controller.image.brokers.get(broker_id)
        if broker is None or not broker.is_active or broker_epoch not in (-1, broker.broker_epoch):
            raise ApiError(Errors.INELIGIBLE_REPLICA)


@lru_cache(maxsize=CAUSES_KEPT)
def _cause(before: tuple[int, ...], isr: tuple[int, ...], lag_ms: int, is_reassigned: bool) -> str:
    parts = []
    if added := [member for member in isr if member not in before]:
        parts.append(translatable("{replicas} caught up").format(replicas=_replicas(added)))
    if left := [member for member in before if member not in isr]:
        lag = f"{lag_ms:,}"
        parts.append(translatable("{replicas} lagged behind for {ms} ms").format(replicas=_replicas(left), ms=lag))
    if is_reassigned:
        parts.append(translatable("the reassignment is complete"))
    return joined(parts) or translatable("the leader has recovered")


def _replicas(members: list[int]) -> str:
    *others, last = members
    text = translatable("replicas {others} and {last}") if others else translatable("replica {last}")
    return text.format(others=joined(others), last=last)


def error_response(request: AlterPartitionRequest, error: Errors, message: str | None, version: int) -> AlterPartitionResponse.Body:
    """Build an error response."""
    return {"throttle_time": 0, "error_code": int(error), "topics": ()}
