"""Tests for cluster health between the last broker's unfencing and the first elections."""

import pytest

from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry import levels as lv
from kafkalab.ui.model.cluster import FIRST_ELECTIONS_MS, ClusterModel
from kafkalab.ui.model.core.states import HealthLevel


def set_leader(model: ClusterModel, leader: int, epoch: int) -> None:
    model.apply([], {lv.PartitionKey("orders", 0): lv.PartitionLevel(leader, epoch, epoch, (1,), (1,))}, 0, model.now_ms)


@pytest.fixture
def model() -> ClusterModel:
    model = ClusterModel()
    model.expect_node(1, is_broker=True, is_controller=False)
    model.expect_node(101, is_broker=False, is_controller=True)
    quorum = lv.QuorumLevel(state="leader", epoch=5, leader_id=101, high_watermark=9, log_end_offset=9, voters=(101,))
    model.apply([], {lv.QuorumKey(101): quorum}, 0, 10.0)
    set_leader(model, -1, 3)
    broker = lv.BrokerLevel(broker_epoch=9, fenced=False, in_controlled_shutdown=False, address="127.0.0.1:9092", rack=None)
    model.apply([ev.BrokerRegistered(at_ms=20.0, node_id=101, broker_id=1, broker_epoch=9)], {lv.BrokerKey(1): broker}, 0, 20.0)
    return model


def test_startup_lasts_until_the_first_leaders_are_elected(model: ClusterModel) -> None:
    assert (model.health.text, model.notice) == ("Starting · electing leaders", None)
    set_leader(model, 1, 4)
    assert model.health.level is HealthLevel.HEALTHY
    set_leader(model, -1, 5)
    assert model.health.level is HealthLevel.OFFLINE


def test_a_partition_that_gets_no_leader_is_reported_as_offline(model: ClusterModel) -> None:
    model.apply([], {}, 0, model.now_ms + FIRST_ELECTIONS_MS)
    assert model.health.level is HealthLevel.OFFLINE


def test_followers_may_catch_up_for_a_limited_time_during_startup(model: ClusterModel) -> None:
    follower = lv.BrokerLevel(broker_epoch=10, fenced=False, in_controlled_shutdown=False, address="127.0.0.1:9093", rack=None)
    model.apply([], {lv.BrokerKey(2): follower, lv.PartitionKey("orders", 0): lv.PartitionLevel(1, 4, 4, (1, 2), (1,))}, 0, model.now_ms)
    assert (model.health.text, model.notice) == ("Starting · replicas catching up", None)
    model.apply([], {}, 0, model.now_ms + FIRST_ELECTIONS_MS)
    assert model.health.level is HealthLevel.DEGRADED
