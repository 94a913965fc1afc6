"""Partition sets keyed by topic id, for target and current assignments."""

import uuid
from collections.abc import Iterable, Mapping
from types import MappingProxyType
from typing import Final

from kafkalab.engine.protocol.offsets_topic import EpochedPartitions, TopicPartitions

Target = Mapping[uuid.UUID, frozenset[int]]
"""A member's partitions in the target assignment, keyed by topic id."""
Owned = Mapping[uuid.UUID, Mapping[int, int]]
"""A member's partitions, keyed by topic id. Each partition maps to the member epoch in which it was assigned."""

NO_TARGET: Final[Target] = MappingProxyType({})
NOTHING_OWNED: Final[Owned] = MappingProxyType({})


def target_from_record(partitions: Iterable[TopicPartitions]) -> Target:
    """Decode the partitions of a target assignment."""
    return {topic.topic_id: frozenset(topic.partitions) for topic in partitions}


def target_to_record(target: Target) -> tuple[TopicPartitions, ...]:
    """The inverse of :func:`target_from_record`."""
    return tuple(TopicPartitions(topic_id=topic_id, partitions=tuple(sorted(partitions))) for topic_id, partitions in target.items())


def owned_from_record(partitions: Iterable[EpochedPartitions], member_epoch: int) -> Owned:
    """Decode a member's owned partitions. Kafka 4.2 and earlier do not store per-partition assignment epochs, so the member epoch is used
    as a fallback.
    """
    owned: dict[uuid.UUID, Mapping[int, int]] = {}
    for topic in partitions:
        epochs = topic.assignment_epochs
        if epochs is None or len(epochs) != len(topic.partitions):
            # Clamp to 0, because a static member that has left the group has epoch -2.
            epochs = (max(member_epoch, 0),) * len(topic.partitions)
        owned[topic.topic_id] = dict(zip(topic.partitions, epochs, strict=True))
    return owned


def owned_to_record(owned: Owned) -> tuple[EpochedPartitions, ...]:
    """The inverse of :func:`owned_from_record`."""
    return tuple(
        EpochedPartitions(
            topic_id=topic_id,
            partitions=tuple(sorted(epochs)),
            assignment_epochs=tuple(epochs[partition] for partition in sorted(epochs)),
        )
        for topic_id, epochs in owned.items()
    )
