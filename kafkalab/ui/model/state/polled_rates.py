"""Samples the rates of an attached cluster, whose offsets and sizes are read at different times."""

from collections.abc import Hashable, Iterable, Mapping
from copy import copy
from typing import Final, NamedTuple

from kafkalab.analysis.telemetry.membership import ContactMade
from kafkalab.ui.model.core.entities import Topic

SAMPLED_AT_ONCE_MAX: Final = 4_000


class _ReadTimes:
    """When each topic or broker was last read."""

    def __init__(self) -> None:
        self._all_ms = -1.0
        self._some_ms: dict[Hashable, float] = {}

    def note(self, names: Iterable[Hashable] | None, at_ms: float) -> None:
        """Record a read. None stands for all names."""
        if names is None:
            self._all_ms = at_ms
            self._some_ms = {}
        else:
            self._some_ms = self._some_ms | dict.fromkeys(names, at_ms)

    def span_ms(self, name: Hashable, earlier: _ReadTimes) -> float:
        """Return the time between the last read in ``earlier`` and the last read here; 0 if there are not two reads."""
        earlier_ms = earlier._some_ms.get(name, earlier._all_ms)
        return 0.0 if earlier_ms < 0 else self._some_ms.get(name, self._all_ms) - earlier_ms


class _Reads(NamedTuple):
    """When the offsets of each topic, and the sizes on each broker, were last read."""

    topics: _ReadTimes
    brokers: _ReadTimes


class _Interval(NamedTuple):
    start: _Reads
    end: _Reads


class PolledRates:
    """Samples each counter over the time between two of its reads. Over any other interval, a rate would jump between 0 and too much.

    In a large cluster, the samples of one round are spread over several updates of the model.
    """

    def __init__(self, topics: Mapping[str, Topic]) -> None:
        self._topics = topics
        self._reads = _Reads(_ReadTimes(), _ReadTimes())
        self._rounds: list[ContactMade] = []
        self._due: dict[str, _Interval] = {}
        """The topics whose counters are yet to be sampled."""

    def note_round(self, contact: ContactMade) -> None:
        """Record what a round of polling has read."""
        self._rounds.append(contact)

    def catch_up(self, names: Iterable[str]) -> None:
        """Take the samples that are due for these topics. Call this before their counters change."""
        if not self._due:
            return
        for name in self._due.keys() & names:
            self._sample_topic(name)

    def sample(self) -> None:
        """Sample the counters that have been read, for about ``SAMPLED_AT_ONCE_MAX`` partitions."""
        if self._rounds:
            self._schedule()
        count = 0
        for name in list(self._due):
            count += self._sample_topic(name)
            if count >= SAMPLED_AT_ONCE_MAX:
                break

    def _schedule(self) -> None:
        reads = _Reads(copy(self._reads.topics), copy(self._reads.brokers))
        names: set[str] = set()
        for contact in self._rounds:
            reads.topics.note(contact.topics_read, contact.at_ms if contact.topics_read_ms < 0 else contact.topics_read_ms)
            reads.brokers.note(contact.sizes_read, contact.at_ms)
            names.update(self._topics if contact.topics_read is None or contact.sizes_read != () else contact.topics_read)
        self.catch_up(names)
        self._due |= dict.fromkeys(sorted(names), _Interval(self._reads, reads))
        self._reads = reads
        self._rounds = []

    def _sample_topic(self, name: str) -> int:
        """Sample a topic's partitions, and return their number."""
        start, end = self._due.pop(name)
        if (topic := self._topics.get(name)) is None:
            return 0
        topic_span_ms = end.topics.span_ms(name, start.topics)
        for partition in topic.partitions.values():
            if topic_span_ms > 0 and not partition.records.is_idle:
                partition.records.sample(topic_span_ms)
            if not partition.appended.is_idle and (span_ms := end.brokers.span_ms(partition.leader, start.brokers)) > 0:
                partition.appended.sample(span_ms)
        return len(topic.partitions)
