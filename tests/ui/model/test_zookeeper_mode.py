"""Tests for the model of a cluster in ZooKeeper mode."""

import pytest

from kafkalab.analysis.telemetry.membership import NodeRemoved
from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry import levels as lv
from kafkalab.engine.telemetry import zookeeper as zk
from kafkalab.ui.features.failover.controller_steps import controller_steps
from kafkalab.ui.features.why.answers import answer
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.rewind.checkpoints import Checkpoint
from tests.support.window.telemetry_samples import TopicSpec
from tests.support.window.zookeeper_samples import SERVERS, SampleZooKeeperCluster


@pytest.fixture
def model() -> ClusterModel:
    return ClusterModel()


@pytest.fixture
def cluster(model: ClusterModel) -> SampleZooKeeperCluster:
    sample = SampleZooKeeperCluster(topics=[TopicSpec("orders", 3)], members=0)
    sample.run(model, 300)
    return sample


def session_of(model: ClusterModel, broker_id: int) -> tuple[str, Tone]:
    return model.session_sign_of(model.nodes[broker_id], model.now_ms)[:2]


def why(model: ClusterModel, link: Link) -> list[str]:
    return [step.headline for step in answer(model, link).steps]


def test_a_healthy_cluster_has_an_ensemble_and_no_quorum(model: ClusterModel, cluster: SampleZooKeeperCluster) -> None:
    assert (model.health.text, model.notice, model.controller_id, model.ensemble.leader_id) == ("Healthy", None, 1, 203)
    assert model.has_ensemble and not model.has_quorum and model.node_name(201) == "ZooKeeper 201"
    assert [office.name for office in model.failover.offices()] == ["ZooKeeper", "controller"]
    assert session_of(model, 2) == ("session 2.6 s", Tone.MUTED)


def test_a_dead_controller_holds_its_znode_until_the_session_expires(model: ClusterModel, cluster: SampleZooKeeperCluster) -> None:
    cluster.kill(1)
    cluster.run(model, 2_000)
    assert (model.health.text, model.controller_id, model.ensemble.holder_id) == ("No controller", -1, 1)
    assert model.notice.text.startswith(
        "Broker 1 is down. Broker 1 owns the /controller znode until its session expires. 1 partition has no leader"
    )
    assert session_of(model, 1) == ("expires in 1.0 s", Tone.WARN)
    assert controller_steps(model, model.now_ms)[1][0][2:5] == ("+2,000 ms", "waiting", Tone.WARN)
    assert why(model, Link.controller()) == ["broker 1 killed"]
    cluster.run(model, 1_500)
    assert model.controller_id == 2 and session_of(model, 1) == ("no session", Tone.ERROR)
    headline, steps = controller_steps(model, model.now_ms)
    assert headline.endswith("3.047 s") and [(step.title, step.took, step.detail) for step in steps] == [
        ("Session expired", "+3,000 ms", "for broker 1"),
        ("/controller deleted", "+0 ms", "brokers notified"),
        ("New election", "+4 ms", "broker 2 won the election against 3"),
        ("Metadata loaded", "+31 ms", "16 znodes"),
        ("Brokers updated", "+12 ms", "3 partitions"),
    ]
    to_the_winner = [
        "broker 1 killed",
        "the ZooKeeper session for broker 1 expired",
        "the /controller znode no longer exists",
        "broker 2 is the controller, epoch 2",
    ]
    assert why(model, Link.controller())[:4] == to_the_winner
    assert why(model, Link.of_partition("orders", 0))[:5] == [*to_the_winner, "broker 1 fenced"]
    assert [row.headline for row in model.timeline].count("the /controller znode no longer exists") == 1


def test_a_deleted_controller_znode_needs_no_session_to_end(model: ClusterModel, cluster: SampleZooKeeperCluster) -> None:
    cluster.delete("/controller")
    cluster.elect(3)
    cluster.run(model, 100)
    assert (model.health.text, model.controller_id) == ("Healthy", 3)
    assert [step.detail for step in controller_steps(model, model.now_ms)[1]][:3] == [
        "not needed",
        "brokers notified",
        "broker 3 won the election against 1 and 2",
    ]
    assert why(model, Link.controller())[0].endswith("the controller's ZooKeeper session was still active.")


def test_no_step_is_awaited_once_kraft_has_taken_over(model: ClusterModel, cluster: SampleZooKeeperCluster) -> None:
    cluster.kill(1)
    cluster.run(model, 100)
    assert controller_steps(model, model.now_ms)[1][0].detail == "waiting"
    model.failover.lead_row(model.failover.controller, None, 0, model.now_ms)
    assert [step.detail for step in controller_steps(model, model.now_ms)[1]] == ["not needed"] * 5


def test_a_race_can_have_a_winner_and_no_loser(model: ClusterModel, cluster: SampleZooKeeperCluster) -> None:
    for broker_id in (3, 1):
        cluster.kill(broker_id)
        cluster.run(model, 3_500)
    assert controller_steps(model, model.now_ms)[1][2].detail == "broker 2 won"


def test_a_broker_that_is_isolated_from_zookeeper_alone(model: ClusterModel, cluster: SampleZooKeeperCluster) -> None:
    cluster.fall_silent(2)
    cluster.run(model, 500)
    assert model.notice.text == "Broker 2 is isolated from ZooKeeper 201, 202, 203. Broker 2 will be fenced when its session expires."
    cluster.run(model, 3_000)
    assert model.health.text == "Degraded · broker 2 has no session"
    assert why(model, Link.node(2))[:2] == [
        "broker 2 is isolated from ZooKeeper 201, 202, 203",
        "the ZooKeeper session for broker 2 expired",
    ]


def test_a_stale_controller_is_not_marked_as_active(model: ClusterModel, cluster: SampleZooKeeperCluster) -> None:
    cluster.fall_silent(1)
    cluster.run(model, 3_500)
    assert model.ensemble.beliefs[1].controller_id == 1 and model.controller_id == 2


def test_the_ensemble_bears_the_loss_of_one_server_and_not_of_two(model: ClusterModel, cluster: SampleZooKeeperCluster) -> None:
    cluster.kill_server(201)
    cluster.run(model, 100)
    assert model.health.text == "Degraded · ZooKeeper 201 down"
    assert model.notice.text == "ZooKeeper 201 is down. ZooKeeper still has a quorum (2 of 3 servers)."
    cluster.kill_server(202)
    cluster.run(model, 100)
    assert (model.health.text, model.health.link) == ("No ZooKeeper quorum", Link.ensemble())
    assert model.notice.text.startswith(
        "ZooKeeper 201 and 202 are down. ZooKeeper needs 2 of its 3 servers to form a quorum. Reads and writes continue"
    )
    assert model.notice.actions[0].label == "Restart ZooKeeper 201" and session_of(model, 3) == ("session timer paused", Tone.WARN)
    assert why(model, Link.ensemble()) == ["ZooKeeper 201 killed", "ZooKeeper 202 killed"]


def test_a_new_leader_drops_znodes_whose_deletion_was_never_reported(model: ClusterModel, cluster: SampleZooKeeperCluster) -> None:
    outdated = cluster.znodes.pop("/config")
    cluster.kill_server(203)
    cluster.elect_server(202)
    cluster.run(model, 100)
    model.apply([], {zk.ZnodeKey("/late"): outdated}, 0, cluster.now_ms)
    assert {key.path for key in model.ensemble.znodes} == cluster.znodes.keys()
    assert why(model, Link.ensemble()) == ["ZooKeeper 203 killed", "ZooKeeper 202 is the ensemble leader, epoch 2"]


def test_a_checkpoint_has_the_tree_of_its_moment(model: ClusterModel, cluster: SampleZooKeeperCluster) -> None:
    checkpoint, before = Checkpoint(model, model.now_ms), dict(model.ensemble.znodes)
    cluster.kill(1)
    cluster.run(model, 3_500)
    restored = checkpoint.restore()
    assert restored.ensemble.znodes == before != model.ensemble.znodes and restored.controller_id == 1


@pytest.mark.parametrize("is_rolled_back", [False, True])
def test_a_migration_shows_ensemble_and_quorum_then_only_the_quorum(
    model: ClusterModel, cluster: SampleZooKeeperCluster, is_rolled_back: bool
) -> None:
    at_ms = cluster.now_ms
    quorum = lv.QuorumLevel(state="leader", epoch=4, leader_id=101, high_watermark=1, log_end_offset=1)
    started = ev.NodeStarted(at_ms=at_ms, node_id=101, role="controller", address="localhost:1", pid=1)
    model.apply([started], {lv.QuorumKey(101): quorum}, 0, at_ms)
    assert model.has_ensemble and model.has_quorum and model.controller_id == 1
    seat = cluster.znodes["/controller"]
    model.apply([], {zk.ZnodeKey("/controller"): seat._replace(owner=0)}, 0, at_ms + 1)
    assert (model.controller_id, model.health.text) == (101, "Healthy")
    gone = [101] if is_rolled_back else SERVERS
    events = [
        event
        for node_id in gone
        for event in (ev.NodeStopped(at_ms=at_ms, node_id=node_id, cause=""), NodeRemoved(at_ms=at_ms, node_id=node_id))
    ]
    model.apply(events, {zk.ZnodeKey("/controller"): seat} if is_rolled_back else {}, 0, at_ms + 2)
    assert (model.health.text, model.controller_id, model.has_ensemble) == ("Healthy", 1 if is_rolled_back else 101, is_rolled_back)
    assert [office.name for office in model.failover.offices(at_ms + 3)] == (["ZooKeeper", "controller"] if is_rolled_back else ["quorum"])
