"""Collects the records that an application reads and writes during one audit test case."""

from collections import Counter
from collections.abc import Collection, Mapping
from typing import Final

from kafkalab.analysis.requests.fetches import Fetches
from kafkalab.analysis.requests.row import Row
from kafkalab.client.client import KafkaClient
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry.frameworks import is_streams_topic
from kafkalab.engine.telemetry.running_clock import running_s
from kafkalab.records.seeding import furthest_positions
from kafkalab.registry.topic import TOPIC as SCHEMAS_TOPIC
from kafkalab.testing.audit.comparison import Input, Output, RunRecords
from kafkalab.testing.audit.finite_feed import FiniteFeed
from kafkalab.testing.audit.matching import ANY_TOPIC, AUTOMATIC, Matcher
from kafkalab.testing.audit.output_reader import OutputReader

_GROUP_APIS: Final = ("OffsetFetch", "OffsetCommit", "TxnOffsetCommit", "ShareFetch")


class RecordTracker:
    """Reads the output topics as a ``read_committed`` consumer would, and tracks the application's progress through its input records.

    :param output_topics: the topics to read. None selects all topics except the input topics and internal topics.
    :param endless_topics: further topics to leave out if ``output_topics`` is None.
    """

    def __init__(
        self,
        client: KafkaClient,
        feed: FiniteFeed,
        output_topics: Collection[str] | None,
        endless_topics: Collection[str],
        matchers: Mapping[str, Matcher],
    ) -> None:
        self._client, self._feed, self._output_topics, self._matchers = client, feed, output_topics, matchers
        self.fetches = Fetches(feed.partitions)
        self.has_open_transaction = False
        self._endless_topics = frozenset(endless_topics)
        self._consumed_at = running_s()
        self._written_at: dict[str, float] = {}
        self._groups: set[str] = set()
        self._is_transactional = False
        self._inputs: dict[str, Input] = {}
        self._outputs: dict[str, Output] = {}
        self._end_offsets: dict[TopicPartition, int] = {}
        self._reader = OutputReader(client)

    @property
    def changed_at(self) -> float:
        """When :meth:`refresh` last found that the application had fetched, committed or written more records."""
        return max([self._consumed_at, *self._written_at.values()])

    def leave_out_topics_written_since(self, moment: float) -> None:
        """Stop tracking the output topics that have grown since the given time on the running clock."""
        self._endless_topics |= {topic for topic, written_at in self._written_at.items() if written_at > moment}
        self._written_at = {topic: written_at for topic, written_at in self._written_at.items() if written_at <= moment}

    def take(self, row: Row) -> None:
        """Process a completed request."""
        if not (row.is_idle and self._feed.released):
            self.fetches.take(row)
        if row.api in _GROUP_APIS and not row.error_code:
            self._groups.update(row.groups)
        self._is_transactional |= bool(row.transactional_id)

    def refresh(self) -> None:
        """Fetch the application's committed offsets and the end offsets of the output topics. Must not be called while input records are
        being written.
        """
        partitions = self._output_partitions()
        end_offsets = self._reader.end_offsets(partitions, read_committed=True)
        self.has_open_transaction = self._is_transactional and end_offsets != self._reader.end_offsets(partitions, read_committed=False)
        inputs = self._read_inputs()
        if inputs != self._inputs:
            self._consumed_at = running_s()
        for partition, _ in end_offsets.items() - self._end_offsets.items():
            self._written_at[partition.topic] = running_s()
        self._inputs, self._end_offsets = inputs, end_offsets

    def records(self) -> RunRecords:
        """Return the records that the application had read and written as of the last call to :meth:`refresh`."""
        for partition, end_offset in self._end_offsets.items():
            for record in self._reader.new_records(partition, end_offset):
                for matcher, counts in self._output_of(partition.topic).items():
                    counts[matcher.identify(record)] += 1
        return RunRecords(self._inputs, self._outputs, self._endless_topics)

    def _output_partitions(self) -> list[TopicPartition]:
        topics = self._client.retry(self._client.metadata).topics
        return [TopicPartition(name, state.partition) for name in topics if self._is_output(name) for state in topics[name].partitions]

    def _is_output(self, topic: str) -> bool:
        if self._output_topics is not None:
            return topic in self._output_topics
        # The contents of Kafka Streams' internal topics depend on timing.
        is_internal = topic.startswith("__") or topic == SCHEMAS_TOPIC or is_streams_topic(topic, self._groups)
        return not (is_internal or topic in self._feed.partitions or topic in self._endless_topics)

    def _read_inputs(self) -> dict[str, Input]:
        committed = furthest_positions(self._client, self._groups) if self._feed.partitions else {}
        delivered = self.fetches.delivered
        return {
            topic: Input(
                fed=frozenset(locations),
                fetched=frozenset(number for number, (partition, offset) in locations.items() if offset in delivered[partition]),
                committed=frozenset(number for number, (partition, offset) in locations.items() if offset < committed.get(partition, 0)),
                is_keyed_by_number=topic not in self._feed.topics_with_own_keys,
            )
            for topic, locations in self._feed.locations.items()
        }

    def _output_of(self, topic: str) -> Output:
        if topic not in self._outputs:
            chosen = self._matchers.get(topic) or self._matchers.get(ANY_TOPIC)
            self._outputs[topic] = {matcher: Counter() for matcher in ((chosen,) if chosen else AUTOMATIC)}
        return self._outputs[topic]
