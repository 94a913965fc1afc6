"""Derives topic and partition state from an external cluster's metadata, and emits events for the changes between polls."""

from collections.abc import Iterable, Iterator, Mapping
from typing import TYPE_CHECKING, Any, Final, NamedTuple

from kafkalab.client.metadata import PartitionMetadata, TopicMetadata
from kafkalab.cluster.attached.gauges import GaugeChanges, Gauges
from kafkalab.cluster.attached.readings import ANY_BROKER, CONTROLLER, Reading, Subjects
from kafkalab.cluster.attached.survey import BrokerSurvey
from kafkalab.engine.common.ids import uuid_to_text
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry import levels as lv

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import DescribeConfigsRequest

_TOPIC_RESOURCE: Final = 2
_MIN_ISR: Final = "min.insync.replicas"
_POLICY: Final = "cleanup.policy"


class _Eligible(NamedTuple):
    """A partition's eligible leader replicas (ELR)."""

    current: tuple[int, ...] = ()
    last_known: tuple[int, ...] = ()


class _Move(NamedTuple):
    """A partition reassignment that is in progress."""

    replicas: tuple[int, ...]
    adding: tuple[int, ...] = ()
    removing: tuple[int, ...] = ()


class TopicReadings:
    """Derives the gauges of topics and partitions. Their creation order is unknown, so views sort them by name."""

    def __init__(self, gauges: Gauges) -> None:
        self._gauges = gauges
        self._topics: dict[str, TopicMetadata] = {}
        self._under_replicated: dict[str, TopicMetadata] = {}
        self._configs: dict[str, dict[str, str]] = {}
        self._eligible: dict[lv.PartitionKey, _Eligible] = {}
        self._moves: dict[lv.PartitionKey, _Move] = {}
        self.readings: Final = (
            Reading(self._topic_ids, _configs, self._keep_configs, interval_s=30),
            Reading(lambda: {ANY_BROKER: dict(self._under_replicated)}, _eligible, self._keep_eligible, interval_s=20),
            Reading(self._replica_lists, _moves, self._keep_moves, interval_s=20),
        )

    def update(self, changed: Mapping[str, TopicMetadata | None]) -> None:
        """Apply the metadata of the topics that changed. A deleted topic is None."""
        for name, topic in changed.items():
            old = self._topics.pop(name, None)
            self._under_replicated.pop(name, None)
            if old is not None and (topic is None or topic.topic_id != old.topic_id):
                self._configs.pop(name, None)
            for number in range(0 if topic is None else len(topic.partitions), 0 if old is None else len(old.partitions)):
                self._gauges.set(lv.PartitionKey(name, number), None)
            if topic is None:
                self._gauges.set(lv.TopicKey(name), None)
                continue
            self._topics[name] = topic
            if any(len(partition.isr) < len(partition.replicas) for partition in topic.partitions):
                self._under_replicated[name] = topic
        self._publish(changed)

    def _topic_ids(self) -> dict[int, Subjects]:
        return {ANY_BROKER: {name: topic.topic_id for name, topic in self._topics.items()}}

    def _replica_lists(self) -> dict[int, Subjects]:
        """Return subjects that change when a reassignment may have begun, since a new replica starts outside the ISR."""
        return {CONTROLLER: {"": frozenset(self._under_replicated)}}

    def _keep_configs(self, survey: BrokerSurvey, asked: Subjects, configs: dict[str, dict[str, str]]) -> None:
        changed = {name: config for name, config in configs.items() if name in self._topics and config != self._configs.get(name)}
        self._configs |= changed
        self._publish(changed)

    def _keep_eligible(self, survey: BrokerSurvey, asked: Subjects, eligible: dict[lv.PartitionKey, _Eligible]) -> None:
        self._eligible = eligible
        self._publish(asked)

    def _keep_moves(self, survey: BrokerSurvey, asked: Subjects, moves: dict[lv.PartitionKey, _Move]) -> None:
        names = {key.topic for key in (*self._moves, *moves)}
        self._moves = moves
        self._publish(names)

    def _publish(self, names: Iterable[str]) -> None:
        for name in sorted(self._topics.keys() & names):
            topic = self._topics[name]
            for partition in topic.partitions:
                key = lv.PartitionKey(name, partition.partition)
                level = self._partition_level(key, partition)
                self._gauges.set(key, level)
            config = self._configs.get(name, {})
            lists_replicas = any(partition.replicas for partition in topic.partitions)
            topic_level = lv.TopicLevel(
                topic_id=uuid_to_text(topic.topic_id) if topic.topic_id else "",
                partitions=len(topic.partitions),
                replication_factor=len(level.replicas) - len(level.adding) if lists_replicas else -1,
                internal=topic.is_internal,
                min_insync_replicas=int(config[_MIN_ISR]) if config.get(_MIN_ISR, "").isdecimal() else -1,
                order=0,
                cleanup_policy=tuple(config.get(_POLICY, "").replace(",", " ").split()),
            )
            self._gauges.set(lv.TopicKey(name), topic_level)

    def _partition_level(self, key: lv.PartitionKey, partition: PartitionMetadata) -> lv.PartitionLevel:
        level = lv.PartitionLevel(partition.leader, partition.leader_epoch, -1, partition.known_replicas, partition.known_isr)
        eligible = self._eligible.get(key)
        if eligible is not None and len(partition.isr) < len(partition.replicas):
            outside_isr = tuple(node_id for node_id in eligible.current if node_id not in partition.isr)
            level = level._replace(elr=outside_isr, last_known_elr=eligible.last_known)
        move = self._moves.get(key)
        if move is not None and move.replicas == level.replicas:
            level = level._replace(adding=move.adding, removing=move.removing)
        return level


def _configs(survey: BrokerSurvey, topics: Subjects) -> dict[str, dict[str, str]]:
    resources: list[DescribeConfigsRequest.Resource.Body] = [
        {"resource_type": _TOPIC_RESOURCE, "resource_name": name, "configuration_keys": [_MIN_ISR, _POLICY]} for name in topics
    ]
    return {
        result.resource_name: {entry.name: entry.value or "" for entry in result.configs if entry.name in (_MIN_ISR, _POLICY)}
        for result in survey.ask(ApiKey.DESCRIBE_CONFIGS, {"resources": resources}, "results")
        if result.configs
    }


def _eligible(survey: BrokerSurvey, topics: Subjects) -> dict[lv.PartitionKey, _Eligible]:
    return {
        lv.PartitionKey(topic.name, partition.partition_index): _Eligible(
            tuple(partition.eligible_leader_replicas or ()), tuple(partition.last_known_elr or ())
        )
        for topic in survey.describe_topics(list(topics))
        for partition in topic.partitions
    }


def _moves(survey: BrokerSurvey, _: Subjects) -> dict[lv.PartitionKey, _Move]:
    survey.node_id = survey.client.controller()
    return {
        lv.PartitionKey(topic.name, partition.partition_index): _Move(
            tuple(partition.replicas), tuple(partition.adding_replicas), tuple(partition.removing_replicas)
        )
        for topic in survey.ask(ApiKey.LIST_PARTITION_REASSIGNMENTS, {"topics": None}, "topics")
        for partition in topic.partitions
    }


def differences(changes: GaugeChanges, at_ms: float) -> Iterator[ev.Event]:
    """Yield events for the changes between two polls. The Kafka protocol does not expose the cause or exact time of a change."""
    seen: dict[str, Any] = {"at_ms": at_ms, "node_id": -1}
    for key, level in changes.new.items():
        change: tuple[Any, Any, Any] = key, changes.old[key], level
        match change:
            case lv.TopicKey(topic), None, lv.TopicLevel() as made:
                yield ev.TopicCreated(**seen, topic=topic, partitions=made.partitions, replication_factor=made.replication_factor)
            case lv.TopicKey(topic), _, None:
                yield ev.TopicDeleted(**seen, topic=topic)
            case lv.TopicKey(topic), lv.TopicLevel(partitions=old_count), lv.TopicLevel(partitions=count) if count > old_count:
                yield ev.PartitionsAdded(**seen, topic=topic, old_count=old_count, new_count=count)
            case lv.PartitionKey(topic, number), lv.PartitionLevel() as old, lv.PartitionLevel() as new:
                yield ev.PartitionChanged(
                    **seen,
                    topic=topic,
                    partition=number,
                    old_leader=old.leader,
                    new_leader=new.leader,
                    old_leader_epoch=old.leader_epoch,
                    new_leader_epoch=new.leader_epoch,
                    old_isr=tuple(sorted(old.isr)),
                    new_isr=tuple(sorted(new.isr)),
                    cause="",
                )
            case lv.GroupKey(group_id), lv.GroupLevel(state=state), lv.GroupLevel() as group if group.state != state:
                yield ev.GroupStateChanged(
                    **seen,
                    group_id=group_id,
                    old_state=state,
                    new_state=group.state,
                    generation=group.generation,
                    members=len(group.members),
                    cause="",
                )
