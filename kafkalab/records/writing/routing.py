"""Chooses the partition for a record that is resent."""

from collections.abc import Callable, Sequence

from kafkalab.analysis.dead_letters import Origin
from kafkalab.analysis.findings.partitioners import KEYS_MIN
from kafkalab.client.client import KafkaClient
from kafkalab.client.metadata import TopicMetadata
from kafkalab.records.record import ListedRecord
from kafkalab.records.writing.conventions import KeyPlacement, conventions_of

LikelyHashes = Callable[[str], Sequence[str]]
"""Returns the default hash functions of the applications that write to a topic."""


class Router:
    """Keeps a record in the partition that it came from, and otherwise places it like the topic's producers."""

    def __init__(self, client: KafkaClient, likely_hashes: LikelyHashes) -> None:
        self._client = client
        self._likely_hashes = likely_hashes
        self._placements: dict[str, KeyPlacement] = {}

    @property
    def unexplained_topics(self) -> list[str]:
        """The topics that were partitioned by key although their keys follow no known partitioner."""
        return sorted(topic for topic, placement in self._placements.items() if len(placement.unexplained) >= KEYS_MIN)

    def partition_of(self, record: ListedRecord, source: Origin | None, topic: TopicMetadata) -> int:
        count = len(topic.partitions)
        if source is not None and source.topic == topic.name and source.partition is not None and source.partition < count:
            return source.partition
        if record.key is None or count == 1:
            # Records without a key that shared a partition stay in order.
            available = [state.partition for state in topic.partitions if state.leader >= 0] or range(count)
            return available[record.partition % len(available)]
        if topic.name not in self._placements:
            self._placements[topic.name] = conventions_of(self._client, topic.name, None, self._likely_hashes(topic.name)).placement
        return self._placements[topic.name].partition_of(record.key, count)
