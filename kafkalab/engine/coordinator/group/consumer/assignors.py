"""Server-side partition assignors for consumer groups.

``uniform`` gives every member the same number of partitions, as far as the subscriptions allow. It moves as few partitions as possible.

``range`` gives each member a consecutive range of partitions from every topic. Topics with the same partition count are split identically,
so records with the same key in those topics reach the same member.

As in Kafka 4.3, neither assignor is rack-aware. A rack change still triggers a new assignment.
"""

import uuid
from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from types import MappingProxyType
from typing import Final

from kafkalab.engine.common.config import ASSIGNOR_NAMES, BrokerConfig
from kafkalab.engine.coordinator.group.consumer.partitions import Target

ROUNDS_MAX: Final = 16
"""The maximum number of balancing rounds that the ``uniform`` assignor runs when members have different subscriptions. One round is enough
unless the subscriptions partially overlap, in which case each round roughly halves the imbalance.
"""


@dataclass(frozen=True, slots=True)
class Subscriber:
    """The member information that an assignor takes as input."""

    topic_ids: frozenset[uuid.UUID]
    """The ids of the subscribed topics, excluding topics that do not exist."""
    target: Target
    """The member's partitions in the previous target assignment."""
    instance_id: str | None = None


Assignor = Callable[[Mapping[str, Subscriber], Mapping[uuid.UUID, int]], dict[str, Target]]
"""A function that takes the members (keyed by id) and each topic's partition count, and returns each member's assignment."""


def assign_range(members: Mapping[str, Subscriber], partition_counts: Mapping[uuid.UUID, int]) -> dict[str, Target]:
    """Split each topic's partitions into ranges and assign them in member id order. Static members come first and are sorted by instance
    id, so they keep their ranges when their member id changes.
    """

    def rank(member_id: str) -> tuple[bool, str]:
        instance_id = members[member_id].instance_id
        return (True, member_id) if instance_id is None else (False, instance_id)

    targets: dict[str, dict[uuid.UUID, frozenset[int]]] = {member_id: {} for member_id in members}
    ordered = sorted(members, key=rank)
    for topic_id, count in partition_counts.items():
        subscribers = [member_id for member_id in ordered if topic_id in members[member_id].topic_ids]
        start = 0
        for place, member_id in enumerate(subscribers):
            end = start + count // len(subscribers) + (place < count % len(subscribers))
            if end > start:
                targets[member_id][topic_id] = frozenset(range(start, end))
            start = end
    return dict(targets)


def assign_uniform(members: Mapping[str, Subscriber], partition_counts: Mapping[uuid.UUID, int]) -> dict[str, Target]:
    """Balance the number of partitions across members.

    Topics that have the same subscribers are grouped into a pool, and each pool's partitions are assigned together. If all members have the
    same subscription, there is a single pool and the result is optimally balanced.
    """
    subscribers: dict[uuid.UUID, list[str]] = defaultdict(list)
    for member_id, member in members.items():
        for topic_id in member.topic_ids:
            subscribers[topic_id].append(member_id)
    topics_by_subscribers: dict[tuple[str, ...], list[uuid.UUID]] = defaultdict(list)
    for topic_id in sorted(subscribers):
        topics_by_subscribers[tuple(subscribers[topic_id])].append(topic_id)
    pools = [_Pool(ids, topics, members, partition_counts) for ids, topics in topics_by_subscribers.items()]
    # Start with the sets of partitions that have the fewest subscribers, because there are the fewest ways to assign them.
    pools.sort(key=lambda pool: len(pool.owned))
    loads = dict.fromkeys(members, 0)
    for pool in pools:
        for member_id, partitions in pool.owned.items():
            loads[member_id] += len(partitions)
    for _ in range(ROUNDS_MAX if len(pools) > 1 else 1):
        # Use sum() rather than any(). any() would short-circuit after the first move and leave the remaining ``pools`` unbalanced.
        if not sum([pool.even_out(loads) for pool in pools]):
            break
    targets: dict[str, dict[uuid.UUID, set[int]]] = {member_id: defaultdict(set) for member_id in members}
    for pool in pools:
        pool.add_to(targets)
    return {member_id: {topic_id: frozenset(part) for topic_id, part in topics.items()} for member_id, topics in targets.items()}


class _Pool:
    """A pool of partitions from topics that all have the same subscribers."""

    def __init__(
        self,
        member_ids: Iterable[str],
        topic_ids: Sequence[uuid.UUID],
        members: Mapping[str, Subscriber],
        partition_counts: Mapping[uuid.UUID, int],
    ) -> None:
        # Number the partitions consecutively across all topics, and work with those integers. Otherwise, most of the time would be spent
        # hashing topic ids.
        ranges = []
        self._size = 0
        for topic_id in topic_ids:
            ranges.append((topic_id, self._size, partition_counts[topic_id]))
            self._size += partition_counts[topic_id]
        self._ranges = ranges
        is_owned = bytearray(self._size)
        self.owned: dict[str, list[int]] = {}
        """The partitions assigned to each subscriber, keyed by member id."""
        for member_id in member_ids:
            target = members[member_id].target
            kept = self.owned[member_id] = []
            for topic_id, start, count in ranges:
                for partition in sorted(target.get(topic_id, ())):
                    if partition < count and not is_owned[start + partition]:
                        is_owned[start + partition] = 1
                        kept.append(start + partition)
        self._free = [number for number in range(self._size) if not is_owned[number]]

    def even_out(self, loads: dict[str, int]) -> bool:
        """Reassign these partitions so that the subscribers' partition counts are as even as possible. The counts include partitions from
        every :class:`_Pool`. Return whether any partition moved.
        """
        others = {member_id: loads[member_id] - len(partitions) for member_id, partitions in self.owned.items()}
        level = _level(sorted(others.values()), self._size)
        shares = {member_id: max(level - load, 0) for member_id, load in others.items()}
        remainder = self._size - sum(shares.values())
        # When the partitions do not divide evenly, give the extra partitions to members that already own more than their share. This
        # minimizes partition movement.
        reached = [member_id for member_id, load in others.items() if load <= level]
        reached.sort(key=lambda member_id: len(self.owned[member_id]) <= shares[member_id])
        for member_id in reached[:remainder]:
            shares[member_id] += 1
        free, self._free = self._free, []
        for member_id, partitions in self.owned.items():
            free += partitions[shares[member_id] :]
            del partitions[shares[member_id] :]
        has_moved = bool(free)
        free.reverse()
        for member_id, partitions in self.owned.items():
            while len(partitions) < shares[member_id]:
                partitions.append(free.pop())
            loads[member_id] = others[member_id] + len(partitions)
        assert not free, "the shares add up to all partitions"
        return has_moved

    def add_to(self, targets: Mapping[str, dict[uuid.UUID, set[int]]]) -> None:
        """Add this pool's partitions to the members' target assignments."""
        places = [(topic_id, partition) for topic_id, _, count in self._ranges for partition in range(count)]
        for member_id, partitions in self.owned.items():
            target = targets[member_id]
            for number in partitions:
                topic_id, partition = places[number]
                target[topic_id].add(partition)


def _level(loads: Sequence[int], amount: int) -> int:
    """Simulate assigning ``amount`` more partitions, giving each one to the member that currently has the fewest. Return the lowest
    partition count that any member ends up with.

    :param loads: the members' current partition counts, in ascending order.
    """
    total = amount
    level = 0
    for count, load in enumerate(loads, 1):
        total += load
        level = total // count
        if count == len(loads) or level <= loads[count]:
            break
    return level


ASSIGNORS: Final[Mapping[str, Assignor]] = MappingProxyType({"uniform": assign_uniform, "range": assign_range})
"""The assignors, keyed by name."""


def configured_assignors(config: BrokerConfig) -> tuple[str, ...]:
    """The names of the assignors that members may request. The first is the default."""
    names = (ASSIGNOR_NAMES.get(name) for name in config.get_list("group.consumer.assignors"))
    # Ignore unknown names, because KafkaLab cannot load custom Java assignor classes.
    return tuple(name for name in names if name is not None) or tuple(ASSIGNORS)
