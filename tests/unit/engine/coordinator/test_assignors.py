"""Tests for the consumer group assignors."""

import uuid
from collections.abc import Mapping
from random import Random

import pytest

from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.coordinator.group.consumer.assignors import (
    Assignor,
    Subscriber,
    assign_range,
    assign_uniform,
    configured_assignors,
)
from kafkalab.engine.coordinator.group.consumer.partitions import Target

TOPICS = [uuid.UUID(int=i + 1) for i in range(6)]


def subscribers(subscriptions: Mapping[str, set[int]], targets: Mapping[str, Target] | None = None) -> dict[str, Subscriber]:
    """Build members from their subscribed topic numbers."""
    return {name: Subscriber(frozenset(TOPICS[i] for i in topics), (targets or {}).get(name, {})) for name, topics in subscriptions.items()}


def counts(*partitions: int) -> dict[uuid.UUID, int]:
    return dict(zip(TOPICS, partitions, strict=False))


def loads(targets: Mapping[str, Target]) -> dict[str, int]:
    return {name: sum(map(len, target.values())) for name, target in targets.items()}


def moved(before: Mapping[str, Target], after: Mapping[str, Target]) -> int:
    """Count the partitions that changed owner."""
    return sum(len(partitions - after.get(name, {}).get(topic, set())) for name, t in before.items() for topic, partitions in t.items())


@pytest.mark.exhaustive
@pytest.mark.parametrize("assign", [assign_uniform, assign_range])
@pytest.mark.parametrize("seed", range(30))
def test_every_partition_goes_to_one_subscriber(assign: Assignor, seed: int) -> None:
    rng = Random(seed)
    partition_counts = counts(*(rng.randrange(12) for _ in TOPICS))
    targets: dict[str, Target] = {}
    for _ in range(5):
        chosen = {f"m{i}": set(rng.sample(range(len(TOPICS)), rng.randrange(len(TOPICS) + 1))) for i in range(rng.randrange(7))}
        members = subscribers(chosen, targets)
        targets = assign(members, {t: n for t, n in partition_counts.items() if any(t in m.topic_ids for m in members.values())})
        assert targets.keys() == members.keys()
        owners = [(topic, p) for target in targets.values() for topic, partitions in target.items() for p in partitions]
        assert len(owners) == len(set(owners))
        subscribed = {topic for member in members.values() for topic in member.topic_ids}
        assert set(owners) == {(topic, p) for topic in subscribed for p in range(partition_counts[topic])}
        assert all(topic in members[name].topic_ids for name, target in targets.items() for topic in target)


@pytest.mark.parametrize("seed", range(20))
def test_uniform_is_even_and_moves_no_more_than_it_must(seed: int) -> None:
    rng = Random(seed)
    partition_counts = counts(*(rng.randrange(1, 20) for _ in range(3)))
    total = sum(partition_counts.values())
    size = rng.randrange(1, 9)
    targets = assign_uniform(subscribers({f"m{i}": {0, 1, 2} for i in range(size)}), partition_counts)
    for _ in range(6):
        size = max(1, size + rng.choice((-1, 1)))
        after = assign_uniform(subscribers({f"m{i}": {0, 1, 2} for i in range(size)}, targets), partition_counts)
        found = loads(after)
        assert max(found.values()) - min(found.values()) <= 1
        before = loads(targets)
        gained = sum(max(found[name] - before.get(name, 0), 0) for name in found)
        assert moved(targets, after) == gained, f"{total} partitions"
        assert assign_uniform(subscribers({f"m{i}": {0, 1, 2} for i in range(size)}, after), partition_counts) == after
        targets = after


def test_uniform_with_different_subscriptions() -> None:
    members = subscribers({"a": {0}, "b": {0, 1}, "c": {1}})
    # Among each topic's subscribers, the assigned partition counts differ by at most one.
    assert sorted(loads(assign_uniform(members, counts(10, 20))).values()) == [9, 10, 11]
    members = subscribers({"a": {0, 1, 2}, "b": {1}, "c": {2}})
    assert loads(assign_uniform(members, counts(2, 4, 4))) == {"a": 4, "b": 3, "c": 3}


def test_range_gives_consecutive_partitions_and_prefers_static_members() -> None:
    everything = frozenset(TOPICS[:2])
    members = {"z": Subscriber(everything, {}, "static"), "a": Subscriber(everything, {}), "b": Subscriber(everything, {})}
    targets = assign_range(members, counts(5, 2))
    assert targets["z"] == {TOPICS[0]: {0, 1}, TOPICS[1]: {0}}
    assert targets["a"] == {TOPICS[0]: {2, 3}, TOPICS[1]: {1}}
    assert targets["b"] == {TOPICS[0]: {4}}


@pytest.mark.parametrize(
    ("setting", "expected"),
    [
        ("range", ("range",)),
        ("org.apache.kafka.coordinator.group.assignor.RangeAssignor,uniform", ("range", "uniform")),
        ("com.example.Own", ("uniform", "range")),
    ],
)
def test_assignors_can_be_named_by_class(setting: str, expected: tuple[str, ...]) -> None:
    assert configured_assignors(BrokerConfig({"group.consumer.assignors": setting})) == expected
