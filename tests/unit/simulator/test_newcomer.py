"""Tests for the extra broker that joins and leaves the cluster in ``--wide`` simulator runs."""

from random import Random

import pytest

from kafkalab.simulator.faults.newcomer import NEWCOMER_ID, Newcomer
from kafkalab.simulator.world.world import SimWorld


@pytest.mark.integration
def test_replicas_placed_on_a_stopped_newcomer_are_moved_away() -> None:
    world = SimWorld(1)
    world.start()
    world.create_topic("orders", 2)
    leave = Newcomer(world, ["orders"], lambda what: None).come(Random(1))
    assert leave is not None
    world.run_until(lambda: world.is_healthy() and NEWCOMER_ID in world.isr("orders", 0), what="a newcomer with replicas")
    leave()
    world.run_until(lambda: not world.nodes[NEWCOMER_ID].is_alive, what="a stopped newcomer")
    # The quorum has no majority, so the topic creation is still uncommitted when the new broker determines that it hosts no replicas.
    others = [controller_id for controller_id in world.controller_ids if controller_id != world.active_controller()]
    for controller in others:
        world.pause(controller)
    world.admin.create_topic("late", 1, 3, {}, {0: [1, 2, NEWCOMER_ID]})
    world.run_until(lambda: NEWCOMER_ID not in world.nodes, what="a newcomer that has left")
    for controller in others:
        world.resume(controller)
    image = world.image()
    assert image is not None
    world.run_until(lambda: "late" in image.topics_by_name, what="the topic")
    assert NEWCOMER_ID in image.topics_by_name["late"].partitions[0].replicas
    world.run_until(world.is_healthy, what="all in sync without the newcomer")
    assert image.topics_by_name["late"].partitions[0].replicas == (1, 2, 3)
    assert NEWCOMER_ID not in image.brokers
    world.close()
