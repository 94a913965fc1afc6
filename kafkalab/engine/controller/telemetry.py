"""Controller telemetry. For each committed metadata change, this module reports the new state and emits events that explain the cause."""

import logging
import uuid
from collections import OrderedDict
from typing import Final

from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.common.config.describe import is_sensitive_on_broker
from kafkalab.engine.common.features import METADATA_VERSION_FEATURE, levels_to_raise, upgrade_command
from kafkalab.engine.common.ids import uuid_to_text
from kafkalab.engine.common.time import Clock
from kafkalab.engine.controller.elections import MIN_ISR, PartitionElections
from kafkalab.engine.controller.operation import Plan
from kafkalab.engine.controller.partition_change import election_kind
from kafkalab.engine.metadata.image import (
    CONFIG_BROKER,
    CONFIG_GROUP,
    CONFIG_TOPIC,
    BrokerRegistration,
    MetadataDelta,
    MetadataImage,
    PartitionRegistration,
    TopicImage,
)
from kafkalab.engine.protocol.metadata_records import CONFIG_CLIENT_METRICS, LEADER_RECOVERING, ConfigRecord
from kafkalab.engine.telemetry.events import (
    BrokerFenced,
    BrokerRegistered,
    BrokerUnfenced,
    FeatureLevelsSet,
    PartitionChanged,
    PartitionsAdded,
    ReassignmentChanged,
    ResourceKind,
    SettingChange,
    SettingsChanged,
    TopicCreated,
    TopicDeleted,
)
from kafkalab.engine.telemetry.hub import TelemetrySink
from kafkalab.engine.telemetry.keys import LevelKey
from kafkalab.engine.telemetry.levels import (
    BrokerKey,
    BrokerLevel,
    BrokerSessionKey,
    BrokerSessionLevel,
    PartitionKey,
    PartitionLevel,
    TopicKey,
    TopicLevel,
)

log = logging.getLogger(__name__)

GONE_KEPT_MAX: Final = 10_000
_RESOURCE_KINDS: Final[dict[int, ResourceKind]] = {
    CONFIG_TOPIC: "topic",
    CONFIG_BROKER: "broker",
    CONFIG_GROUP: "group",
    CONFIG_CLIENT_METRICS: "client-metrics",
}


class ControllerTelemetry:
    """Converts metadata deltas into telemetry events and state updates.

    Only the active controller reports telemetry. If it crashes just after deleting a resource, the resource may still appear in telemetry.
    Each standby controller therefore tracks deleted resources, and removes them from telemetry when it becomes active.
    """

    def __init__(self, *, node_id: int, clock: Clock, sink: TelemetrySink, config: BrokerConfig) -> None:
        self._node_id = node_id
        self._clock = clock
        self._sink = sink
        self._config = config
        self._gone: OrderedDict[LevelKey, None] = OrderedDict()
        self._active_since_ms = 0.0

    def watch(self, delta: MetadataDelta) -> None:
        """On a standby controller, record which resources a metadata delta deletes. If this controller later becomes active, it clears the
        telemetry for those resources.
        """
        for key in self._removed_keys(delta):
            self._gone[key] = None
            if len(self._gone) > GONE_KEPT_MAX:
                self._gone.popitem(last=False)

    def take_over(self, image: MetadataImage, since_ms: float | None = None) -> None:
        """Report all telemetry values again. Called when this controller becomes active. ``since_ms`` defaults to the current time."""
        self._active_since_ms = self._clock.now_ms() if since_ms is None else since_ms
        # A new cluster has no feature levels until its first controller writes them.
        can_upgrade = METADATA_VERSION_FEATURE in image.features and not self._config.uses_zookeeper
        if can_upgrade and (higher := levels_to_raise(image.features)):
            present = ", ".join(f"{name}={image.features.get(name, 0)}" for name in higher)
            log.info("This cluster has %s. To upgrade to the default feature levels, run: %s", present, upgrade_command(higher))
        # Report the broker states first, because they tell the TelemetryHub when this controller became active. The hub needs that time
        # before the code below can remove stale telemetry values.
        for broker in image.brokers.values():
            self._report_broker_state(broker)
        # If a deleted topic has since been recreated, keep its telemetry entry. Otherwise, the topic would briefly show up as deleted.
        for name in image.topics_by_name:
            self._gone.pop(TopicKey(name), None)
        for key in self._gone:
            self._sink.level(key, None)
        self._gone.clear()
        for topic in image.topics_by_id.values():
            self._report_topic_state(topic, image)
            for partition_id, partition in topic.partitions.items():
                self._report_partition_state(topic.name, partition_id, partition)

    def tell(self, delta: MetadataDelta, image: MetadataImage, plan: Plan) -> None:
        """Report the changes made by a committed operation. Called on the active controller."""
        for key in self._removed_keys(delta):
            self._sink.level(key, None)
        for broker_id, old in delta.changed_brokers.items():
            self._report_broker(old, image.brokers.get(broker_id), plan)
        at_ms = float(self._clock.wall_ms())
        for topic in delta.deleted_topics.values():
            self._sink.emit(TopicDeleted(at_ms=at_ms, node_id=self._node_id, topic=topic.name))
        touched = dict.fromkeys(delta.created_topics)
        for topic in delta.created_topics.values():
            self._sink.emit(
                TopicCreated(
                    at_ms=at_ms,
                    node_id=self._node_id,
                    topic=topic.name,
                    partitions=len(topic.partitions),
                    replication_factor=_replication_factor(topic),
                )
            )
        # The initial configs of a cluster or topic are not reported as changes.
        if not delta.created_topics and not delta.changed_features:
            self._report_configs(plan, at_ms)
        if plan.feature_levels:
            self._sink.emit(FeatureLevelsSet(at_ms=at_ms, node_id=self._node_id, levels=tuple(sorted(plan.feature_levels.items()))))
        self._report_partitions(delta, image, plan, touched, at_ms)
        self._add_reconfigured_topics(delta, image, touched)
        for topic_id in touched:
            if (topic_now := image.topics_by_id.get(topic_id)) is not None:
                self._report_topic_state(topic_now, image)

    def report_session(self, broker_id: int, level: BrokerSessionLevel | None) -> None:
        """Report that a broker's session was renewed, or has ended if ``level`` is None."""
        self._sink.level(BrokerSessionKey(self._node_id, broker_id), level)

    def _removed_keys(self, delta: MetadataDelta) -> list[LevelKey]:
        keys: list[LevelKey] = []
        for topic in delta.deleted_topics.values():
            keys.append(TopicKey(topic.name))
            keys += [PartitionKey(topic.name, partition_id) for partition_id in topic.partitions]
        return keys

    def _report_broker(self, old: BrokerRegistration | None, new: BrokerRegistration | None, plan: Plan) -> None:
        at_ms = float(self._clock.wall_ms())
        if new is None:
            assert old is not None, "a changed broker is in the old or the new image"
            self._sink.level(BrokerKey(old.broker_id), None)
            return
        is_new = old is None or old.broker_epoch != new.broker_epoch
        if is_new:
            self._sink.emit(BrokerRegistered(at_ms=at_ms, node_id=self._node_id, broker_id=new.broker_id, broker_epoch=new.broker_epoch))
        was_fenced = old is None or old.fenced
        if new.fenced and not was_fenced:
            self._sink.emit(
                BrokerFenced(at_ms=at_ms, node_id=self._node_id, broker_id=new.broker_id, cause=plan.fence_cause, silent_ms=plan.silent_ms)
            )
        elif was_fenced and not new.fenced:
            self._sink.emit(BrokerUnfenced(at_ms=at_ms, node_id=self._node_id, broker_id=new.broker_id))
        elif new.in_controlled_shutdown and old is not None and not old.in_controlled_shutdown:
            log.info(
                "controller %d: broker %d is shutting down: moving partition leadership to other brokers before fencing it",
                self._node_id,
                new.broker_id,
            )
        self._report_broker_state(new)

    def _report_configs(self, plan: Plan, at_ms: float) -> None:
        changes: dict[tuple[ResourceKind, str], list[SettingChange]] = {}
        for record in plan.records:
            if isinstance(record, ConfigRecord) and (kind := _RESOURCE_KINDS.get(record.resource_type)):
                is_sensitive = kind == "broker" and is_sensitive_on_broker(record.name)
                value = "" if is_sensitive and record.value is not None else record.value
                changes.setdefault((kind, record.resource_name), []).append(SettingChange(record.name, value, is_sensitive))
        for (kind, name), changed in changes.items():
            self._sink.emit(SettingsChanged(at_ms=at_ms, node_id=self._node_id, kind=kind, name=name, changes=tuple(changed)))

    def _report_partitions(
        self, delta: MetadataDelta, image: MetadataImage, plan: Plan, touched: dict[uuid.UUID, None], at_ms: float
    ) -> None:
        added: dict[uuid.UUID, int] = {}
        for (topic_id, partition_id), old in delta.changed_partitions.items():
            topic = image.topics_by_id[topic_id]
            new = topic.partitions[partition_id]
            self._report_partition_state(topic.name, partition_id, new)
            if old is None:
                if topic_id not in delta.created_topics:
                    added[topic_id] = added.get(topic_id, 0) + 1
            else:
                if partition_id == 0 and (old.replicas, old.adding_replicas) != (new.replicas, new.adding_replicas):
                    # Update the topic's telemetry, because the reported replication factor is derived from partition 0.
                    touched[topic_id] = None
                self._report_partition_change(
                    topic.name, partition_id, old, new, plan.causes.get((topic_id, partition_id), plan.cause), at_ms
                )
        for topic_id, count in added.items():
            topic = image.topics_by_id[topic_id]
            touched[topic_id] = None
            new_count = len(topic.partitions)
            self._sink.emit(
                PartitionsAdded(at_ms=at_ms, node_id=self._node_id, topic=topic.name, old_count=new_count - count, new_count=new_count)
            )

    def _report_partition_change(
        self, topic: str, partition_id: int, old: PartitionRegistration, new: PartitionRegistration, cause: str, at_ms: float
    ) -> None:
        if (old.adding_replicas, old.removing_replicas) != (new.adding_replicas, new.removing_replicas) or old.replicas != new.replicas:
            self._sink.emit(
                ReassignmentChanged(
                    at_ms=at_ms,
                    node_id=self._node_id,
                    topic=topic,
                    partition=partition_id,
                    old_replicas=old.replicas,
                    new_replicas=new.replicas,
                    adding=new.adding_replicas,
                    removing=new.removing_replicas,
                    state=_reassignment_state(old, new),
                    cause=cause,
                )
            )
        old_elr, new_elr = old.eligible_leader_replicas, new.eligible_leader_replicas
        if old.leader_epoch != new.leader_epoch or old.leader != new.leader or old.isr != new.isr or old_elr != new_elr:
            self._sink.emit(
                PartitionChanged(
                    at_ms=at_ms,
                    node_id=self._node_id,
                    topic=topic,
                    partition=partition_id,
                    old_leader=old.leader,
                    new_leader=new.leader,
                    old_leader_epoch=old.leader_epoch,
                    new_leader_epoch=new.leader_epoch,
                    old_isr=old.isr,
                    new_isr=new.isr,
                    cause=cause,
                    election=election_kind(old, new),
                    old_elr=old_elr,
                    new_elr=new_elr,
                )
            )

    def _add_reconfigured_topics(self, delta: MetadataDelta, image: MetadataImage, touched: dict[uuid.UUID, None]) -> None:
        for resource in delta.changed_configs:
            if resource.type == CONFIG_TOPIC and (topic := image.topic(resource.name)) is not None:
                touched[topic.topic_id] = None
            elif resource.type == CONFIG_BROKER and resource.name == "":
                touched.update(dict.fromkeys(image.topics_by_id))

    def _report_broker_state(self, broker: BrokerRegistration) -> None:
        host, port = next(iter(broker.listeners.values()), ("", 0))
        level = BrokerLevel(
            broker_epoch=broker.broker_epoch,
            fenced=broker.fenced,
            in_controlled_shutdown=broker.in_controlled_shutdown,
            address=f"{host}:{port}" if host else "",
            rack=broker.rack,
            controller_since_ms=self._active_since_ms,
        )
        self._sink.level(BrokerKey(broker.broker_id), level)

    def _report_topic_state(self, topic: TopicImage, image: MetadataImage) -> None:
        text = image.topic_config(topic.name).get(MIN_ISR) or image.config(CONFIG_BROKER, "").get(MIN_ISR)
        level = TopicLevel(
            topic_id=uuid_to_text(topic.topic_id),
            partitions=len(topic.partitions),
            replication_factor=_replication_factor(topic),
            internal=topic.is_internal,
            min_insync_replicas=int(text) if text else self._config.get_int(MIN_ISR),
            order=topic.created_offset,
            controller_since_ms=self._active_since_ms,
            cleanup_policy=self._cleanup_policy(topic, image),
            allows_unclean_election=PartitionElections(image, self._config, self._node_id).unclean_allowed(topic.name),
        )
        self._sink.level(TopicKey(topic.name), level)

    def _cleanup_policy(self, topic: TopicImage, image: MetadataImage) -> tuple[str, ...]:
        default = image.config(CONFIG_BROKER, "").get("log.cleanup.policy")
        text = image.topic_config(topic.name).get("cleanup.policy", default)
        return self._config.get_list("log.cleanup.policy") if text is None else tuple(text.replace(",", " ").split())

    def _report_partition_state(self, topic: str, partition_id: int, partition: PartitionRegistration) -> None:
        level = PartitionLevel(
            leader=partition.leader,
            leader_epoch=partition.leader_epoch,
            partition_epoch=partition.partition_epoch,
            replicas=partition.replicas,
            isr=partition.isr,
            elr=partition.eligible_leader_replicas,
            last_known_elr=partition.last_known_elr,
            adding=partition.adding_replicas,
            removing=partition.removing_replicas,
            recovering=partition.leader_recovery_state == LEADER_RECOVERING,
            controller_since_ms=self._active_since_ms,
        )
        self._sink.level(PartitionKey(topic, partition_id), level)


def _reassignment_state(old: PartitionRegistration, new: PartitionRegistration) -> str:
    if new.is_reassigning:
        return "changed" if old.is_reassigning else "started"
    return "taken back" if old.adding_replicas and not set(old.adding_replicas) & set(new.replicas) else "done"


def _replication_factor(topic: TopicImage) -> int:
    first = topic.partitions.get(0)
    return 0 if first is None else len(first.replicas) - len(first.adding_replicas)
