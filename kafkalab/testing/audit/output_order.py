"""Relates an application's commits to its output, to find the commits that run ahead of the records that they stand for.

An output record is linked to the input record whose key or value it repeats. If a topic's records cannot be linked, they are counted.
"""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping
from typing import Final, NamedTuple

from kafkalab.analysis.requests.partitions import PartitionFacts, name_of_topic, partitions_of
from kafkalab.analysis.requests.row import Row
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry.rules import Effect
from kafkalab.testing.audit.finite_feed import FedRecord, FiniteFeed, numbered_record

ACCEPT: Final = 1
"""The acknowledgment type with which a share consumer reports that it has processed a record."""


class TopicOutput(NamedTuple):
    """What an application wrote to one topic in a whole run."""

    records: int
    sources: frozenset[FedRecord]
    """The input records that have output in the topic. Empty unless every output record is linked to an input record."""


ExpectedOutput = Mapping[str, TopicOutput]


class OutputOrder:
    """Notes when each input record was committed, and when its output was acknowledged. Offsets that are committed in a transaction are
    ignored, because they take effect together with the output.
    """

    def __init__(self, feed: FiniteFeed) -> None:
        self._feed = feed
        self._size = sum(part.size for part in feed.feeds)
        self._source_of: dict[bytes | None, FedRecord | None] = {None: None}
        for part in feed.feeds:
            for number in range(part.size):
                record = numbered_record(part, number)
                for content in {record.key, record.value}:
                    # A key or value that several input records share identifies none of them.
                    self._source_of[content] = None if content in self._source_of else FedRecord(part.topic, number)
        self._committed_ms: defaultdict[TopicPartition, dict[int, float]] = defaultdict(dict)
        self._commits: list[tuple[float, int]] = []
        """The time of each commit, and how many input records were committed after it."""
        self._written_ms: defaultdict[str, list[float]] = defaultdict(list)
        self._linked_ms: defaultdict[str, dict[FedRecord, float]] = defaultdict(dict)
        self._unlinked_topics: set[str] = set()

    def take(self, row: Row) -> None:
        """Process a completed request."""
        if not self._size:
            return
        if row.api == "Produce":
            for part in partitions_of(row):
                if _took_effect(row, part):
                    self._take_write(part, row.ended_ms)
        elif row.api == "OffsetCommit":
            for part in partitions_of(row):
                if part.topic in self._feed.partitions and _took_effect(row, part):
                    self._take_commit(part, row.arrived_ms)
            self._count_committed(row.arrived_ms)
        elif row.api in ("ShareAcknowledge", "ShareFetch") and not row.error_code:
            for partition, offset in _accepted_by(row):
                self._committed_ms[partition].setdefault(offset, row.arrived_ms)
            self._count_committed(row.arrived_ms)

    def output(self, topics: Collection[str]) -> ExpectedOutput:
        """Describe what has been written to the given topics."""
        return {
            topic: TopicOutput(len(times), frozenset(() if topic in self._unlinked_topics else self._linked_ms[topic]))
            for topic, times in self._written_ms.items()
            if topic in topics
        }

    def committed(self) -> dict[FedRecord, float]:
        """Return the committed input records, each with the time of the commit."""
        return {
            FedRecord(topic, number): self._committed_ms[partition][offset]
            for topic, locations in self._feed.locations.items()
            # Copy the locations, because the feed's thread adds to them.
            for number, (partition, offset) in locations.copy().items()
            if offset in self._committed_ms[partition]
        }

    def last_write_ms(self, topic: str) -> float:
        return max(self._written_ms[topic])

    def has_committed_early(self, expected: ExpectedOutput) -> bool:
        """Whether any commit of a finished run came before the output that it stands for. ``expected`` is that run's own output."""
        committed = self.committed()
        for topic, output in expected.items():
            if output.sources:
                if any(committed[source] < self._linked_ms[topic][source] for source in output.sources & committed.keys()):
                    return True
                continue
            written_ms = sorted(self._written_ms[topic])
            for committed_ms, count in self._commits:
                if (due := self._due(output, count)) and committed_ms < written_ms[due - 1]:
                    return True
        return False

    def topic_behind_commits(self, expected: ExpectedOutput) -> str | None:
        """Return a topic that still lacks the output of a committed input record, if there is one."""
        committed = self.committed().keys()
        for topic, output in expected.items():
            if output.sources:
                if (output.sources & committed) - self._linked_ms[topic].keys():
                    return topic
            elif len(self._written_ms[topic]) < self._due(output, len(committed)):
                return topic
        return None

    def has_written(self, expected: ExpectedOutput) -> bool:
        return all(
            output.sources <= self._linked_ms[topic].keys() and len(self._written_ms[topic]) >= output.records
            for topic, output in expected.items()
        )

    def forget_uncommitted_writes(self, expected: ExpectedOutput) -> None:
        """Stop counting the output that a restarted application is going to write again."""
        committed = len(self.committed())
        for topic, output in expected.items():
            if not output.sources:
                del self._written_ms[topic][self._due(output, committed) :]

    def _due(self, output: TopicOutput, committed: int) -> int:
        """Return how many output records the given number of input records must have produced."""
        per_input, remainder = divmod(output.records, self._size)
        return output.records if committed == self._size else 0 if remainder else committed * per_input

    def _count_committed(self, at_ms: float) -> None:
        count = sum(len(offsets) for partition, offsets in self._committed_ms.items() if partition.topic in self._feed.partitions)
        self._commits.append((at_ms, min(count, self._size)))

    def _take_write(self, part: PartitionFacts, at_ms: float) -> None:
        self._written_ms[part.topic] += [at_ms] * part.record_count
        sources = [source for record in part.records() if (source := self._source_of.get(record.key) or self._source_of.get(record.value))]
        if len(sources) < part.record_count:
            self._unlinked_topics.add(part.topic)
        for source in sources:
            self._linked_ms[part.topic].setdefault(source, at_ms)

    def _take_commit(self, part: PartitionFacts, at_ms: float) -> None:
        committed_ms = self._committed_ms[TopicPartition(part.topic, part.partition)]
        end = min(max(part.asked_offset, 0), self._size)
        # A commit can also move the offset back.
        for offset in range(end, len(committed_ms)):
            committed_ms.pop(offset, None)
        committed_ms.update(dict.fromkeys(range(len(committed_ms), end), at_ms))


def _took_effect(row: Row, part: PartitionFacts) -> bool:
    """Whether the broker applied a write or commit. A request that has no response was discarded if a rule held it."""
    return not part.error_code and (part.offset >= 0 or row.rule is None or row.rule.effect != Effect.HOLD)


def _accepted_by(row: Row) -> Iterator[tuple[TopicPartition, int]]:
    for topic in row.decoded_request.topics if row.decoded_request is not None else ():
        for entry in topic.partitions:
            partition = TopicPartition(name_of_topic(row, topic), entry.partition_index)
            for batch in entry.acknowledgement_batches:
                types = batch.acknowledge_types
                for index, offset in enumerate(range(batch.first_offset, batch.last_offset + 1)):
                    if types[index if len(types) > 1 else 0] == ACCEPT:
                        yield partition, offset
