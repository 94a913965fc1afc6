"""Builds the first records that a controller writes when it becomes active.

If the log is empty, the controller writes the cluster's feature levels. It uses a single metadata transaction, so that no node sees only
some of the levels. Any transaction left open by the previous controller is aborted. If ``zookeeper.metadata.migration.enable`` is off, the
controller also finalizes any ongoing migration from ZooKeeper.
"""

from collections.abc import Mapping, Sequence
from typing import Final

from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.common.features import INITIAL_FEATURE_LEVELS, KRAFT_VERSION_FEATURE
from kafkalab.engine.controller.elections import ELR_FEATURE, MIN_ISR
from kafkalab.engine.metadata.image import METADATA_VERSION_FEATURE, MetadataImage
from kafkalab.engine.protocol.metadata_records import (
    CONFIG_BROKER,
    IN_MIGRATION,
    POST_MIGRATION,
    AbortTransactionRecord,
    BeginTransactionRecord,
    ConfigRecord,
    EndTransactionRecord,
    FeatureLevelRecord,
    MetadataRecord,
    ZkMigrationStateRecord,
)

TRANSACTIONS_SINCE: Final = 13
"""The first metadata.version that supports metadata transactions."""


def feature_records(levels: Mapping[str, int] = INITIAL_FEATURE_LEVELS) -> list[MetadataRecord]:
    """Build the records that finalize feature levels. metadata.version comes first, followed by the other features in name order.
    kraft.version is omitted because the Raft layer writes it.
    """
    order = sorted(levels, key=lambda name: (name != METADATA_VERSION_FEATURE, name))
    return [
        FeatureLevelRecord(name=name, feature_level=levels[name]) for name in order if levels[name] > 0 and name != KRAFT_VERSION_FEATURE
    ]


def activation_records(
    image: MetadataImage, config: BrokerConfig, *, bootstrap: Sequence[MetadataRecord], in_transaction: bool, is_migrating: bool = False
) -> list[MetadataRecord]:
    """Return the records that a newly active controller must write first. No records are needed unless the controller has to initialize the
    log, abort a transaction or finalize a migration.
    """
    records: list[MetadataRecord] = [AbortTransactionRecord(reason="Controller failover")] if in_transaction else []
    if METADATA_VERSION_FEATURE in image.features:
        has_zk_brokers = any(broker.is_migrating_zk_broker for broker in image.brokers.values())
        if image.zk_migration_state == IN_MIGRATION and not is_migrating and not has_zk_brokers:
            records.append(ZkMigrationStateRecord(zk_migration_state=POST_MIGRATION))
        return records
    level = next(
        (
            record.feature_level
            for record in bootstrap
            if isinstance(record, FeatureLevelRecord) and record.name == METADATA_VERSION_FEATURE
        ),
        0,
    )
    has_transactions = level >= TRANSACTIONS_SINCE
    if has_transactions:
        records.append(BeginTransactionRecord(name="Bootstrap records"))
    records += bootstrap
    if any(isinstance(record, FeatureLevelRecord) and record.name == ELR_FEATURE and record.feature_level > 0 for record in bootstrap):
        # Store min.insync.replicas as a cluster-wide config. With eligible leader replicas enabled, all controllers must use the same
        # value, regardless of their local configs.
        text = str(config.get_int(MIN_ISR))
        records.append(ConfigRecord(resource_type=CONFIG_BROKER, resource_name="", name=MIN_ISR, value=text))
    return [*records, EndTransactionRecord()] if has_transactions else records
