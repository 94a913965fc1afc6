"""Samples the rates of an attached cluster, whose offsets and sizes are read at different times."""

from __future__ import annotations

from collections.abc import Hashable, Iterable
from copy import copy

from kafkalab.engine.telemetry.membership import ContactMade
from kafkalab.ui.model.core.entities import Partition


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


class PolledRates:
    """Samples each counter over the time between two of its reads. Over any other interval, a rate would jump between 0 and too much."""

    def __init__(self) -> None:
        self._topics = _ReadTimes()
        self._brokers = _ReadTimes()
        self._sampled_topics = _ReadTimes()
        self._sampled_brokers = _ReadTimes()
        self._has_news = False

    def note_round(self, contact: ContactMade) -> None:
        """Record what a round of polling has read."""
        self._topics.note(contact.topics_read, contact.at_ms if contact.topics_read_ms < 0 else contact.topics_read_ms)
        self._brokers.note(contact.sizes_read, contact.at_ms)
        self._has_news = True

    def sample(self, partitions: Iterable[Partition]) -> None:
        """Sample the counters that were read since the last call."""
        if not self._has_news:
            return
        for partition in partitions:
            if (span_ms := self._topics.span_ms(partition.topic, self._sampled_topics)) > 0:
                partition.records.sample(span_ms)
            if (span_ms := self._brokers.span_ms(partition.leader, self._sampled_brokers)) > 0:
                partition.appended.sample(span_ms)
        self._sampled_topics = copy(self._topics)
        self._sampled_brokers = copy(self._brokers)
        self._has_news = False
