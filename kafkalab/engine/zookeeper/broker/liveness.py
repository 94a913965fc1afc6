"""Converts the broker registrations under ``/brokers/ids`` into metadata changes, using the same rules as for KRaft brokers.

A broker with a znode is unfenced, and its broker epoch is the zxid that created the znode. A broker without a znode remains in the metadata
image as a fenced broker.

If a broker's znode was replaced, the broker may have restarted and lost records. The broker is therefore fenced before being registered
again.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import Final

from kafkalab.common.texts import translatable
from kafkalab.engine.common.ids import ZERO_UUID, TopicIdPartition
from kafkalab.engine.controller import brokers
from kafkalab.engine.controller.controller import QuorumController
from kafkalab.engine.controller.elections import PartitionElections
from kafkalab.engine.controller.operation import Plan
from kafkalab.engine.controller.partition_change import PartitionTarget
from kafkalab.engine.metadata.image import MetadataImage, PartitionRegistration
from kafkalab.engine.protocol.metadata_records import (
    DIRECTORY_LOST,
    DIRECTORY_MIGRATING,
    NO_LEADER,
    FenceBrokerRecord,
    MetadataRecord,
    PartitionChangeRecord,
    PartitionRecord,
    RegisterBrokerRecord,
)
from kafkalab.engine.zookeeper.znodes import paths
from kafkalab.engine.zookeeper.znodes.tree import CopiedTree, CopiedZnode

SESSION_ENDED: Final = translatable("the broker's ZooKeeper session has ended")
NO_EPOCH: Final = -1

LiveBrokers = Mapping[int, RegisterBrokerRecord]


def broker_records(live: LiveBrokers, metadata: Sequence[MetadataRecord], predecessor_id: int) -> list[RegisterBrokerRecord]:
    """Build the broker records for a new controller's metadata image.

    An offline broker is left unfenced if it is still in an ISR or was the previous controller. Such brokers are fenced later by
    :func:`plan_takeover`.
    """
    partitions = [record for record in metadata if isinstance(record, PartitionRecord)]
    in_use = {predecessor_id, *(member for partition in partitions if partition.leader != NO_LEADER for member in partition.isr)} - {
        NO_LEADER
    }
    absent = sorted(in_use.union(*(partition.replicas for partition in partitions)) - set(live))
    return [
        *(replace(record, fenced=False) for record in live.values()),
        *(
            RegisterBrokerRecord(broker_id=broker_id, incarnation_id=ZERO_UUID, broker_epoch=NO_EPOCH, fenced=broker_id not in in_use)
            for broker_id in absent
        ),
    ]


def plan_takeover(image: MetadataImage, elections: PartitionElections, live: LiveBrokers, tree: CopiedTree) -> Plan:
    """Handle the brokers that failed, joined or restarted while there was no controller."""
    rules = elections.rules()
    gone = [broker.broker_id for broker in image.alive_brokers() if broker.broker_id not in live]
    records: list[MetadataRecord] = [FenceBrokerRecord(id=broker_id, epoch=NO_EPOCH) for broker_id in gone]
    causes: dict[TopicIdPartition, str] = {}
    for topic in image.topics_by_id.values():
        for partition_id, partition in topic.partitions.items():
            # Detect broker restarts that no controller has handled yet. When a broker registers, the controller rewrites the state znode of
            # every partition whose ISR still includes that broker. If such a znode is older than the broker's registration, the restart has
            # not been handled.
            written_zxid = tree.znodes.get(paths.partition_state(topic.name, partition_id), CopiedZnode()).mzxid
            left = [member for member in partition.isr if member not in live or 0 < written_zxid < live[member].broker_epoch]
            if left or partition.leader == NO_LEADER or partition.is_reassigning:
                target = PartitionTarget(isr=_remaining_isr(partition, left, live), raises_epoch=bool(left))
                election, min_isr = rules(topic)
                change = elections.change(topic, partition_id, target, election, is_acceptable=live.__contains__, min_isr=min_isr)
                records += filter(None, [change])
                if left:
                    culprit = partition.leader if partition.leader in left else left[0]
                    again, fenced = translatable("broker {broker_id} registered again"), translatable("broker {broker_id} was fenced")
                    causes[topic.topic_id, partition_id] = (again if culprit in live else fenced).format(broker_id=culprit)
    return Plan(records=records, cause=translatable("a new controller took over"), causes=causes, fence_cause=SESSION_ENDED)


def _remaining_isr(partition: PartitionRegistration, left: Collection[int], live: LiveBrokers) -> tuple[int, ...]:
    """Return the ISR without the replicas in ``left``.

    As in Kafka, the ISR never becomes empty. If every member would be removed, keep one. Prefer a replica on a live broker, then the last
    leader, then the first replica in assignment order.
    """
    if stayed := tuple(member for member in partition.isr if member not in left):
        return stayed
    members = [replica for replica in (partition.leader, *partition.replicas) if replica in partition.isr]
    return tuple([member for member in members if member in live] or members)[:1]


def follow(controller: QuorumController, live: LiveBrokers) -> None:
    """Queue the controller operations needed to bring the metadata image in line with the set of live brokers (``live``).

    Each operation is planned using the result of the previous operation.
    """
    for broker_id in sorted(controller.image.brokers):
        controller.submit_internal(f"fence broker {broker_id}", partial(_plan_departure, controller, broker_id, live.get(broker_id)))
    for broker_id, record in sorted(live.items()):
        controller.submit_internal(f"register broker {broker_id}", partial(_plan_registration, controller, record))
        controller.submit_internal(f"unfence broker {broker_id}", partial(_plan_arrival, controller, broker_id))


def _plan_departure(controller: QuorumController, broker_id: int, record: RegisterBrokerRecord | None) -> Plan:
    broker = controller.image.brokers[broker_id]
    if broker.fenced or (record is not None and record.broker_epoch == broker.broker_epoch):
        return Plan()
    return brokers.fence(controller.elections, broker, brokers.CONTROLLED_SHUTDOWN if broker.in_controlled_shutdown else SESSION_ENDED)


def _plan_registration(controller: QuorumController, record: RegisterBrokerRecord) -> Plan:
    broker = controller.image.brokers.get(record.broker_id)
    if broker is None or broker.broker_epoch != record.broker_epoch:
        replicas = sorted(controller.image.replicas_of(record.broker_id))
        return Plan(records=[record, *_replica_state_changes(controller, record.broker_id, replicas, is_offline=False)])
    if (broker.listeners, broker.rack) == ({point.name: (point.host, point.port) for point in record.end_points}, record.rack):
        return Plan()
    return Plan(records=[replace(record, fenced=broker.fenced, in_controlled_shutdown=broker.in_controlled_shutdown)])


def _plan_arrival(controller: QuorumController, broker_id: int) -> Plan:
    broker = controller.image.brokers[broker_id]
    return brokers.unfence(controller.elections, broker) if broker.fenced else Plan()


def plan_replicas(
    controller: QuorumController, broker_id: int, offline: Sequence[TopicIdPartition], online: Sequence[TopicIdPartition]
) -> Plan:
    """Apply a broker's report of its offline and online replicas.

    Replica status is not stored in ZooKeeper, so each new controller has to collect it again.
    """
    lost = _replica_state_changes(controller, broker_id, offline, is_offline=True)
    cause = (
        translatable("broker {broker_id} lost a log directory") if lost else translatable("a replica on broker {broker_id} is back online")
    )
    return Plan(
        records=[*lost, *_replica_state_changes(controller, broker_id, online, is_offline=False)], cause=cause.format(broker_id=broker_id)
    )


def _replica_state_changes(
    controller: QuorumController, broker_id: int, replicas: Sequence[TopicIdPartition], *, is_offline: bool
) -> list[PartitionChangeRecord]:
    records = []
    for topic_id, partition_id in replicas:
        topic = controller.image.topic_by_id(topic_id)
        if topic is None or (partition := topic.partitions.get(partition_id)) is None or broker_id not in partition.replicas:
            continue
        if (partition.directory_of(broker_id) == DIRECTORY_LOST) != is_offline:
            directory = DIRECTORY_LOST if is_offline else DIRECTORY_MIGRATING
            records.append(controller.elections.with_directory(topic, partition_id, broker_id, directory))
    return list(filter(None, records))
