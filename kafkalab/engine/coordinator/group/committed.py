"""Stores the committed offsets for all groups in a shard."""

from collections.abc import Container, Iterator, Mapping
from types import MappingProxyType
from typing import Final

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.offsets_topic import OffsetCommitValue

NO_OFFSETS: Final[Mapping[TopicPartition, OffsetCommitValue]] = MappingProxyType({})


class CommittedOffsets:
    """The latest committed offset for each group and partition."""

    def __init__(self) -> None:
        self._by_group: dict[str, dict[TopicPartition, OffsetCommitValue]] = {}

    def __len__(self) -> int:
        return sum(len(offsets) for offsets in self._by_group.values())

    def places(self) -> Iterator[tuple[str, TopicPartition]]:
        """Yield every (group, partition) pair that has a committed offset."""
        return ((group_id, tp) for group_id, offsets in self._by_group.items() for tp in offsets)

    def of_topics(self, topics: Container[str]) -> list[tuple[str, TopicPartition, OffsetCommitValue]]:
        """Return all committed offsets for these topics as (group, partition, offset) tuples."""
        return [
            (group_id, tp, value) for group_id, offsets in self._by_group.items() for tp, value in offsets.items() if tp.topic in topics
        ]

    def of_group(self, group_id: str) -> Mapping[TopicPartition, OffsetCommitValue]:
        """Return a group's committed offsets, keyed by partition."""
        return self._by_group.get(group_id, NO_OFFSETS)

    def get(self, group_id: str, tp: TopicPartition) -> OffsetCommitValue | None:
        """Return a group's committed offset for a partition, or None if there is no such offset."""
        return self.of_group(group_id).get(tp)

    def put(self, group_id: str, tp: TopicPartition, value: OffsetCommitValue) -> None:
        """Set an offset."""
        offsets = self._by_group.get(group_id)
        if offsets is None:
            offsets = self._by_group[group_id] = {}
        offsets[tp] = value

    def remove(self, group_id: str, tp: TopicPartition) -> None:
        """Remove an offset if it exists."""
        offsets = self._by_group.get(group_id)
        if offsets is not None:
            offsets.pop(tp, None)
            if not offsets:
                del self._by_group[group_id]
