"""Reads the partitions of all topics for a trace, and keeps track of what has been searched and what could not be read."""

import time
from abc import ABC, abstractmethod
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from typing import Final

from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import Cancelled, ClientError
from kafkalab.client.metadata import PartitionMetadata, TopicMetadata
from kafkalab.client.offsets import EARLIEST, LATEST, ListedOffset, list_offsets
from kafkalab.common.texts import translatable
from kafkalab.engine.common.ids import METADATA_TOPIC, TopicPartition
from kafkalab.records.reading.logs import NO_LEADER, Logs, NotReturned
from kafkalab.records.reading.query import RecordedPartition
from kafkalab.records.reading.recorded import RecordedLogs
from kafkalab.records.reading.scan import FETCH_BYTES_MAX, FETCH_BYTES_MIN, HELD_BYTES, PartitionScan
from kafkalab.records.record import ListedRecord, TransactionStatus
from kafkalab.records.search.filters import Filter
from kafkalab.records.tracing.prefetch import REQUESTS_AT_ONCE, OverBudget, PrefetchedLogs, Prefetcher, Wanted
from kafkalab.records.tracing.scope import EVERYTHING, TraceScope

SCHEMAS_TOPIC: Final = "_schemas"
FIRST_SLICE: Final = 10
"""The number of offsets that are first searched at the end of every partition, because the traced record is usually recent."""
SLICE_GROWTH: Final = 30
RECENT_MS: Final = (120_000, 900_000)
"""A search with a limited scope finishes these periods in all partitions before it spends its budget on older records."""
GROUP_BYTES: Final = HELD_BYTES // 2
"""The estimated size of the slices that are fetched together."""
PROBLEMS_MAX: Final = 10
TOPICS_NAMED: Final = 3
NOT_COVERED: Final = translatable("Traces do not cover {topic}, because it is an internal topic.")
_NO_ANSWER: Final = translatable("The leader is not responding.")

Slice = tuple[TopicPartition, range]
RecordedTopics = Mapping[str, Mapping[int, RecordedPartition]]


def is_covered(topic: str, *, is_internal: bool) -> bool:
    """Whether traces search a topic."""
    return not is_internal and topic not in (METADATA_TOPIC, SCHEMAS_TOPIC)


class Coverage(ABC):
    """The partitions that a trace searches, which exclude Kafka's internal topics and the schema registry."""

    def __init__(self) -> None:
        self.ranges: dict[TopicPartition, range] = {}
        """The offsets of the partitions that can be read in this round."""
        self.topic_count = 0
        self.searched = self.total = 0
        self.older_offsets = 0
        """The number of offsets that are before the time range."""
        self.is_over_budget = False
        self._left_out: set[str] = set()
        self._searched_ends: dict[TopicPartition, int] = {}
        self._failures: dict[TopicPartition, str] = {}
        self._damage: dict[TopicPartition, str] = {}
        self._record_bytes: dict[str, int] = {}
        """An estimate of each topic's record size."""

    @abstractmethod
    def refresh(self) -> set[str]:
        """Start a round. Return the topics that have been deleted since the last one, even if they have been recreated."""

    @abstractmethod
    def read(self, key: TopicPartition, offsets: range, wanted: Filter) -> Iterator[ListedRecord | None]:
        """Yield the records that match, and None at times in between. A failure ends the reading, and is listed in :meth:`problems`."""

    def problems(self, wanted_topic: str | None = None) -> tuple[str, ...]:
        """Say which partitions were not searched completely, or that the topic of the traced record is never searched."""
        if wanted_topic in self._left_out:
            return (NOT_COVERED.format(topic=wanted_topic),)
        text = translatable("{partition} was not searched completely: {reason}")
        reasons = sorted((self._damage | self._failures).items())
        problems = [text.format(partition=key, reason=reason) for key, reason in reasons[:PROBLEMS_MAX]]
        if len(reasons) > PROBLEMS_MAX:
            more = translatable("Other partitions that were not searched completely: {count:,}.")
            problems.append(more.format(count=len(reasons) - PROBLEMS_MAX))
        return tuple(problems)

    def has_failed(self, key: TopicPartition) -> bool:
        """Whether a partition could not be read in this round."""
        return key in self._failures

    def slices(self, partitions: Iterable[TopicPartition] | None = None) -> Iterator[Slice]:
        """Yield the offsets that have not been searched, newest first. The caller reads each slice before it asks for the next."""
        left = {}
        for key in self.ranges if partitions is None else partitions:
            left[key] = range(self._first_unsearched(key), self.ranges[key].stop)
        self.total = self.searched + sum(map(len, left.values()))
        for floors in self._periods(left):
            size = FIRST_SLICE
            while layer := self._cut_layer(left, floors, size):
                for key, offsets in self.prefetched(layer):
                    searched = self.searched
                    yield key, offsets
                    if self.is_over_budget:
                        return
                    self.searched = searched + len(offsets)
                size *= SLICE_GROWTH
        self._searched_ends |= {key: self.ranges[key].stop for key in left if key not in self._failures}

    def prefetched(self, slices: Iterable[Slice]) -> Iterable[Slice]:
        """Return the same slices. If the caller reads each before it asks for the next, many are fetched with one request."""
        return slices

    def _first_offset(self, key: TopicPartition) -> int:
        return self.ranges[key].start

    def _first_unsearched(self, key: TopicPartition) -> int:
        return max(self._first_offset(key), self._searched_ends.get(key, 0))

    def _periods(self, left: Mapping[TopicPartition, range]) -> Iterator[Mapping[TopicPartition, int]]:
        """Yield the offsets at which each period starts, newest period first. A partition that is left out has no such limit."""
        yield {}

    def _cut_layer(self, left: dict[TopicPartition, range], floors: Mapping[TopicPartition, int], size: int) -> list[Slice]:
        """Remove up to ``size`` offsets from the end of each range, and return them."""
        layer = []
        for key, offsets in left.items():
            start = max(offsets.start, offsets.stop - size, floors.get(key, 0))
            if start < offsets.stop and key not in self._failures:
                layer.append((key, range(start, offsets.stop)))
                left[key] = range(offsets.start, start)
        return layer

    def _estimate_bytes(self, key: TopicPartition, offsets: range) -> int:
        return min(FETCH_BYTES_MIN + len(offsets) * self._record_bytes.get(key.topic, 0), FETCH_BYTES_MAX)

    def _scan(self, logs: Logs, key: TopicPartition, offsets: range, wanted: Filter) -> Iterator[ListedRecord | None]:
        scan = PartitionScan(logs, key.partition, offsets, wanted, backwards=False, fetch_bytes=FETCH_BYTES_MAX)
        scan.first_fetch_bytes = self._estimate_bytes(key, offsets)
        searched = self.searched
        try:
            for _, _, passed, record in scan.steps():
                self.searched = min(self.total, searched + max(0, passed))
                if record is not None and record.transaction_status is TransactionStatus.UNREADABLE:
                    self._damage[key] = record.problem
                else:
                    yield record
        except Cancelled:
            raise
        except ClientError as error:
            scan.problem = str(error)
        if len(offsets) > FIRST_SLICE or key.topic not in self._record_bytes:
            self._record_bytes[key.topic] = scan.size_bytes // len(offsets)
        if scan.not_returned:
            # The older slices are given up too.
            start = min(self._first_unsearched(key), scan.not_returned.start)
            self._failures[key] = str(NotReturned.of(range(start, scan.not_returned.stop)))
        elif scan.problem:
            self._failures[key] = scan.problem


class ClusterCoverage(Coverage):
    """The partitions of a running cluster."""

    def __init__(self, client: KafkaClient, scope: TraceScope = EVERYTHING) -> None:
        super().__init__()
        self._scope = scope
        self._prefetcher = Prefetcher(client, scope.size_bytes)
        self._began_ms = int(time.time() * 1000)
        self._range_starts: dict[TopicPartition, int] = {}
        """The first offset in the time range."""
        self._client = client
        self._topics: dict[str, TopicMetadata] = {}
        self._states: dict[TopicPartition, PartitionMetadata] = {}
        self._silent_leaders: set[int] = set()

    def refresh(self) -> set[str]:
        listed = self._client.retry(self._client.metadata).topics
        topics = {name: topic for name, topic in listed.items() if is_covered(name, is_internal=topic.is_internal)}
        self._left_out = {METADATA_TOPIC, *listed} - topics.keys()
        deleted = {name for name, topic in self._topics.items() if name not in topics or topics[name].topic_id != topic.topic_id}
        states = {TopicPartition(name, state.partition): state for name, topic in topics.items() for state in topic.partitions}
        # A new leader may have other records at the same offsets, so its partitions are searched again.
        unchanged = {key for key, state in states.items() if key in self._states and self._states[key].leader_epoch == state.leader_epoch}
        self._searched_ends = {key: end for key, end in self._searched_ends.items() if key in unchanged and key.topic not in deleted}
        self._damage = {key: reason for key, reason in self._damage.items() if key in self._searched_ends}
        self._record_bytes = {name: size for name, size in self._record_bytes.items() if name in topics}
        self._range_starts = {key: start for key, start in self._range_starts.items() if key in unchanged and key.topic not in deleted}
        self._topics = topics
        self._states = states
        self._silent_leaders = set()
        self.topic_count = len(topics)
        ends = self._list_offsets(states, LATEST)
        starts = self._list_offsets(ends, EARLIEST)
        self.ranges = {key: range(start.offset, ends[key].offset) for key, start in sorted(starts.items())}
        self._failures = {key: NO_LEADER if state.leader < 0 else _NO_ANSWER for key, state in states.items() if key not in self.ranges}
        if self._scope.age_ms is not None:
            self._range_starts |= self._offsets_since(self.ranges.keys() - self._range_starts.keys(), self._scope.age_ms)
            self.older_offsets = sum(self._first_offset(key) - offsets.start for key, offsets in self.ranges.items())
        return deleted

    def prefetched(self, slices: Iterable[Slice]) -> Iterator[Slice]:
        group: list[Slice] = []
        size_bytes = 0
        for key, offsets in slices:
            group.append((key, offsets))
            size_bytes += self._estimate_bytes(key, offsets)
            if size_bytes >= min(GROUP_BYTES, self._prefetcher.bytes_left):
                yield from self._fetch_group(group)
                group = []
                size_bytes = 0
        yield from self._fetch_group(group)

    def _fetch_group(self, group: list[Slice]) -> list[Slice]:
        wanted = [Wanted(key, self._states[key].leader, offsets.start, self._estimate_bytes(key, offsets)) for key, offsets in group]
        self._prefetcher.fetch([entry for entry in wanted if entry.leader not in self._silent_leaders])
        return group

    def _first_offset(self, key: TopicPartition) -> int:
        return max(self.ranges[key].start, self._range_starts.get(key, 0))

    def _periods(self, left: Mapping[TopicPartition, range]) -> Iterator[Mapping[TopicPartition, int]]:
        if self._scope != EVERYTHING and not self._searched_ends:
            for age_ms in RECENT_MS:
                yield self._offsets_since([key for key, offsets in left.items() if offsets], age_ms)
        yield {}

    def _offsets_since(self, partitions: Iterable[TopicPartition], age_ms: int) -> dict[TopicPartition, int]:
        """Return the offset of each partition's first record that is at most this old, or else the partition's end."""
        found = self._list_offsets(partitions, self._began_ms - age_ms)
        return {key: self.ranges[key].stop if first.offset < 0 else first.offset for key, first in found.items()}

    def _list_offsets(self, partitions: Iterable[TopicPartition], timestamp: int) -> dict[TopicPartition, ListedOffset]:
        """Ask all leaders at the same time. A partition that fails is left out."""
        by_leader = self._client.by_leader(list(partitions), partial=True)
        with ThreadPoolExecutor(REQUESTS_AT_ONCE, "kafkalab-trace-offsets") as pool:
            asked = [pool.submit(list_offsets, self._client, dict.fromkeys(led, timestamp), partial=True) for led in by_leader.values()]
        return {key: found for response in asked for key, found in response.result().items()}

    def read(self, key: TopicPartition, offsets: range, wanted: Filter) -> Iterator[ListedRecord | None]:
        if key not in self.ranges or key in self._failures:
            return
        leader, topic_id = self._states[key].leader, self._topics[key.topic].topic_id
        if leader in self._silent_leaders:
            self._failures[key] = _NO_ANSWER
            return
        logs = PrefetchedLogs(self._client, key.topic, str(topic_id), self._prefetcher)
        try:
            yield from self._scan(logs, key, offsets, wanted)
        except OverBudget:
            self.is_over_budget = True
        # Otherwise, a dead broker would cost a timeout for each of its partitions.
        if key in self._failures and logs.has_timed_out:
            self._silent_leaders.add(leader)


class RecordedCoverage(Coverage):
    """The partitions of a recording, as far as they were captured."""

    def __init__(self, topics: RecordedTopics) -> None:
        super().__init__()
        self._topics = topics
        self.topic_count = len(topics)
        self._missing: Counter[str] = Counter()
        for topic, partitions in sorted(topics.items()):
            for number, partition in sorted(partitions.items()):
                self.ranges[TopicPartition(topic, number)] = partition.offsets
                self._missing[topic] += _missing_offsets(partition)

    def refresh(self) -> set[str]:
        return set()

    def read(self, key: TopicPartition, offsets: range, wanted: Filter) -> Iterator[ListedRecord | None]:
        if key in self.ranges and key not in self._failures:
            yield from self._scan(RecordedLogs(key.topic, self._topics[key.topic]), key, offsets, wanted)

    def problems(self, wanted_topic: str | None = None) -> tuple[str, ...]:
        topics = [topic for topic, count in self._missing.most_common() if count]
        if not topics:
            return super().problems(wanted_topic)
        text = translatable(
            "Matches may be missing, because the recording does not have {missing:,} of {total:,} offsets ({topics}). It has only the "
            "records in captured requests."
        )
        names = ", ".join(topics[:TOPICS_NAMED]) + (", …" if len(topics) > TOPICS_NAMED else "")
        total = sum(map(len, self.ranges.values()))
        return text.format(missing=self._missing.total(), total=total, topics=names), *super().problems(wanted_topic)


def _missing_offsets(partition: RecordedPartition) -> int:
    offsets = partition.offsets
    headers = (batch.header for batch in partition.batches)
    present = (range(max(header.base_offset, offsets.start), min(header.next_offset, offsets.stop)) for header in headers)
    return len(offsets) - sum(map(len, present))
