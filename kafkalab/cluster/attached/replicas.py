"""Asks a broker for the offsets and sizes of its replicas."""

from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Final

from kafkalab.client.metadata import PartitionMetadata, TopicMetadata, by_topic
from kafkalab.client.offsets import EARLIEST, LATEST
from kafkalab.cluster.attached.focus import Aspect
from kafkalab.cluster.attached.gauges import Gauges
from kafkalab.cluster.attached.readings import Reading, Subjects, shown_topics
from kafkalab.cluster.attached.survey import BrokerSurvey
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.levels import ReplicaKey, ReplicaLevel

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import DescribeProducersRequest, ListOffsetsRequest

_CONSUMER: Final = -1
_DEBUGGING_REPLICA_ID: Final = -2
"""Kafka's debugging replica id for ListOffsets requests.

With this id, followers respond to the request as well as the leader. The latest offset in the response is then the log end offset, not the
high watermark.
"""


@dataclass(slots=True)
class _Log:
    """What was last read about one replica."""

    start_offset: int = -1
    end_offset: int = -1
    size_bytes: int = -1


@dataclass(slots=True)
class _Partition:
    """What was last read about one partition."""

    metadata: PartitionMetadata
    logs: dict[int, _Log] = field(default_factory=dict)
    high_watermark: int = -1
    high_watermark_ms: float = 0.0
    stable_offset: int = -1
    open_producer_id: int = -1


_Offsets = dict[TopicPartition, int]
_Placement = dict[int, dict[str, list[TopicPartition]]]


class ReplicaReadings:
    """Reads the state of each replica. No Kafka API exposes segments or the high watermarks of followers."""

    def __init__(self, gauges: Gauges) -> None:
        self.watermarks_read: dict[TopicPartition, float] = {}
        self.sizes_read: set[int] = set()
        """The brokers whose replica sizes were read."""
        self._gauges = gauges
        self._topics: dict[str, TopicMetadata] = {}
        self._partitions: dict[TopicPartition, _Partition] = {}
        self._online: frozenset[int] = frozenset()
        self._led: _Placement = {}
        self._hosted: _Placement = {}
        self._held: set[TopicPartition] = set()
        """The partitions in which an open transaction holds back the last stable offset."""
        # The last stable offset is read after the high watermark. It is then lower only if a transaction is open.
        self.readings: Final = (
            Reading(lambda: self._led, _watermarks, self._keep_watermarks, aspect=Aspect.WATERMARKS, shown=shown_topics),
            Reading(lambda: self._by_leader(self._held), _stable_offsets, self._keep_held, aspect=Aspect.WATERMARKS, shown=shown_topics),
            Reading(lambda: self._led, _stable_offsets, self._keep_stable_offsets, interval_s=8),
            Reading(self._held_by_unknown, _oldest_open_producers, self._keep_producers, aspect=Aspect.WATERMARKS, shown=shown_topics),
            Reading(lambda: self._hosted, _end_offsets, self._keep_ends, interval_s=20, aspect=Aspect.REPLICAS, shown=shown_topics),
            Reading(lambda: self._hosted, _start_offsets, self._keep_starts, interval_s=20),
            Reading(lambda: self._hosted, _sizes, self._keep_sizes, interval_s=20),
        )

    def update(self, changed: Mapping[str, TopicMetadata | None], online: frozenset[int]) -> None:
        """Apply the metadata of the topics that changed, and the list of online brokers. A deleted topic is None."""
        if not changed and online == self._online:
            return
        for topic_name, topic in changed.items():
            self._update_topic(topic_name, topic)
        self._online = online
        self._led = self._by_leader(self._partitions)
        self._hosted = {node_id: {} for node_id in online}
        for name, partition in self._partitions.items():
            for node_id in online.intersection(partition.metadata.known_replicas):
                self._hosted[node_id].setdefault(name.topic, []).append(name)
            gone = [node_id for node_id in partition.logs if not self._is_hosted(partition, node_id)]
            for node_id in gone:
                del partition.logs[node_id]
                self._gauges.set(ReplicaKey(node_id, *name), None)
            if name.topic in changed:
                self._publish(name)

    def _update_topic(self, name: str, topic: TopicMetadata | None) -> None:
        old = self._topics.pop(name, None)
        if old is not None:
            kept = len(topic.partitions) if topic is not None and topic.topic_id == old.topic_id else 0
            for metadata in old.partitions[kept:]:
                removed = TopicPartition(name, metadata.partition)
                self._held.discard(removed)
                for node_id in self._partitions.pop(removed).logs:
                    self._gauges.set(ReplicaKey(node_id, *removed), None)
        if topic is None:
            return
        self._topics[name] = topic
        for metadata in topic.partitions:
            key = TopicPartition(name, metadata.partition)
            partition = self._partitions.setdefault(key, _Partition(metadata))
            if partition.metadata.leader != metadata.leader:
                self._partitions[key] = _Partition(metadata, partition.logs)
                self._held.discard(key)
            else:
                partition.metadata = metadata

    def _is_hosted(self, partition: _Partition, node_id: int | None) -> bool:
        return node_id in self._online and node_id in partition.metadata.known_replicas

    def _by_leader(self, names: Iterable[TopicPartition]) -> _Placement:
        placement: _Placement = {}
        for name in names:
            leader = self._partitions[name].metadata.leader
            if leader in self._online:
                placement.setdefault(leader, {}).setdefault(name.topic, []).append(name)
        return placement

    def _held_by_unknown(self) -> _Placement:
        return self._by_leader(name for name in self._held if self._partitions[name].open_producer_id < 0)

    def _of_leader(self, survey: BrokerSurvey, values: _Offsets) -> Iterator[tuple[TopicPartition, _Partition, int]]:
        """Yield the values of the partitions that the surveyed broker still leads."""
        for name, value in values.items():
            partition = self._partitions.get(name)
            if partition is not None and partition.metadata.leader == survey.node_id and self._is_hosted(partition, survey.node_id):
                yield name, partition, value

    def _keep_watermarks(self, survey: BrokerSurvey, asked: Subjects, offsets: _Offsets) -> None:
        survey.is_partial = len(offsets) < sum(map(len, asked.values())) and not survey.gaps
        for name, partition, offset in self._of_leader(survey, offsets):
            self.watermarks_read[name] = partition.high_watermark_ms = survey.at_ms
            if offset != partition.high_watermark:
                partition.high_watermark = offset
                partition.logs.setdefault(partition.metadata.leader, _Log())
                if name not in self._held:
                    partition.stable_offset = -1
                self._publish(name)

    def _keep_stable_offsets(self, survey: BrokerSurvey, asked: Subjects, offsets: _Offsets) -> None:
        for name, partition, offset in self._of_leader(survey, offsets):
            if survey.at_ms >= partition.high_watermark_ms:
                self._set_stable_offset(name, min(offset, partition.high_watermark))

    def _keep_held(self, survey: BrokerSurvey, asked: Subjects, offsets: _Offsets) -> None:
        """Follow only the transactions that are still open. Following each new one would double the requests for the shown data."""
        for name, partition, offset in self._of_leader(survey, offsets):
            if offset >= partition.high_watermark:
                self._set_stable_offset(name, partition.high_watermark)
            elif offset != partition.stable_offset:
                self._set_stable_offset(name, -1)

    def _set_stable_offset(self, name: TopicPartition, offset: int) -> None:
        partition = self._partitions[name]
        if offset == partition.stable_offset:
            return
        partition.stable_offset = offset
        partition.open_producer_id = -1
        if 0 <= offset < partition.high_watermark:
            self._held.add(name)
        else:
            self._held.discard(name)
        self._publish(name)

    def _keep_producers(self, survey: BrokerSurvey, asked: Subjects, producers: _Offsets) -> None:
        for name, partition, producer_id in self._of_leader(survey, producers):
            if name in self._held:
                partition.open_producer_id = producer_id
                self._publish(name)

    def _keep_ends(self, survey: BrokerSurvey, asked: Subjects, offsets: _Offsets) -> None:
        self._keep_field(survey, "end_offset", offsets)

    def _keep_starts(self, survey: BrokerSurvey, asked: Subjects, offsets: _Offsets) -> None:
        self._keep_field(survey, "start_offset", offsets)

    def _keep_sizes(self, survey: BrokerSurvey, asked: Subjects, sizes: _Offsets) -> None:
        assert survey.node_id is not None
        self._keep_field(survey, "size_bytes", sizes)
        self.sizes_read.add(survey.node_id)

    def _keep_field(self, survey: BrokerSurvey, field_name: str, values: _Offsets) -> None:
        node_id = survey.node_id
        assert node_id is not None
        for name, value in values.items():
            partition = self._partitions.get(name)
            if partition is not None and self._is_hosted(partition, node_id):
                log = partition.logs.setdefault(node_id, _Log())
                if getattr(log, field_name) != value:
                    setattr(log, field_name, value)
                    self._gauges.set(ReplicaKey(node_id, *name), _replica_level(partition, node_id))

    def _publish(self, name: TopicPartition) -> None:
        partition = self._partitions[name]
        for node_id in partition.logs:
            self._gauges.set(ReplicaKey(node_id, *name), _replica_level(partition, node_id))


def _replica_level(partition: _Partition, node_id: int) -> ReplicaLevel:
    log = partition.logs[node_id]
    leads = node_id == partition.metadata.leader and partition.high_watermark >= 0
    end_offset = log.end_offset
    if end_offset >= 0 and node_id in partition.metadata.known_isr:
        # The high watermark is read more often, and every replica in the ISR has reached it.
        end_offset = max(end_offset, partition.high_watermark)
    return ReplicaLevel(
        is_leader=leads,
        leader_epoch=partition.metadata.leader_epoch if leads else -1,
        log_start_offset=log.start_offset,
        log_end_offset=end_offset,
        high_watermark=max(partition.high_watermark, log.start_offset) if leads else -1,
        size_bytes=log.size_bytes,
        segments=-1,
        last_stable_offset=partition.stable_offset if leads else -1,
        open_producer_id=partition.open_producer_id if leads else -1,
    )


def _all(topics: Subjects) -> list[TopicPartition]:
    return [name for names in topics.values() for name in names]


def _watermarks(survey: BrokerSurvey, topics: Subjects) -> _Offsets:
    return _offsets(survey, _all(topics), LATEST, _CONSUMER)


def _stable_offsets(survey: BrokerSurvey, topics: Subjects) -> _Offsets:
    return _offsets(survey, _all(topics), LATEST, _CONSUMER, read_committed=True)


def _end_offsets(survey: BrokerSurvey, topics: Subjects) -> _Offsets:
    return _offsets(survey, _all(topics), LATEST, _DEBUGGING_REPLICA_ID)


def _start_offsets(survey: BrokerSurvey, topics: Subjects) -> _Offsets:
    """Return the log start offsets. A broker that rejects the debugging ID still reports those of the partitions that it leads."""
    return _offsets(survey, _all(topics), EARLIEST, _DEBUGGING_REPLICA_ID) or _offsets(survey, _all(topics), EARLIEST, _CONSUMER)


def _offsets(
    survey: BrokerSurvey, partitions: Collection[TopicPartition], timestamp: int, replica_id: int, *, read_committed: bool = False
) -> _Offsets:
    topics = by_topic((partition, {"partition_index": partition.partition, "timestamp": timestamp}) for partition in partitions)
    timeout_ms = int(survey.client.request_timeout_s * 1000)
    body: ListOffsetsRequest.Body = {
        "replica_id": replica_id,
        "isolation_level": int(read_committed),
        "topics": topics,
        "timeout": timeout_ms,
    }
    return {
        TopicPartition(topic.name, partition.partition_index): partition.offset
        for topic in survey.ask(ApiKey.LIST_OFFSETS, body, "topics")
        for partition in survey.granted(ApiKey.LIST_OFFSETS, topic.partitions)
    }


def _sizes(survey: BrokerSurvey, _: Subjects) -> _Offsets:
    return {
        TopicPartition(topic.name, partition.partition_index): partition.partition_size
        for directory in survey.ask(ApiKey.DESCRIBE_LOG_DIRS, {"topics": None}, "results")
        for topic in directory.topics
        for partition in topic.partitions
        if not partition.is_future_key
    }


def _oldest_open_producers(survey: BrokerSurvey, topics: Subjects) -> _Offsets:
    found = {}
    body: DescribeProducersRequest.Body = {
        "topics": by_topic(((partition, partition.partition) for partition in _all(topics)), partitions="partition_indexes")
    }
    for topic in survey.ask(ApiKey.DESCRIBE_PRODUCERS, body, "topics"):
        for partition in survey.granted(ApiKey.DESCRIBE_PRODUCERS, topic.partitions):
            begun = [
                (producer.current_txn_start_offset, producer.producer_id)
                for producer in partition.active_producers
                if producer.current_txn_start_offset >= 0
            ]
            if begun:
                found[TopicPartition(topic.name, partition.partition_index)] = min(begun)[1]
    return found
