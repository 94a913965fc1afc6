"""Tests that the divergent log tail predicted by the model matches what real followers truncate."""

from collections.abc import Callable
from random import Random

import pytest

from kafkalab.engine.telemetry.levels import LEVEL_INTERVAL_MS, ReplicaKey, ReplicaLevel
from kafkalab.engine.telemetry.outlines import EpochStart, OutlineKey, OutlineLevel
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Partition, Replica
from kafkalab.ui.model.log_view.divergence import diverges_at
from tests.support.window import telemetry_samples as samples
from tests.unit.engine.replica.conftest import make_world
from tests.unit.engine.replica.world import World

__all__ = ["make_world"]


def reported(world: World) -> Partition:
    state = world.image.partition("t", 0)
    assert state is not None
    partition = Partition("t", 0, leader=state.leader, leader_epoch=state.leader_epoch)
    for node_id in (1, 2):
        levels = world.brokers[node_id].sink.levels
        level, outline = levels[ReplicaKey(node_id, "t", 0)], levels.get(OutlineKey(node_id, "t", 0), OutlineLevel())
        assert isinstance(level, ReplicaLevel) and isinstance(outline, OutlineLevel)
        partition.replicas[node_id] = Replica(
            node_id,
            leader_epoch=level.leader_epoch,
            believes_it_leads=level.is_leader,
            log_end_offset=level.log_end_offset,
            outline=outline,
        )
    return partition


@pytest.mark.expects_warnings  # committed records are truncated after an unclean election
@pytest.mark.parametrize("seed", [*range(6), *(pytest.param(seed, marks=pytest.mark.thorough) for seed in range(6, 100))])
def test_the_predicted_tail_is_the_one_that_is_truncated(make_world: Callable[..., World], seed: int) -> None:
    world, rng = make_world(brokers=2), Random(seed)
    world.create("t", (1, 2))
    world.settle()
    world.produce(1, "t", b"first", b"second")
    world.settle()
    world.sever(1, 2)
    for step in range(rng.randint(1, 6)):
        leader = 3 - world.leader_of("t")
        world.elect("t", 0, leader, (leader,))
        world.settle()
        for number in range(rng.randint(0, 3)):
            world.produce(leader, "t", b"%d-%d" % (step, number), acks=1)
    world.settle(2 * LEVEL_INTERVAL_MS)
    follower, before = 3 - leader, reported(world)
    own, leaders = world.values(follower, "t"), world.values(leader, "t")
    common = sum(1 for own_entry, other in zip(own, leaders, strict=False) if own_entry == other)
    assert diverges_at(before, before.replicas[follower]) == (common if common < len(own) else -1)
    assert diverges_at(before, before.replicas[leader]) == -1
    world.mend()
    for _ in range(40):
        world.settle(LEVEL_INTERVAL_MS)
        now = reported(world)
        assert diverges_at(now, now.replicas[follower]) in (-1, common)
    cut = now.replicas[follower].outline.truncation
    assert world.values(follower, "t") == leaders and diverges_at(now, now.replicas[follower]) == -1
    assert (cut and cut[:2]) == ((common, len(own)) if common < len(own) else None)


def test_no_truncation_is_predicted_until_the_new_leader_reports() -> None:
    outline = OutlineLevel(epochs=(EpochStart(0, 0),))
    old, new = Replica(1, leader_epoch=0, log_end_offset=13, outline=outline), Replica(2, leader_epoch=0, log_end_offset=8, outline=outline)
    partition = Partition("t", 0, leader=2, leader_epoch=1, replicas={1: old, 2: new})
    assert diverges_at(partition, old) == -1
    new.leader_epoch, new.believes_it_leads = 1, True
    assert diverges_at(partition, old) == 8
    partition.leader = -1
    assert diverges_at(partition, old) == -1


@pytest.mark.integration
def test_an_outline_waits_for_its_partition_and_stays_when_its_node_is_gone() -> None:
    outline, key = OutlineLevel(epochs=(EpochStart(4, 0),)), OutlineKey(1, "orders", 0)
    model = ClusterModel()
    model.apply([], {key: outline}, 0, 0)
    samples.running(model)
    model.apply([], {key: None}, 0, model.now_ms)
    assert model.topics["orders"].partitions[0].replicas[1].outline == outline
