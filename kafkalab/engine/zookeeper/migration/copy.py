"""Builds the metadata transaction that copies the metadata from ZooKeeper into the KRaft metadata log."""

from collections.abc import Iterable
from dataclasses import replace

from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.controller.elections import PartitionElections
from kafkalab.engine.metadata.image import MetadataImage
from kafkalab.engine.protocol.metadata_records import (
    DIRECTORY_MIGRATING,
    IN_MIGRATION,
    BeginTransactionRecord,
    EndTransactionRecord,
    MetadataRecord,
    PartitionChangeRecord,
    PartitionRecord,
    ZkMigrationStateRecord,
)
from kafkalab.engine.zookeeper.broker.liveness import plan_takeover
from kafkalab.engine.zookeeper.znodes import reader
from kafkalab.engine.zookeeper.znodes.tree import CopiedTree


def copy_records(tree: CopiedTree, image: MetadataImage, config: BrokerConfig, node_id: int) -> list[MetadataRecord]:
    """Convert the znodes in ``tree`` to metadata records, including any leader elections that the last ZooKeeper controller left pending.

    :param image: the KRaft quorum's current metadata, including the broker registrations.
    """
    records: list[MetadataRecord] = []
    copied = image.copy()
    elections = PartitionElections(copied, config, node_id)

    def add(more: Iterable[MetadataRecord]) -> None:
        for record in more:
            copied.replay(record)
            records.append(record)

    add(map(_with_directories, reader.metadata_records(tree)))
    live = {broker_id: record for broker_id, record in reader.registered_brokers(tree).items() if elections.is_active(broker_id)}
    # Use only the partition changes from plan_takeover(). It also fences brokers that have no znode, but a KRaft controller relies on
    # heartbeats to decide which brokers to fence.
    add(record for record in plan_takeover(copied, elections, live, tree).records if isinstance(record, PartitionChangeRecord))
    for broker_id in filter(elections.is_active, sorted(copied.brokers)):
        add(elections.with_unfenced(broker_id))
    state = ZkMigrationStateRecord(zk_migration_state=IN_MIGRATION)
    return [BeginTransactionRecord(name="ZK Migration"), *records, state, EndTransactionRecord()]


def _with_directories(record: MetadataRecord) -> MetadataRecord:
    """Fill in placeholder log directories for a partition record.

    ZooKeeper does not store the log directory of a replica. Each broker reports its directories once it runs in KRaft mode.
    """
    return replace(record, directories=(DIRECTORY_MIGRATING,) * len(record.replicas)) if isinstance(record, PartitionRecord) else record
