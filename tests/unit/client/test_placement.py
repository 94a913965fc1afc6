"""Tests for replica balancing plans."""

from collections import Counter

import pytest
from hypothesis import given
from hypothesis import strategies as st

from kafkalab.client.errors import ClientError
from kafkalab.client.placement import balance
from kafkalab.engine.common.ids import TopicPartition

LAYOUTS = st.lists(st.lists(st.integers(1, 6), min_size=1, max_size=3, unique=True), max_size=20)


def named(layout: list[list[int]]) -> dict[TopicPartition, tuple[int, ...]]:
    return {TopicPartition("orders", number): tuple(replicas) for number, replicas in enumerate(layout)}


@given(LAYOUTS, st.sets(st.integers(1, 6), min_size=3), st.none() | st.integers(1, 3))
def test_a_placement_plan_is_balanced_and_stable(layout: list[list[int]], brokers: set[int], factor: int | None) -> None:
    current = named(layout)
    after = current | balance(current, dict.fromkeys(brokers), factor)
    assert all(len(set(replicas) & brokers) == len(replicas) == (factor or len(current[tp])) for tp, replicas in after.items())
    loads = [sum(broker in replicas for replicas in after.values()) for broker in brokers]
    assert max(loads) - min(loads) <= 1
    assert balance(after, dict.fromkeys(brokers), factor) == {}


@given(LAYOUTS)
def test_replicas_end_in_different_racks(layout: list[list[int]]) -> None:
    racks = dict(enumerate("aaabbc", 1))
    after = named(layout) | balance(named(layout), racks)
    assert all(len({racks[broker] for broker in replicas}) == len(replicas) for replicas in after.values())


def test_only_a_new_broker_copies_logs() -> None:
    current = named([[1, 2], [2, 3], [3, 1]] * 4)
    plan = balance(current, dict.fromkeys([1, 2, 3, 4]))
    assert [broker for tp, replicas in plan.items() for broker in replicas if broker not in current[tp]] == [4] * 6
    assert set(Counter(replicas[0] for replicas in (current | plan).values()).values()) == {3}


def test_too_few_brokers() -> None:
    with pytest.raises(ClientError, match="Cannot place 3 replicas on 2 brokers"):
        balance(named([[1, 2, 3]]), {1: None, 2: None})
