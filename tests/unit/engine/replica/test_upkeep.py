"""Tests for rolling, cleaning and reading a replica on request."""

import pytest

from kafkalab.engine.record.batch import Record, build_batch, iter_records
from kafkalab.engine.replica.upkeep import ReplicaUpkeep, UpkeepRefused
from tests.unit.engine.replica.world import World

TP = ("orders", 0)


@pytest.fixture
def upkeep(world: World) -> ReplicaUpkeep:
    """The only replica of a compacted topic, with two values of one key."""
    world.create("orders", (1,), configs={"cleanup.policy": "compact"})
    world.settle()
    for value in (b"old", b"new"):
        world.produce(1, "orders", batch=build_batch([Record(0, world.clock.wall_ms(), b"key", value)]))
    broker = world.brokers[1]
    broker.logs.start(high_watermark=lambda tp: broker.partition(tp).high_watermark)
    return broker.manager.upkeep(TP)


def test_only_a_running_broker_maintains_its_own_replicas(world: World, upkeep: ReplicaUpkeep) -> None:
    assert upkeep.ends() == (2, 2)
    assert world.brokers[2].manager.upkeep(TP) is None
    world.stop(1)
    assert world.brokers[1].manager.upkeep(TP) is None


def test_an_empty_segment_is_not_rolled(world: World, upkeep: ReplicaUpkeep) -> None:
    upkeep.roll()
    with pytest.raises(UpkeepRefused):
        upkeep.roll()
    assert world.brokers[1].partition(TP).log.segment_count == 2


def test_records_are_compacted_only_after_a_roll(world: World, upkeep: ReplicaUpkeep) -> None:
    with pytest.raises(UpkeepRefused):
        upkeep.clean()
    upkeep.roll()
    assert upkeep.clean()
    world.until(lambda: upkeep.cleaning().is_complete)
    assert [record.value for record in iter_records(upkeep.read(0, 1_000).data)] == [b"new"]


def test_a_compaction_that_stops_early_gives_a_reason(world: World, upkeep: ReplicaUpkeep, snapshot) -> None:
    upkeep.roll()
    upkeep.clean()
    world.brokers[1].partition(TP).truncate_to(0)
    world.settle()
    with pytest.raises(UpkeepRefused) as refusal:
        upkeep.cleaning()
    assert str(refusal.value) == snapshot
