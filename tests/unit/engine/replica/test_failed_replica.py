"""Tests for a replica whose files fail while its log directory stays online."""

import pytest

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.metadata.registrations import DIRECTORY_LOST
from kafkalab.engine.replica.reopening import FIRST_DELAY_MS
from tests.unit.engine.replica.world import World

TP = TopicPartition("orders", 0)


@pytest.fixture(autouse=True)
def _fail_the_follower(world: World) -> None:
    world.create("orders", (1, 2))
    world.settle()
    world.brokers[2].manager.replica_failed(TP)
    world.settle()


def test_a_failed_replica_is_reported_to_the_controller_as_lost(world: World) -> None:
    (report,) = world.brokers[2].directory_reports
    topic = {"topic_id": world.topic_ids["orders"], "partitions": [{"partition_index": 0}]}
    assert report["directories"] == [{"id_": DIRECTORY_LOST, "topics": [topic]}]


def test_a_failed_replica_is_reopened_and_catches_up(world: World) -> None:
    world.produce(1, "orders", b"a", acks=1)
    assert world.brokers[2].manager.partition(TP) is None
    world.settle(2 * FIRST_DELAY_MS)
    assert world.values(2, "orders") == [b"a"]
