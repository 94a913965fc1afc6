"""Remembers when offsets advanced in the last few seconds, so that a diagram can show those steps one after the other."""

from collections import deque
from collections.abc import Iterable
from typing import Final, Literal, NamedTuple

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.ui.model.core.entities import Partition

KEPT_MS: Final = 4_000.0
ADVANCES_PER_TOPIC_MAX: Final = 400
"""Enough for a topic whose single batches can still be followed."""


class Gauge(NamedTuple):
    """One of a partition's offsets."""

    kind: Literal["log end", "high watermark", "committed"]
    node_id: int = -1
    group_id: str = ""


HIGH_WATERMARK: Final = Gauge("high watermark")


class Advance(NamedTuple):
    """A change of an offset. A truncation or a reset makes ``after`` the lower value."""

    at_ms: float  # when it was reported
    partition: int
    gauge: Gauge
    before: int
    after: int


def gauges_of(partition: Partition) -> dict[Gauge, int]:
    """Return the offsets that a partition's brokers report."""
    gauges = {Gauge("log end", node_id): replica.log_end_offset for node_id, replica in partition.replicas.items()}
    gauges[HIGH_WATERMARK] = partition.high_watermark
    return gauges


class Advances:
    """The recent changes of all topics."""

    def __init__(self) -> None:
        self._by_topic: dict[str, deque[Advance]] = {}

    def of(self, topic: str) -> Iterable[Advance]:
        """Return a topic's changes, oldest first."""
        return self._by_topic.get(topic, ())

    def add(self, tp: TopicPartition, gauge: Gauge, before: int, after: int, now_ms: float) -> None:
        if before == after:
            return
        if tp.topic not in self._by_topic:
            self._by_topic[tp.topic] = deque(maxlen=ADVANCES_PER_TOPIC_MAX)
        self._by_topic[tp.topic].append(Advance(now_ms, tp.partition, gauge, before, after))

    def forget(self, topic: str) -> None:
        self._by_topic.pop(topic, None)

    def expire(self, now_ms: float) -> None:
        for topic, advances in list(self._by_topic.items()):
            while advances and abs(now_ms - advances[0].at_ms) > KEPT_MS:
                advances.popleft()
            if not advances:
                del self._by_topic[topic]
