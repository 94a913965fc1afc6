"""Tests for a log directory that fails before the broker has reported the replicas in that directory."""

import pytest

from kafkalab.engine.protocol.metadata_records import DIRECTORY_UNASSIGNED
from kafkalab.simulator.scenarios.client import PartitionClient
from kafkalab.simulator.scenarios.sim_stage import SimStage
from kafkalab.simulator.scenarios.stage import Setup

pytestmark = pytest.mark.expects_warnings  # a disk is full


@pytest.mark.exhaustive
@pytest.mark.parametrize("seed", range(1, 6))
def test_leaders_move_although_the_failed_directory_was_not_reported_yet(seed: int) -> None:
    stage = SimStage(Setup(brokers=2, log_dirs=2), seed=seed)
    stage.start()
    # The directory assignment for the first topic is delayed, so the assignment for the second topic has to wait.
    for controller in stage.controller_ids:
        stage.delay(1, controller, 500.0, one_way=True)
    stage.create_assigned_topic("first", ((1, 2),))
    stage.create_assigned_topic("orders", ((1, 2),) * 4)
    image = stage.world.image()
    assert image is not None
    told = {partition_state.directory_of(1) for partition_state in image.topics_by_name["orders"].partitions.values()}
    assert told == {DIRECTORY_UNASSIGNED}
    stage.fill_disk(1, 2)
    partitions = [PartitionClient(stage, "orders", index) for index in range(4)]
    for partition in partitions:
        partition.send(1, partition.values(1), within_s=3.0)
    for partition in partitions:
        # The invariants check that the leader has all acknowledged records.
        partition.write(2)
    assert {partition.leader for partition in partitions} == {1, 2}
    assert stage.is_alive(1)
    stage.close()
