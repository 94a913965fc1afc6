"""The metadata image: the cluster metadata, built from the committed records in ``__cluster_metadata``.

Each broker and controller has one image. The image changes only when a committed record is passed to :meth:`MetadataImage.replay`.
Registration and partition objects are immutable and are replaced on each change, so callers can safely keep references to them.

A :class:`MetadataDelta` collects the changes made by a sequence of records, so that metadata publishers only need to process what changed.
"""

import uuid
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from dataclasses import replace
from types import MappingProxyType
from typing import Any, Final

from kafkalab.engine.common.config import CLIENT_METRICS_CONFIGS, GROUP_CONFIGS
from kafkalab.engine.common.config.topic_definitions import ZOOKEEPER_TOPIC_CONFIGS
from kafkalab.engine.common.features import KRAFT_VERSION_FEATURE, METADATA_VERSION_FEATURE
from kafkalab.engine.common.ids import TopicIdPartition, TopicPartition
from kafkalab.engine.metadata.delta import MetadataDelta
from kafkalab.engine.metadata.registrations import (
    BrokerRegistration,
    ConfigResource,
    ControllerRegistration,
    PartitionRegistration,
    QuotaEntityKey,
    ScramKey,
    TopicImage,
)
from kafkalab.engine.protocol.metadata_records import (
    CONFIG_BROKER,
    CONFIG_CLIENT_METRICS,
    CONFIG_GROUP,
    CONFIG_TOPIC,
    NO_LEADER,
    NO_MIGRATION,
    AccessControlEntryRecord,
    BrokerRegistrationChangeRecord,
    ClearElrRecord,
    ClientQuotaRecord,
    ConfigRecord,
    DelegationTokenRecord,
    FeatureLevelRecord,
    FenceBrokerRecord,
    MetadataRecord,
    PartitionChangeRecord,
    PartitionRecord,
    ProducerIdsRecord,
    RegisterBrokerRecord,
    RegisterControllerRecord,
    RemoveAccessControlEntryRecord,
    RemoveDelegationTokenRecord,
    RemoveTopicRecord,
    RemoveUserScramCredentialRecord,
    TopicRecord,
    UnfenceBrokerRecord,
    UnregisterBrokerRecord,
    UnregisterControllerRecord,
    UserScramCredentialRecord,
    ZkMigrationStateRecord,
)

__all__ = [
    "CONFIG_BROKER",
    "CONFIG_GROUP",
    "CONFIG_TOPIC",
    "METADATA_VERSION_FEATURE",
    "NO_LEADER",
    "BrokerRegistration",
    "ConfigResource",
    "ControllerRegistration",
    "MetadataDelta",
    "MetadataImage",
    "PartitionRegistration",
    "QuotaEntityKey",
    "TopicImage",
]

PARTITIONS_PER_STEP: Final = 256
"""The number of partitions to compare per step when diffing two metadata images."""
_NO_CONFIGS: Final[Mapping[str, str]] = MappingProxyType({})
# The known config names for each resource type. Brokers are not listed, because plugins and listeners can define additional broker configs.
_KNOWN_CONFIGS: Final[Mapping[int, Collection[str]]] = MappingProxyType(
    {CONFIG_TOPIC: ZOOKEEPER_TOPIC_CONFIGS, CONFIG_CLIENT_METRICS: CLIENT_METRICS_CONFIGS, CONFIG_GROUP: GROUP_CONFIGS}
)
_new_tuple = tuple.__new__


class MetadataImage:
    """The committed cluster metadata, with the logic to apply each record type."""

    def __init__(self) -> None:
        self.brokers: dict[int, BrokerRegistration] = {}
        self.controllers: dict[int, ControllerRegistration] = {}
        self.topics_by_name: dict[str, TopicImage] = {}
        self.topics_by_id: dict[uuid.UUID, TopicImage] = {}
        self.configs: dict[ConfigResource, dict[str, str]] = {}
        self.features: dict[str, int] = {}
        self.client_quotas: dict[QuotaEntityKey, dict[str, float]] = {}
        self.acls: dict[uuid.UUID, AccessControlEntryRecord] = {}
        self.scram_credentials: dict[ScramKey, UserScramCredentialRecord] = {}
        self.delegation_tokens: dict[str, DelegationTokenRecord] = {}
        self.next_producer_id = 0
        self.zk_migration_state = NO_MIGRATION
        self.revision = 0
        """Incremented whenever the contents change. Unlike ``offset``, it is not affected by no-op records."""
        self.offset = -1
        """The offset of the last applied record. Records in an open metadata transaction do not count as applied."""
        self.epoch = -1
        """The Raft epoch of the last applied record."""
        self.timestamp_ms = -1
        """The leader's wall-clock time when the last applied record was written."""
        self._broker_records: dict[int, int] = {}
        self._replicas_of: dict[int, set[TopicIdPartition]] = {}
        self._handlers: dict[type[MetadataRecord], Callable[[Any, MetadataDelta, int], None]] = {
            RegisterBrokerRecord: self._replay_register_broker,
            UnregisterBrokerRecord: self._replay_unregister_broker,
            BrokerRegistrationChangeRecord: self._replay_broker_change,
            FenceBrokerRecord: self._replay_fence_broker,
            UnfenceBrokerRecord: self._replay_unfence_broker,
            TopicRecord: self._replay_topic,
            PartitionRecord: self._replay_partition,
            PartitionChangeRecord: self._replay_partition_change,
            RemoveTopicRecord: self._replay_remove_topic,
            ConfigRecord: self._replay_config,
            FeatureLevelRecord: self._replay_feature,
            ProducerIdsRecord: self._replay_producer_ids,
            RegisterControllerRecord: self._replay_register_controller,
            UnregisterControllerRecord: self._replay_unregister_controller,
            ClearElrRecord: self._replay_clear_elr,
            ClientQuotaRecord: self._replay_client_quota,
            AccessControlEntryRecord: self._replay_acl,
            RemoveAccessControlEntryRecord: self._replay_remove_acl,
            UserScramCredentialRecord: self._replay_scram_credential,
            RemoveUserScramCredentialRecord: self._replay_remove_scram_credential,
            DelegationTokenRecord: self._replay_token,
            RemoveDelegationTokenRecord: self._replay_remove_token,
            ZkMigrationStateRecord: self._replay_migration_state,
        }

    # --- queries -------------------------------------------------------------------------------

    def topic(self, name: str) -> TopicImage | None:
        return self.topics_by_name.get(name)

    def topic_by_id(self, topic_id: uuid.UUID | None) -> TopicImage | None:
        return None if topic_id is None else self.topics_by_id.get(topic_id)

    def topic_id(self, name: str) -> uuid.UUID | None:
        topic = self.topics_by_name.get(name)
        return None if topic is None else topic.topic_id

    def topic_name(self, topic_id: uuid.UUID | None) -> str | None:
        topic = self.topic_by_id(topic_id)
        return None if topic is None else topic.name

    def partition(self, name: str, partition_id: int) -> PartitionRegistration | None:
        topic = self.topics_by_name.get(name)
        return None if topic is None else topic.partitions.get(partition_id)

    def config(self, resource_type: int, name: str) -> Mapping[str, str]:
        """Return a resource's configs, or an empty mapping if it has none."""
        return self.configs.get(ConfigResource(resource_type, name), _NO_CONFIGS)

    def topic_config(self, name: str) -> Mapping[str, str]:
        """Return a topic's configs, or an empty mapping if it has none."""
        return self.configs.get(ConfigResource(CONFIG_TOPIC, name), _NO_CONFIGS)

    def alive_brokers(self) -> Iterator[BrokerRegistration]:
        """Yield the unfenced brokers, sorted by id."""
        return (broker for _, broker in sorted(self.brokers.items()) if not broker.fenced)

    def replicas_of(self, broker_id: int) -> Iterable[TopicIdPartition]:
        """Return a (topic id, partition) pair for each replica on a broker."""
        return self._replicas_of.get(broker_id, ())

    def broker_record_offset(self, broker_id: int) -> int:
        """Return the offset of a broker's latest registration record in the metadata log, or -1 if there is none."""
        return self._broker_records.get(broker_id, -1)

    def partitions(self) -> Iterator[tuple[TopicPartition, PartitionRegistration]]:
        """All partitions of all topics."""
        for topic in self.topics_by_id.values():
            for partition_id, partition in topic.partitions.items():
                yield TopicPartition(topic.name, partition_id), partition

    def as_delta(self) -> MetadataDelta:
        """Return the whole image as a delta from an empty image. This gives a newly added metadata publisher its initial state."""
        delta = MetadataDelta()
        for topic in self.topics_by_id.values():
            delta.created_topics[topic.topic_id] = topic
            for partition_id in topic.partitions:
                delta.changed_partitions[topic.topic_id, partition_id] = None
        delta.changed_brokers = dict.fromkeys(self.brokers)
        delta.changed_controllers = set(self.controllers)
        delta.changed_configs = set(self.configs)
        delta.changed_features = set(self.features)
        delta.changed_quotas = set(self.client_quotas)
        delta.changed_acls = set(self.acls)
        delta.changed_scram_credentials = set(self.scram_credentials)
        delta.changed_tokens = set(self.delegation_tokens)
        delta.producer_ids_changed = self.next_producer_id > 0
        return delta

    # --- replay --------------------------------------------------------------------------------

    def replay(self, record: MetadataRecord, delta: MetadataDelta | None = None, *, offset: int = -1) -> None:
        """Apply one committed record and add its changes to the delta.

        Records that carry no cluster metadata (no-op records) are ignored.
        """
        handler = self._handlers.get(type(record))
        if handler is not None:
            self.revision += 1
            handler(record, MetadataDelta() if delta is None else delta, offset)

    def _broker(self, broker_id: int, broker_epoch: int, what: str) -> BrokerRegistration:
        broker = self.brokers.get(broker_id)
        assert broker is not None, f"{what} names broker {broker_id}, which is not registered"
        assert broker.broker_epoch == broker_epoch, (
            f"{what} names epoch {broker_epoch} of broker {broker_id}, which has {broker.broker_epoch}"
        )
        return broker

    def _put_broker(self, broker: BrokerRegistration, delta: MetadataDelta) -> None:
        delta.changed_brokers.setdefault(broker.broker_id, self.brokers.get(broker.broker_id))
        self.brokers[broker.broker_id] = broker

    def _replay_register_broker(self, record: RegisterBrokerRecord, delta: MetadataDelta, offset: int) -> None:
        self._broker_records[record.broker_id] = offset
        self._put_broker(
            BrokerRegistration(
                broker_id=record.broker_id,
                broker_epoch=record.broker_epoch,
                incarnation_id=record.incarnation_id,
                listeners=MappingProxyType({point.name: (point.host, point.port) for point in record.end_points}),
                fenced=record.fenced,
                in_controlled_shutdown=record.in_controlled_shutdown,
                rack=record.rack,
                log_dirs=record.log_dirs,
                cordoned_log_dirs=record.cordoned_log_dirs,
                features=MappingProxyType({f.name: (f.min_supported_version, f.max_supported_version) for f in record.features}),
                security_protocols=MappingProxyType({point.name: point.security_protocol for point in record.end_points}),
                is_migrating_zk_broker=record.is_migrating_zk_broker,
            ),
            delta,
        )

    def _replay_unregister_broker(self, record: UnregisterBrokerRecord, delta: MetadataDelta, offset: int) -> None:
        broker = self._broker(record.broker_id, record.broker_epoch, "an unregistration")
        delta.changed_brokers.setdefault(record.broker_id, broker)
        del self.brokers[record.broker_id]
        self._broker_records.pop(record.broker_id, None)

    def _replay_broker_change(self, record: BrokerRegistrationChangeRecord, delta: MetadataDelta, offset: int) -> None:
        broker = self._broker(record.broker_id, record.broker_epoch, "a registration change")
        self._put_broker(
            replace(
                broker,
                fenced=broker.fenced if record.fenced == 0 else record.fenced > 0,
                in_controlled_shutdown=broker.in_controlled_shutdown or record.in_controlled_shutdown > 0,
                log_dirs=record.log_dirs or broker.log_dirs,
                cordoned_log_dirs=broker.cordoned_log_dirs if record.cordoned_log_dirs is None else record.cordoned_log_dirs,
            ),
            delta,
        )

    def _replay_fence_broker(self, record: FenceBrokerRecord, delta: MetadataDelta, offset: int) -> None:
        self._put_broker(replace(self._broker(record.id, record.epoch, "a fencing"), fenced=True), delta)

    def _replay_unfence_broker(self, record: UnfenceBrokerRecord, delta: MetadataDelta, offset: int) -> None:
        self._put_broker(replace(self._broker(record.id, record.epoch, "an unfencing"), fenced=False), delta)

    def _replay_topic(self, record: TopicRecord, delta: MetadataDelta, offset: int) -> None:
        assert record.name not in self.topics_by_name, f"topic {record.name} is created twice"
        topic = TopicImage(name=record.name, topic_id=record.topic_id, created_offset=offset)
        self.topics_by_name[topic.name] = topic
        self.topics_by_id[topic.topic_id] = topic
        delta.created_topics[topic.topic_id] = topic

    def _topic_or_fail(self, topic_id: uuid.UUID, what: str) -> TopicImage:
        topic = self.topics_by_id.get(topic_id)
        assert topic is not None, f"{what} names topic id {topic_id}, which does not exist"
        return topic

    def _put_partition(self, topic: TopicImage, partition_id: int, new: PartitionRegistration, delta: MetadataDelta) -> None:
        key = (topic.topic_id, partition_id)
        old = topic.partitions.get(partition_id)
        delta.changed_partitions.setdefault(key, old)
        topic.partitions[partition_id] = new
        if old is None or old.replicas != new.replicas:
            for broker_id in old.replicas if old is not None else ():
                self._replicas_of[broker_id].discard(key)
            for broker_id in new.replicas:
                self._replicas_of.setdefault(broker_id, set()).add(key)

    def _replay_partition(self, record: PartitionRecord, delta: MetadataDelta, offset: int) -> None:
        topic = self._topic_or_fail(record.topic_id, "a partition")
        partition = PartitionRegistration(
            replicas=record.replicas,
            isr=record.isr,
            leader=record.leader,
            leader_epoch=record.leader_epoch,
            partition_epoch=record.partition_epoch,
            directories=record.directories,
            removing_replicas=record.removing_replicas,
            adding_replicas=record.adding_replicas,
            leader_recovery_state=record.leader_recovery_state,
            eligible_leader_replicas=record.eligible_leader_replicas or (),
            last_known_elr=record.last_known_elr or (),
        )
        self._put_partition(topic, record.partition_id, partition, delta)

    def _replay_partition_change(self, record: PartitionChangeRecord, delta: MetadataDelta, offset: int) -> None:
        # Inlined for speed, because failovers and restarts replay thousands of partition changes on every node.
        topic = self._topic_or_fail(record.topic_id, "a partition change")
        old = topic.partitions.get(record.partition_id)
        assert old is not None, f"a change names partition {topic.name}-{record.partition_id}, which does not exist"
        new = old.changed_by(record)
        if record.replicas is None:
            delta.changed_partitions.setdefault((record.topic_id, record.partition_id), old)
            topic.partitions[record.partition_id] = new
        else:
            self._put_partition(topic, record.partition_id, new, delta)

    def _replay_remove_topic(self, record: RemoveTopicRecord, delta: MetadataDelta, offset: int) -> None:
        topic = self._topic_or_fail(record.topic_id, "a removal")
        self._drop_topic(topic)
        resource = ConfigResource(CONFIG_TOPIC, topic.name)
        if self.configs.pop(resource, None) is not None:
            delta.changed_configs.add(resource)
        for partition_id in topic.partitions:
            delta.changed_partitions.pop((topic.topic_id, partition_id), None)
        if delta.created_topics.pop(topic.topic_id, None) is None:
            delta.deleted_topics[topic.topic_id] = topic

    def _replay_config(self, record: ConfigRecord, delta: MetadataDelta, offset: int) -> None:
        known = _KNOWN_CONFIGS.get(record.resource_type, ())
        if record.resource_type != CONFIG_BROKER and record.name not in known:
            # Ignore unknown configs, which an older Kafka version may have written. If they were kept, every later config change for the
            # resource would be rejected.
            return
        resource = ConfigResource(record.resource_type, record.resource_name)
        delta.changed_configs.add(resource)
        # Copy the dict instead of modifying it in place, because callers may still hold a reference to it.
        settings = dict(self.configs.get(resource, _NO_CONFIGS))
        if record.value is None:
            settings.pop(record.name, None)
        else:
            settings[record.name] = record.value
        if settings:
            self.configs[resource] = settings
        else:
            self.configs.pop(resource, None)

    def _replay_feature(self, record: FeatureLevelRecord, delta: MetadataDelta, offset: int) -> None:
        if record.name == KRAFT_VERSION_FEATURE:
            # Ignore this record, because kraft.version is read from the Raft control records. The record exists only because Kafka 4.0 also
            # wrote kraft.version as a feature level (KAFKA-18979).
            return
        delta.changed_features.add(record.name)
        if record.feature_level == 0:
            self.features.pop(record.name, None)
        else:
            self.features[record.name] = record.feature_level

    def _replay_producer_ids(self, record: ProducerIdsRecord, delta: MetadataDelta, offset: int) -> None:
        assert record.next_producer_id > self.next_producer_id, "producer ids are never allocated twice"
        self.next_producer_id = record.next_producer_id
        delta.producer_ids_changed = True

    def _replay_register_controller(self, record: RegisterControllerRecord, delta: MetadataDelta, offset: int) -> None:
        delta.changed_controllers.add(record.controller_id)
        self.controllers[record.controller_id] = ControllerRegistration(
            controller_id=record.controller_id,
            incarnation_id=record.incarnation_id,
            listeners=MappingProxyType({point.name: (point.host, point.port) for point in record.end_points}),
            features=MappingProxyType({f.name: (f.min_supported_version, f.max_supported_version) for f in record.features}),
            security_protocols=MappingProxyType({point.name: point.security_protocol for point in record.end_points}),
            zk_migration_ready=record.zk_migration_ready,
        )

    def _replay_unregister_controller(self, record: UnregisterControllerRecord, delta: MetadataDelta, offset: int) -> None:
        delta.changed_controllers.add(record.controller_id)
        self.controllers.pop(record.controller_id, None)

    def _replay_clear_elr(self, record: ClearElrRecord, delta: MetadataDelta, offset: int) -> None:
        for topic in self.topics_by_id.values():
            if record.topic_name in ("", topic.name):
                for partition_id, old in list(topic.partitions.items()):
                    if old.eligible_leader_replicas or old.last_known_elr:
                        cleared = old._replace(eligible_leader_replicas=(), last_known_elr=(), partition_epoch=old.partition_epoch + 1)
                        self._put_partition(topic, partition_id, cleared, delta)

    def _replay_client_quota(self, record: ClientQuotaRecord, delta: MetadataDelta, offset: int) -> None:
        entity = tuple((part.entity_type, part.entity_name) for part in sorted(record.entity, key=lambda part: part.entity_type))
        delta.changed_quotas.add(entity)
        limits = dict(self.client_quotas.get(entity, {}))
        if record.remove:
            limits.pop(record.key, None)
        else:
            limits[record.key] = record.value
        if limits:
            self.client_quotas[entity] = limits
        else:
            self.client_quotas.pop(entity, None)

    def _replay_acl(self, record: AccessControlEntryRecord, delta: MetadataDelta, offset: int) -> None:
        delta.changed_acls.add(record.id)
        self.acls[record.id] = record

    def _replay_remove_acl(self, record: RemoveAccessControlEntryRecord, delta: MetadataDelta, offset: int) -> None:
        delta.changed_acls.add(record.id)
        assert self.acls.pop(record.id, None) is not None, f"a removal names access control entry {record.id}, which does not exist"

    def _replay_scram_credential(self, record: UserScramCredentialRecord, delta: MetadataDelta, offset: int) -> None:
        key = (record.mechanism, record.name)
        delta.changed_scram_credentials.add(key)
        self.scram_credentials[key] = record

    def _replay_remove_scram_credential(self, record: RemoveUserScramCredentialRecord, delta: MetadataDelta, offset: int) -> None:
        key = (record.mechanism, record.name)
        delta.changed_scram_credentials.add(key)
        self.scram_credentials.pop(key, None)

    def _replay_token(self, record: DelegationTokenRecord, delta: MetadataDelta, offset: int) -> None:
        delta.changed_tokens.add(record.token_id)
        self.delegation_tokens[record.token_id] = record

    def _replay_remove_token(self, record: RemoveDelegationTokenRecord, delta: MetadataDelta, offset: int) -> None:
        delta.changed_tokens.add(record.token_id)
        self.delegation_tokens.pop(record.token_id, None)

    def _replay_migration_state(self, record: ZkMigrationStateRecord, delta: MetadataDelta, offset: int) -> None:
        self.zk_migration_state = record.zk_migration_state

    # --- copies --------------------------------------------------------------------------------

    def copy(self) -> MetadataImage:
        """Return a copy that is unaffected by later records. The cost grows with the number of topics and partitions."""
        copied = MetadataImage()
        copied.brokers = dict(self.brokers)
        copied.controllers = dict(self.controllers)
        for topic in self.topics_by_id.values():
            kept = TopicImage(
                name=topic.name, topic_id=topic.topic_id, created_offset=topic.created_offset, partitions=dict(topic.partitions)
            )
            copied.topics_by_id[kept.topic_id] = kept
            copied.topics_by_name[kept.name] = kept
        # Shallow copies are enough, because the values in these dicts are never modified in place.
        copied.configs = dict(self.configs)
        copied.features = dict(self.features)
        copied.client_quotas = dict(self.client_quotas)
        copied.acls = dict(self.acls)
        copied.scram_credentials = dict(self.scram_credentials)
        copied.delegation_tokens = dict(self.delegation_tokens)
        copied.next_producer_id, copied.zk_migration_state = self.next_producer_id, self.zk_migration_state
        copied.offset, copied.epoch, copied.timestamp_ms = self.offset, self.epoch, self.timestamp_ms
        copied._broker_records = dict(self._broker_records)
        copied._replicas_of = {broker_id: set(replicas) for broker_id, replicas in self._replicas_of.items()}
        return copied

    def replace_with(self, other: MetadataImage, delta: MetadataDelta) -> Iterator[int]:
        """Replace this image's contents with the contents of ``other``, and add the differences to ``delta``. ``other`` must not be used
        afterwards.

        The work is done in steps, as the caller advances the returned iterator. Each step compares a batch of partitions and yields the
        number compared. This image is updated only in the last step, and must not be modified before then. If a topic exists in both
        images, its existing object is reused.
        """
        new_topics: list[TopicImage] = []
        changed: list[tuple[TopicImage, int, PartitionRegistration]] = []
        compared = 0
        for theirs in other.topics_by_id.values():
            ours = self.topics_by_id.get(theirs.topic_id)
            if ours is None:
                new_topics.append(theirs)
                delta.created_topics[theirs.topic_id] = theirs
            for partition_id, partition in theirs.partitions.items():
                old = None if ours is None else ours.partitions.get(partition_id)
                if old != partition:
                    delta.changed_partitions[theirs.topic_id, partition_id] = old
                    if ours is not None:
                        changed.append((ours, partition_id, partition))
                compared += 1
                if compared == PARTITIONS_PER_STEP:
                    yield compared
                    compared = 0
        yield compared
        self.revision += 1
        for topic in [topic for topic in self.topics_by_id.values() if topic.topic_id not in other.topics_by_id]:
            self._drop_topic(topic)
            delta.deleted_topics[topic.topic_id] = topic
        for topic in new_topics:
            self.topics_by_id[topic.topic_id] = topic
            self.topics_by_name[topic.name] = topic
        for topic, partition_id, partition in changed:
            topic.partitions[partition_id] = partition
        # Both images now have the same partitions, so reuse the other image's mapping from brokers to replicas.
        self._replicas_of = other._replicas_of
        for broker_id in changed_keys(self.brokers, other.brokers):
            delta.changed_brokers[broker_id] = self.brokers.get(broker_id)
            self._broker_records[broker_id] = other._broker_records.get(broker_id, -1)
        self._broker_records = {broker_id: offset for broker_id, offset in self._broker_records.items() if broker_id in other.brokers}
        delta.changed_controllers.update(changed_keys(self.controllers, other.controllers))
        delta.changed_configs.update(changed_keys(self.configs, other.configs))
        delta.changed_features.update(changed_keys(self.features, other.features))
        delta.changed_quotas.update(changed_keys(self.client_quotas, other.client_quotas))
        delta.changed_acls.update(changed_keys(self.acls, other.acls))
        delta.changed_scram_credentials.update(changed_keys(self.scram_credentials, other.scram_credentials))
        delta.changed_tokens.update(changed_keys(self.delegation_tokens, other.delegation_tokens))
        delta.producer_ids_changed = self.next_producer_id != other.next_producer_id
        self.brokers, self.controllers = other.brokers, other.controllers
        self.configs, self.features = other.configs, other.features
        self.client_quotas, self.acls = other.client_quotas, other.acls
        self.scram_credentials, self.delegation_tokens = other.scram_credentials, other.delegation_tokens
        self.next_producer_id, self.zk_migration_state = other.next_producer_id, other.zk_migration_state
        self.offset, self.epoch, self.timestamp_ms = other.offset, other.epoch, other.timestamp_ms

    def _drop_topic(self, topic: TopicImage) -> None:
        del self.topics_by_id[topic.topic_id]
        if self.topics_by_name.get(topic.name) is topic:
            del self.topics_by_name[topic.name]
        for partition_id, partition in topic.partitions.items():
            for broker_id in partition.replicas:
                self._replicas_of[broker_id].discard((topic.topic_id, partition_id))


def changed_keys[Key](old: Mapping[Key, object], new: Mapping[Key, object]) -> list[Key]:
    """Return the keys that were added, changed or removed. Added and changed keys come first, in the same order as in ``new``, followed by
    the removed keys.
    """
    changed = [key for key, value in new.items() if key not in old or old[key] != value]
    return changed + [key for key in old if key not in new]
