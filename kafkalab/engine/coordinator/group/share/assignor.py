"""The ``simple`` assignor for share groups. Every partition is assigned to at least one member, and every member receives at least one
partition, so members may share partitions.
"""

import uuid
from collections import Counter
from collections.abc import Mapping, Sequence
from typing import Final

from kafkalab.engine.coordinator.group.consumer.assignors import Subscriber
from kafkalab.engine.coordinator.group.consumer.partitions import Target

ASSIGNOR: Final = "simple"

Place = tuple[uuid.UUID, int]
"""Topic id and partition."""


def places_of(topics: Target) -> list[Place]:
    return [(topic_id, partition) for topic_id, partitions in topics.items() for partition in sorted(partitions)]


def by_topic(places: Sequence[Place]) -> Target:
    """The inverse of :func:`places_of`."""
    topics: dict[uuid.UUID, list[int]] = {}
    for topic_id, partition in places:
        topics.setdefault(topic_id, []).append(partition)
    return {topic_id: frozenset(partitions) for topic_id, partitions in topics.items()}


def assign_simple(members: Mapping[str, Subscriber], assignable: Target) -> dict[str, Target]:
    """Spread the members evenly across the partitions that they subscribe to. Topics with the same subscribers are balanced together.
    Existing assignments are kept where possible.
    """
    pools: dict[tuple[str, ...], dict[uuid.UUID, frozenset[int]]] = {}
    for topic_id, partitions in assignable.items():
        if subscribers := tuple(member_id for member_id, member in members.items() if topic_id in member.topic_ids):
            pools.setdefault(subscribers, {})[topic_id] = partitions
    targets: dict[str, list[Place]] = {member_id: [] for member_id in members}
    for subscribers, pool in pools.items():
        places = places_of(pool)
        sharing = -(-len(subscribers) // len(places))
        least, extra = divmod(sharing * len(places), len(subscribers))
        had = {
            member_id: [
                (topic_id, partition) for topic_id, partition in places_of(members[member_id].target) if partition in pool.get(topic_id, ())
            ]
            for member_id in subscribers
        }
        holders: Counter[Place] = Counter()
        lacking: list[str] = []
        for rank, member_id in enumerate(sorted(subscribers, key=lambda member_id: -len(had[member_id]))):
            quota = least + (rank < extra)
            kept = [place for place in had[member_id] if holders[place] < sharing][:quota]
            holders.update(kept)
            targets[member_id] += kept
            lacking += [member_id] * (quota - len(kept))
        free = [place for turn in range(sharing) for place in places if holders[place] <= turn]
        for member_id, place in zip(lacking, free, strict=True):
            targets[member_id].append(place)
    return {member_id: by_topic(sorted(places)) for member_id, places in targets.items()}
