"""Searches all topics for the records of a trace. Each round reads only what earlier rounds have not read."""

import threading
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import partial
from typing import Final, cast

from kafkalab.analysis.dead_letters import Origin, dead_letter_of, is_dead_letter_name, is_retry_name
from kafkalab.analysis.telemetry.ledger import LedgerEntry
from kafkalab.analysis.trace.results import LONGER_VALUES_MAX, Trace, TracedRecord, TraceSubject, Transaction
from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import ClientError
from kafkalab.client.security import PLAINTEXT, ClientSecurity
from kafkalab.cluster.errors import HostError
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.record.batch import Record
from kafkalab.records.decoding import Decoder
from kafkalab.records.formats import FormatChoice, RegistryAddress, automatic
from kafkalab.records.reading.logs import CLIENT_ID
from kafkalab.records.record import ListedRecord
from kafkalab.records.search import sieves
from kafkalab.records.search.fields import TRANSACTION_WORDS
from kafkalab.records.search.filters import Filter
from kafkalab.records.tracing.coverage import ClusterCoverage, Coverage, RecordedCoverage, RecordedTopics
from kafkalab.records.tracing.fields import fields_of, shortened
from kafkalab.records.tracing.links import Links
from kafkalab.records.tracing.matching import DEAD_LETTER_MARKS, ValueMatcher, sieve_for
from kafkalab.records.tracing.scope import EVERYTHING, TraceScope
from kafkalab.records.tracing.values import WholeValue

RETRY_S: Final = 2.0
"""How long a round waits for a partition. The next round tries again."""
PROBES_MAX: Final = 500
"""How many partitions are checked for dead letters when a single record is traced."""

_Key = tuple[Origin, int]
"""A record's position and leader epoch. An offset is used again after an unclean election."""


@dataclass(frozen=True, slots=True)
class TraceSource:
    """A cluster or a recording, and how to decode its records."""

    bootstrap: str
    security: ClientSecurity = PLAINTEXT
    registry: RegistryAddress | None = None
    formats: Mapping[tuple[str, str], FormatChoice] = field(default_factory=dict)
    """The formats that the user has chosen, keyed by topic and by "key" or "value". The others are detected."""
    recorded: RecordedTopics | None = field(default=None, repr=False)
    """If set, these topics are searched instead of a cluster."""
    scope: TraceScope = EVERYTHING

    @contextmanager
    def open(self, cancel: threading.Event) -> Iterator[Coverage]:
        """Provide the partitions for one search."""
        if self.recorded is not None:
            yield RecordedCoverage(self.recorded)
            return
        with KafkaClient(self.bootstrap, CLIENT_ID, timeout_s=RETRY_S, cancel=cancel, security=self.security) as client:
            yield ClusterCoverage(client, self.scope)

    def decoder(self, topic: str) -> Decoder:
        return Decoder(topic, self.format(topic, "key"), self.format(topic, "value"))

    def format(self, topic: str, part: str) -> FormatChoice:
        return self.formats.get((topic, part)) or automatic(self.registry, topic, part)

    def search(self, subject: TraceSubject, limit: int, cancel: threading.Event) -> Trace:
        """Search the topics once.

        :raises HostError: if the cluster cannot be reached.
        """
        try:
            with self.open(cancel) as coverage:
                search = TraceSearch(self, coverage, subject, limit)
                for _ in search.round():
                    pass
        except ClientError as error:
            raise HostError(str(error)) from error
        return search.trace()

    def lost(self, subject: TraceSubject, entry: LedgerEntry, records: Iterable[Record]) -> Iterator[TracedRecord]:
        """Yield those of a ledger entry's lost records that contain the value."""
        decoder = self.decoder(entry.topic)
        matcher = ValueMatcher(WholeValue(subject.value), subject.field, decoder)
        for record in (ListedRecord(entry.topic, entry.partition, *record) for record in records):
            if matches := matcher.matches(record):
                yield _traced(record, decoder, matches)._replace(leader_epoch=entry.step.leader_epoch, is_lost=True)


class TraceSearch:
    """The state of one search. Its memory use depends on the limit and the number of partitions, but not on the number of records."""

    def __init__(self, source: TraceSource, coverage: Coverage, subject: TraceSubject, limit: int) -> None:
        self._source, self._subject, self._limit = source, subject, limit
        self._value = None if subject.record else WholeValue(subject.value)
        self._letter_sieve = sieves.any_of(DEAD_LETTER_MARKS)
        self._sieve = self._letter_sieve if self._value is None else sieve_for(self._value)
        self._coverage = coverage
        self._matchers: dict[str, ValueMatcher] = {}
        self._found: dict[_Key, TracedRecord] = {}
        self._links = Links()
        self._unread: set[Origin] = {subject.record} if subject.record else set()
        """The records that are read by position: the subject, those of open transactions, and those that dead letters name."""
        self._letters: dict[TopicPartition, range] = {}
        """Where this round has seen dead letters whose originals were not in the trace."""
        self._longer_values: set[str] = set()
        self.is_truncated = False

    def trace(self, *, is_searching: bool = False) -> Trace:
        """Return the records found so far, without their writers and readers."""
        records = tuple(sorted(map(self._links.marked, self._found.values()), key=lambda record: (record.timestamp_ms, record.position)))
        coverage = self._coverage
        progress = coverage.topic_count, coverage.searched, coverage.total, is_searching
        longer_values = () if records else tuple(sorted(self._longer_values)[:LONGER_VALUES_MAX])
        problems = coverage.problems(self._subject.record and self._subject.record.topic)
        trace = Trace(self._subject, records, *progress, self.is_truncated, problems, longer_values)
        undecodable = sum(matcher.undecodable for matcher in self._matchers.values())
        return trace._replace(older_offsets=coverage.older_offsets, is_over_budget=coverage.is_over_budget, undecodable=undecodable)

    def round(self) -> Iterator[None]:
        """Search the records that have not been searched yet, newest first. Yields often, so that the caller can report progress.

        :raises ClientError: if the cluster cannot be reached, or the search was cancelled.
        """
        for topic in self._coverage.refresh():
            self._forget(topic)
        earlier_letters, self._letters, linked = self._letters, {}, len(self._found)
        self._unread |= {record.position for record in self._found.values() if record.transaction == "undecided"}
        yield from self._read_unread()
        if self._value is None and not self._found:
            return
        for partition, offsets in self._coverage.slices(None if self._value else self._dead_letter_partitions()):
            yield from self._read(partition, offsets, self._filter(partition.topic))
            if self.is_truncated:
                return
        # A dead letter can be read before its original. Only then is it read twice, so that no list of all dead letters is needed.
        while linked < len(self._found) and not self.is_truncated:
            linked = len(self._found)
            yield from self._read_unread()
            for partition, offsets in (*earlier_letters.items(), *self._letters.items()):
                yield from self._read(partition, offsets, Filter(self._is_linked, self._letter_sieve))

    def _forget(self, topic: str) -> None:
        self._found = {key: record for key, record in self._found.items() if record.topic != topic}
        self._links.forget(topic)
        self._matchers.pop(topic, None)

    def _dead_letter_partitions(self) -> list[TopicPartition]:
        """Return the partitions that have the name of a dead-letter or retry topic, or that end with a dead letter."""
        ranges = self._coverage.ranges
        named = [partition for partition in ranges if is_dead_letter_name(partition.topic) or is_retry_name(partition.topic)]
        others = [partition for partition, offsets in ranges.items() if offsets and partition not in named][:PROBES_MAX]
        wanted = Filter(lambda record: dead_letter_of(record.topic, record.headers) is not None, self._letter_sieve)
        # The last offset may hold a transaction marker.
        ends = self._coverage.prefetched((partition, ranges[partition][-2:]) for partition in others)
        return named + [partition for partition, offsets in ends if any(self._coverage.read(partition, offsets, wanted))]

    def _read_unread(self) -> Iterator[None]:
        postponed = set()
        while self._unread and not self.is_truncated:
            topic, number, offset = position = self._unread.pop()
            if number is None or offset is None:
                continue
            partition = TopicPartition(topic, number)
            if offset in self._coverage.ranges.get(partition, ()):
                yield from self._read(partition, range(offset, offset + 1), Filter(self._is_awaited))
            if self._coverage.has_failed(partition):
                postponed.add(position)
        self._unread |= postponed

    def _is_awaited(self, record: ListedRecord) -> bool:
        position = Origin(record.topic, record.partition, record.offset)
        return record.is_data and (position == self._subject.record or position in self._links or self._links.may_be_original(record))

    def _read(self, partition: TopicPartition, offsets: range, wanted: Filter) -> Iterator[None]:
        for record in self._coverage.read(partition, offsets, wanted):
            if record is not None:
                self._add(record)
            if self.is_truncated:
                return
            yield

    def _matcher(self, topic: str) -> ValueMatcher | None:
        if self._value is not None and topic not in self._matchers:
            self._matchers[topic] = ValueMatcher(self._value, self._subject.field, self._source.decoder(topic))
        return self._matchers.get(topic)

    def _filter(self, topic: str) -> Filter:
        if (matcher := self._matcher(topic)) is None:
            return Filter(self._is_linked, self._sieve)
        return matcher.prefiltered(Filter(partial(self._belongs, matcher)), self._sieve)

    def _belongs(self, matcher: ValueMatcher, record: ListedRecord) -> bool:
        """Whether a record belongs to the trace. As long as none does, collect the values that the user may have meant."""
        if not record.is_data:
            return False
        if matcher.matches(record) or self._is_linked(record):
            return True
        if not self._found and len(self._longer_values) < LONGER_VALUES_MAX:
            self._longer_values.update(matcher.longer_values(record))
        return False

    def _is_linked(self, record: ListedRecord) -> bool:
        """Whether a record is a dead letter of a record in the trace. If it is another dead letter, remember where it is."""
        if (letter := dead_letter_of(record.topic, record.headers)) is None or letter.origin is None:
            return False
        if self._links.may_have_original(record, letter):
            return True
        partition, offset = TopicPartition(record.topic, record.partition), record.offset
        seen = self._letters.get(partition, range(offset, offset))
        self._letters[partition] = range(min(seen.start, offset), max(seen.stop, offset + 1))
        return False

    def _add(self, record: ListedRecord) -> None:
        matcher = self._matcher(record.topic)
        traced = _traced(record, self._source.decoder(record.topic), matcher.matches(record) if matcher else ())
        key = traced.position, traced.leader_epoch
        if key not in self._found and len(self._found) >= self._limit:
            self.is_truncated = True
            return
        self._found[key] = traced
        self._unread.discard(traced.position)
        self._unread |= self._links.add(record)


def _traced(record: ListedRecord, decoder: Decoder, matches: tuple[str, ...]) -> TracedRecord:
    key = decoder.decode(record, "key")
    value = decoder.decode(record, "value")
    letter = dead_letter_of(record.topic, record.headers)
    return TracedRecord(
        record.topic,
        record.partition,
        record.offset,
        record.timestamp_ms,
        -1 if record.batch is None else record.batch.partition_leader_epoch,
        None if key is None else shortened(key.text),
        None if value is None else shortened(value.text),
        matches,
        cast("Transaction | None", TRANSACTION_WORDS.get(record.transaction_status)),
        letter,
        fields=fields_of(record, key, value, letter),
    )
