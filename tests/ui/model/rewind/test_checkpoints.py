"""Tests that a checkpoint is a complete copy with no shared mutable state, regardless of when it is packed."""

import gc
import weakref
from array import array
from collections import deque
from collections.abc import Callable
from enum import Enum
from functools import partial
from types import FunctionType, MethodType
from typing import Any

import pytest

from kafkalab.engine.telemetry.events import Event
from kafkalab.engine.telemetry.levels import TopicKey
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Partition
from kafkalab.ui.model.core.failover import Band
from kafkalab.ui.model.core.trails import Trail
from kafkalab.ui.model.rewind import checkpoints, history
from kafkalab.ui.model.rewind.checkpoints import Checkpoint
from kafkalab.ui.model.rewind.columns import ColumnReader, ColumnWriter
from tests.support.window import telemetry_samples as samples


def rows(trail: Trail) -> list[tuple[float, ...]]:
    return list(zip(*trail.columns, strict=True))[: trail.length]


def outline(thing: Any, seen: dict[int, tuple[int, object]]) -> object:
    """Convert an object graph to plain data. Mutable objects are numbered, and a repeated reference is replaced by the object's number."""
    if isinstance(thing, int | float | str | bytes | Enum | type | FunctionType | Event | None):
        return type(thing), thing
    if isinstance(thing, tuple):
        return type(thing), [outline(item, seen) for item in thing]
    if isinstance(thing, MethodType | partial):
        return outline(thing.__reduce__()[1:], seen)
    if not getattr(getattr(thing, "__dataclass_params__", None), "frozen", False):
        if id(thing) in seen:
            return seen[id(thing)][0]
        seen[id(thing)] = len(seen), thing
    if isinstance(thing, Trail):
        return rows(thing)
    if isinstance(thing, set | frozenset):
        return type(thing), set(thing)
    if isinstance(thing, list | deque | array | dict):
        return type(thing), [outline(item, seen) for item in (thing.items() if isinstance(thing, dict) else thing)]
    return type(thing), [outline(getattr(thing, name), seen) for name in getattr(thing, "__slots__", None) or vars(thing)]


@pytest.mark.integration
def test_a_checkpoint_serialized_later_keeps_the_state_at_its_creation() -> None:
    model = ClusterModel()
    cluster = samples.running(model)
    cluster.begin_transaction("payments", ("orders", 0))
    cluster.run(model, 500)
    cluster.kill(2)
    cluster.run(model, 500)
    (held,) = model.held_back_by(model.transactions["payments"])
    before, checkpoint = outline(model, {}), Checkpoint(model, model.now_ms)
    assert not checkpoint.pack(0)
    cluster.run(model, 4_000)
    live = outline(model, {})
    assert live != before
    for _ in range(2):
        past = checkpoint.restore()
        assert outline(past, {}) == before
        assert past.held_back_by(past.transactions["payments"])[0] is past.partition(held.topic, held.partition) is not held
        past.apply([], {}, 0, past.now_ms + 1_000)
    assert outline(model, {}) == live and checkpoint.pack(0) and checkpoint.size_bytes


def test_a_checkpoint_does_not_keep_a_restored_model_alive() -> None:
    samples.running(model := ClusterModel())
    checkpoint = Checkpoint(model, model.now_ms)
    past = checkpoint.restore()
    parts = [weakref.ref(part) for part in (past.failover, past.group_tracker, past.events, past.leaderless)]
    del past
    gc.collect()
    assert [part() for part in parts] == [None] * 4


def test_columns_copy_values_of_mixed_and_unknown_kinds_too() -> None:
    values = [{"a": [Band(1, 2, 3.0)], "b": None}, {"c": deque([1])}, {}]
    writer = ColumnWriter(Partition)
    plan = writer.copy(values)
    columns = list(map(list, writer.columns))
    first, second = (ColumnReader(columns).read(plan) for _ in range(2))
    assert first == second == values and first[0]["a"][0] is not second[0]["a"][0]


def test_trail_copies_are_independent() -> None:
    trail, writer = Trail("dq", kept=2), ColumnWriter(Partition)
    trail.add(1.0, 10)
    plan = writer.copy([trail])
    columns = list(map(list, writer.columns))
    (past,), (untouched,) = (ColumnReader(columns).read(plan) for _ in range(2))
    past.add(2.0, 99)
    for at in (2, 3, 4):
        trail.add(at, 10 * at)
    assert rows(past) == [(1, 10), (2, 99)] and rows(trail) == [(1, 10), (2, 20), (3, 30), (4, 40)]
    trail.add(5.0, 50)
    assert rows(trail) == [(3, 30), (4, 40), (5, 50)] and rows(untouched) == [(1, 10)] and untouched.rows_up_to(1, 1_000) == 1


@pytest.fixture
def capturing(monkeypatch: pytest.MonkeyPatch) -> history.ModelHistory:
    """A history that has begun to capture its first checkpoint, in steps of two partitions."""
    monkeypatch.setattr(history, "CAPTURED_AT_ONCE_MAX", 1)
    monkeypatch.setattr(history, "CAPTURE_S", 0)
    monkeypatch.setattr(checkpoints, "PARTITIONS_PER_STEP", 2)
    recorded = history.ModelHistory(ClusterModel())
    cluster = samples.SampleCluster()
    recorded.apply(*cluster.drain(), cluster.now_ms)
    return recorded


def test_a_large_model_is_captured_in_steps(capturing: history.ModelHistory) -> None:
    steps = 0
    while capturing.continue_checkpoint():
        steps += 1
    assert steps >= capturing.live.partition_count / 2
    assert outline(capturing.checkpoints[0].restore(), {}) == outline(capturing.live, {})


@pytest.mark.parametrize(
    "change",
    [
        lambda recorded: recorded.apply([], {TopicKey("orders"): None}, 0, recorded.end_ms + 1),
        lambda recorded: recorded.edit(lambda model: model.topics.pop("orders")),
    ],
    ids=["apply", "edit"],
)
def test_a_change_waits_for_the_capture(capturing: history.ModelHistory, change: Callable[[history.ModelHistory], object]) -> None:
    before = outline(capturing.live, {})
    change(capturing)
    assert outline(capturing.checkpoints[0].restore(), {}) == before
