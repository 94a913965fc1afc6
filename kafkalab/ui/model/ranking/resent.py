"""Remembers which records were resent from the app. They stay in their topic, so the cluster cannot tell."""

from bisect import bisect_left
from collections import deque
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Final, NamedTuple

from kafkalab.analysis.incidents import StoredResend
from kafkalab.ui.model.core.entities import Topic

RESENDS_KEPT_MAX: Final = 1_000


class _Resend(NamedTuple):
    at_ms: float
    topic_id: str
    offsets: Mapping[int, Sequence[int]]
    """Sorted, and keyed by partition. None of them is in an earlier resend."""


class ResentRecords:
    """A topic without an id is not remembered, because it cannot be told from a later one of the same name."""

    def __init__(self) -> None:
        self._resends: deque[_Resend] = deque(maxlen=RESENDS_KEPT_MAX)

    def add(self, topic: Topic, positions: Iterable[tuple[int, int]], at_ms: float) -> None:
        """Note the partition and offset of records that were resent."""
        offsets: dict[int, list[int]] = {}
        for partition, offset in sorted(set(positions) - self.positions(topic)):
            offsets.setdefault(partition, []).append(offset)
        if topic.topic_id and offsets:
            self._resends.append(_Resend(at_ms, topic.topic_id, offsets))

    def positions(self, topic: Topic) -> set[tuple[int, int]]:
        return {(partition, offset) for resend in self._of(topic) for partition, offsets in resend.offsets.items() for offset in offsets}

    def count(self, topic: Topic, at_ms: float) -> int:
        """Count the records that had been resent by a given time, and that the topic still holds."""
        count = 0
        for resend in self._of(topic):
            for number, offsets in resend.offsets.items():
                if resend.at_ms <= at_ms and (partition := topic.partitions.get(number)) is not None:
                    count += len(offsets) - bisect_left(offsets, partition.log_start_offset)
        return count

    def to_store(self) -> tuple[StoredResend, ...]:
        """Return the resends, the latest first."""
        return tuple(
            StoredResend(topic_id=resend.topic_id, partition=partition, offsets=tuple(offsets))
            for resend in reversed(self._resends)
            for partition, offsets in resend.offsets.items()
        )

    def restore(self, stored: Sequence[StoredResend]) -> None:
        """Add the resends of earlier runs. They count at every time to which the window can rewind."""
        by_topic: dict[str, dict[int, set[int]]] = {}
        for each in reversed(stored):
            by_topic.setdefault(each.topic_id, {}).setdefault(each.partition, set()).update(each.offsets)
        for topic_id, partitions in by_topic.items():
            self._resends.append(_Resend(0.0, topic_id, {number: sorted(offsets) for number, offsets in partitions.items()}))

    def _of(self, topic: Topic) -> Iterator[_Resend]:
        return (resend for resend in self._resends if resend.topic_id == topic.topic_id)
