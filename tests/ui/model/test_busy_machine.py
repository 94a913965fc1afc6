"""Tests for what the UI shows when nodes fall behind. The delay is caused either by CPU starvation or by a broker that has not yet learned
that it was elected.
"""

import pytest

from kafkalab.analysis.telemetry.starvation import StarvationBegan, StarvationEnded
from kafkalab.engine.telemetry import levels as lv
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.states import HealthLevel, ReplicaRole
from kafkalab.ui.model.diagnoses.outlook import write_outlook
from tests.support.window import telemetry_samples as samples

BUSY = "This machine is overloaded: the nodes are waiting for CPU time."


def run_without_reports_of(broker_id: int, cluster: samples.SampleCluster, model: ClusterModel, span_ms: int) -> set[HealthLevel]:
    """Advance the clock without updates to a broker's replicas, and return the health levels shown."""
    shown = set()
    for _ in range(span_ms // 50):
        cluster.advance(50)
        events, levels, dropped = cluster.drain()
        kept = {key: level for key, level in levels.items() if not (isinstance(key, lv.ReplicaKey) and key.node_id == broker_id)}
        model.apply(events, kept, dropped, cluster.now_ms)
        shown.add(model.health.level)
    return shown


def starve(cluster: samples.SampleCluster, model: ClusterModel) -> None:
    model.apply([StarvationBegan(at_ms=cluster.now_ms, node_id=-1, wait_ms=800.0)], {}, 0, cluster.now_ms)


def test_a_broker_that_does_not_know_a_new_topic_is_not_drawn_as_its_leader() -> None:
    model = ClusterModel()
    cluster = samples.running(model, topics=(samples.TopicSpec("orders", 3),), members=0)
    leads = model.nodes[2].leads
    cluster.create_topic(samples.TopicSpec("invoices", 3))
    run_without_reports_of(2, cluster, model, 1_000)
    partition = model.partition("invoices", 1)
    assert (partition.leader, partition.serving_leader, model.nodes[2].leads) == (2, -1, leads)
    assert ReplicaRole.LEADER not in {replica.role for replica in partition.replicas.values()}
    assert model.health.text == "Degraded · 1 partition waiting for its leader"
    assert (
        model.notice.text == "Broker 2 was elected leader but has not started serving requests yet. Writes to its partitions are blocked."
    )
    outlook = write_outlook(partition, 2)
    assert not any(answer.succeeds for answer in outlook.answers)
    assert (
        outlook.note
        == "Broker 2 was elected leader but has not started serving requests yet. Clients keep retrying until the broker is ready."
    )

    cluster.run(model, 100)
    assert (partition.serving_leader, model.nodes[2].leads, model.health.text, model.notice) == (2, leads + 1, "Healthy", None)


@pytest.mark.integration
def test_a_report_that_follows_the_election_at_once_causes_no_alarm() -> None:
    model = ClusterModel()
    cluster = samples.running(model, members=0)
    cluster.create_topic(samples.TopicSpec("invoices", 3))
    assert run_without_reports_of(2, cluster, model, 400) == {HealthLevel.HEALTHY}
    cluster.run(model, 2_000)
    assert model.health.level is HealthLevel.HEALTHY


def test_a_new_leader_that_still_follows_is_not_drawn_as_leader_and_a_deleted_topic_waits_for_none() -> None:
    model = ClusterModel()
    cluster = samples.running(model, topics=(samples.TopicSpec("orders", 1),), members=0)
    cluster.stop(1)
    run_without_reports_of(2, cluster, model, 3_000)
    assert (model.partition("orders", 0).leader, model.partition("orders", 0).serving_leader) == (2, -1)
    assert model.notice.text.startswith("Broker 1 is stopped. Broker 2 was elected leader but has not started serving requests yet")
    cluster.create_topic(samples.TopicSpec("invoices", 3))
    run_without_reports_of(2, cluster, model, 100)
    cluster.delete_topic("invoices")
    cluster.run(model, 2_000)
    assert not model.leaderless


def test_a_starved_cluster_blames_the_machine_and_no_node() -> None:
    model = ClusterModel()
    cluster = samples.running(model, topics=(samples.TopicSpec("orders", 3),), members=0)
    starve(cluster, model)
    assert (model.health.text, model.notice.text) == ("Healthy", f"{BUSY} Requests are slow, and healthy nodes may time out.")
    cluster.create_topic(samples.TopicSpec("invoices", 3))
    run_without_reports_of(2, cluster, model, 1_000)
    assert model.health.text == "Degraded · this machine is overloaded"
    assert model.notice.text == f"{BUSY} 1 partition has no leader, so writes to it are blocked."

    cluster.run(model, 100)
    model.apply([StarvationEnded(at_ms=cluster.now_ms, node_id=-1, wait_ms=900.0)], {}, 0, cluster.now_ms)
    assert (model.health.text, model.notice) == ("Healthy", None)


def test_a_killed_broker_is_named_on_a_busy_machine_too() -> None:
    model = ClusterModel()
    cluster = samples.running(model, members=0)
    starve(cluster, model)
    cluster.kill(2)
    cluster.run(model, 500)
    assert model.notice.text.startswith("Broker 2 is down.")


def test_a_suspended_process_is_not_blamed_on_the_machine(snapshot) -> None:
    model = ClusterModel()
    cluster = samples.running(model)
    model.apply([StarvationBegan(at_ms=cluster.now_ms, node_id=-1, wait_ms=31_000.0)], {}, 0, cluster.now_ms)
    assert model.notice is None
    model.apply([StarvationEnded(at_ms=cluster.now_ms, node_id=-1, wait_ms=31_000.0)], {}, 0, cluster.now_ms)
    assert [(row.headline, row.detail) for row in list(model.timeline)[-2:]] == snapshot
