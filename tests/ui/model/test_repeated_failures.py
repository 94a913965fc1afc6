"""Tests what the model says after one broker failure has followed another."""

from dataclasses import replace

import pytest
from syrupy.assertion import SnapshotAssertion

from kafkalab.engine.telemetry import levels as lv
from kafkalab.ui.model.cluster import ClusterModel
from tests.support.window import telemetry_samples as samples

pytestmark = pytest.mark.integration


@pytest.fixture
def recovered() -> ClusterModel:
    """A cluster in which two brokers were killed in turn. Only the first is still down."""
    model = ClusterModel()
    cluster = samples.running(model, topics=[samples.TopicSpec("orders", 3)])
    for node_id in (1, 2):
        cluster.kill(node_id)
        cluster.run(model, 12_000, 250)
    cluster.restart(2)
    cluster.run(model, 30_000, 250)
    return model


def test_the_notice_does_not_time_a_later_outage_by_the_first(recovered: ClusterModel, snapshot: SnapshotAssertion) -> None:
    assert recovered.notice.text == snapshot


def test_the_episode_does_not_time_a_later_outage_by_the_first(recovered: ClusterModel) -> None:
    assert recovered.episodes.outage.resumed_words == ""


@pytest.mark.parametrize(("client_id", "count"), [("demo-reader", 1), ("rdkafka", 2)])
def test_a_demo_clients_old_membership_is_no_client(client_id: str, count: int) -> None:
    sample = ClusterModel()
    samples.running(sample)
    connection = next(each.level for each in sample.connections.values() if each.level.reads and each.peer_id < 0)
    members = tuple(
        lv.GroupMemberLevel(member_id=name, instance_id=None, client_id=client_id, client_host="", assignment=()) for name in ("old", "new")
    )
    group = lv.GroupLevel(
        coordinator_id=1,
        state="PreparingRebalance",
        generation=1,
        protocol_type="consumer",
        protocol="range",
        leader_id="old",
        members=members,
    )
    levels = {
        lv.GroupKey("audit"): group,
        lv.ConnectionKey(1, 9_999): replace(connection, client_id=client_id, group_id="audit", member_id="new"),
    }
    before = sample.client_count
    sample.apply([], levels, 0, sample.now_ms)
    assert sample.client_count - before == count
