"""Tests the predictions about a failover, and that each of its measurements has one value."""

import pytest

from kafkalab.engine.telemetry import levels as lv
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.attachment import Attachment
from kafkalab.ui.model.core.rates import SAMPLE_INTERVAL_MS
from kafkalab.ui.model.listings.failover_outlook import Fencing, fencings, interruptions, next_leader, session_of
from tests.support.window import telemetry_samples as samples
from tests.support.window.zookeeper_samples import SampleZooKeeperCluster

pytestmark = pytest.mark.integration

TOPICS = (samples.TopicSpec("orders", 3), samples.TopicSpec("__consumer_offsets", 6, internal=True))


@pytest.fixture
def model() -> ClusterModel:
    return ClusterModel()


@pytest.fixture
def cluster(model: ClusterModel) -> samples.SampleCluster:
    return samples.running(model, topics=TOPICS)


def next_leaders(model: ClusterModel) -> list[int]:
    return [next_leader(model, partition) for partition in model.topics["orders"].sorted_partitions]


def silent_ids(model: ClusterModel) -> list[int]:
    return [fencing.broker_id for fencing in fencings(model, model.now_ms)]


def report_partition(model: ClusterModel, number: int, level: lv.PartitionLevel) -> None:
    model.apply([], {lv.PartitionKey("orders", number): level}, 0, model.now_ms)


def test_a_healthy_cluster_has_no_countdown_and_no_next_leader(model: ClusterModel, cluster: samples.SampleCluster) -> None:
    assert silent_ids(model) == []
    assert next_leaders(model) == [-1, -1, -1]


@pytest.mark.parametrize("fault", ["kill", "pause"])
def test_the_predicted_leader_is_elected_when_the_countdown_ends(model: ClusterModel, cluster: samples.SampleCluster, fault: str) -> None:
    getattr(cluster, fault)(2)
    cluster.run(model, 4_000)
    [fencing] = fencings(model, model.now_ms)
    assert fencing.left_ms == pytest.approx(samples.SESSION_TIMEOUT_MS - 4_000, abs=SAMPLE_INTERVAL_MS)
    assert next_leaders(model) == [-1, 3, -1]
    cluster.run(model, fencing.left_ms + 100)
    assert model.topics["orders"].partitions[1].leader == 3
    assert silent_ids(model) == []


def test_the_countdown_starts_at_the_last_heartbeat_on_the_controllers_clock(model: ClusterModel, cluster: samples.SampleCluster) -> None:
    cluster.jump_clock(cluster.controller, 60)
    cluster.feed(model)
    level = lv.BrokerSessionLevel(renewed_at_ms=model.now_ms + 60_000 - 1_500, timeout_ms=4_000)
    model.apply([], {lv.BrokerSessionKey(cluster.controller, 2): level}, 0, model.now_ms)
    assert session_of(model, 2) == (model.now_ms + 2_500, 4_000)


def test_a_broker_without_a_known_fault_is_silent_once_its_heartbeat_is_overdue(
    model: ClusterModel, cluster: samples.SampleCluster
) -> None:
    cluster.brokers[2].silent_since_ms = cluster.now_ms
    cluster.run(model, 3_000)
    assert silent_ids(model) == []
    cluster.run(model, 3_000)
    assert silent_ids(model) == [2]


def test_a_broker_that_is_cut_off_from_the_active_controller_is_silent(model: ClusterModel, cluster: samples.SampleCluster) -> None:
    cluster.isolate(2, 101)
    cluster.feed(model)
    assert silent_ids(model) == []
    cluster.isolate(2, cluster.controller)
    cluster.feed(model)
    assert silent_ids(model) == [2]


def test_an_old_recording_has_a_next_leader_but_no_countdown(model: ClusterModel, cluster: samples.SampleCluster) -> None:
    cluster.kill(2)
    cluster.feed(model)
    model.nodes[cluster.controller].sessions.clear()
    assert fencings(model, model.now_ms) == [Fencing(2, None, None)]
    assert next_leaders(model) == [-1, 3, -1]


def test_no_session_expires_without_a_quorum(model: ClusterModel, cluster: samples.SampleCluster) -> None:
    cluster.kill_controller(101)
    cluster.kill_controller(103)
    cluster.kill(2)
    cluster.feed(model)
    assert silent_ids(model) == []


def test_nothing_is_predicted_for_an_attached_cluster(model: ClusterModel, cluster: samples.SampleCluster) -> None:
    cluster.kill(2)
    cluster.feed(model)
    model.attachment = Attachment("kafka:9092")
    assert next_leaders(model) == [-1, -1, -1]


@pytest.mark.parametrize(("isr", "elr", "expected"), [((1, 3, 2), (), 3), ((2, 1), (), 1), ((2,), (1,), 1), ((2,), (), -1)])
def test_the_next_leader_is_the_first_eligible_replica_of_the_assignment(
    model: ClusterModel, cluster: samples.SampleCluster, isr: tuple[int, ...], elr: tuple[int, ...], expected: int
) -> None:
    cluster.kill(2)
    cluster.feed(model)
    report_partition(model, 1, lv.PartitionLevel(2, 9, 9, (2, 3, 1), isr, elr))
    assert next_leaders(model)[1] == expected


def test_a_replica_that_is_fenced_earlier_is_not_the_next_leader(model: ClusterModel, cluster: samples.SampleCluster) -> None:
    cluster.kill(3)
    cluster.run(model, 1_000)
    cluster.kill(2)
    cluster.run(model, 1_000)
    assert next_leaders(model) == [-1, 1, 1]


def test_in_zookeeper_mode_the_session_counts_down_even_if_the_controller_is_killed(model: ClusterModel) -> None:
    cluster = SampleZooKeeperCluster(topics=TOPICS)
    cluster.run(model, 2_000)
    cluster.kill(1)
    cluster.run(model, 1_000)
    [fencing] = fencings(model, model.now_ms)
    assert fencing.left_ms == pytest.approx(2_000, abs=SAMPLE_INTERVAL_MS)
    assert next_leaders(model) == [2, -1, -1]


def test_only_a_partition_without_a_leader_is_called_leaderless(model: ClusterModel, cluster: samples.SampleCluster) -> None:
    killed_ms = cluster.now_ms
    cluster.kill(2)
    cluster.run(model, 10_000)
    found = interruptions(model, (partition.topic_partition for partition in model.topics["orders"].sorted_partitions), killed_ms)
    assert [tp.partition for tp in found.leaderless] == [1]
    assert [tp.partition for tp in found.stalled] == [0, 2]
    assert found.longest_gap_ms == pytest.approx(samples.SESSION_TIMEOUT_MS, abs=50)


def test_the_chart_and_the_notice_agree_and_leave_out_internal_topics(model: ClusterModel, cluster: samples.SampleCluster) -> None:
    cluster.kill(2)
    cluster.run(model, 10_000)
    _, elections, resumed = model.failover.marks[-1].label.split(", ")
    assert elections == "1 election"
    assert resumed in model.notice.text


def test_a_later_failover_does_not_change_the_recovery_time_of_an_earlier_one(model: ClusterModel) -> None:
    cluster = samples.running(model, topics=[samples.TopicSpec("orders", 4, 4)], brokers=4)
    cluster.kill(2)
    cluster.run(model, 20_000)
    cluster.session_timeout_ms = 3_000  # The notice reports the longer outage.
    cluster.kill(3)
    cluster.run(model, 10_000)
    assert "writes resumed 9.0" in model.notice.text
    assert " s to " not in model.notice.text


def test_the_notice_does_not_promise_that_a_shrinking_isr_helps_below_the_minimum(
    model: ClusterModel, cluster: samples.SampleCluster
) -> None:
    cluster.kill(2)
    cluster.feed(model)
    report_partition(model, 0, lv.PartitionLevel(1, 9, 9, (1, 2, 3), (1,)))
    report_partition(model, 2, lv.PartitionLevel(3, 9, 9, (3, 1, 2), (3, 1)))
    assert "until the ISR grows" in model.notice.text


def test_the_notice_does_not_count_idle_partitions_as_blocked(model: ClusterModel, cluster: samples.SampleCluster) -> None:
    cluster.producing = False
    cluster.run(model, 20_000)
    cluster.kill(2)
    cluster.feed(model)
    assert "other partitions" not in model.notice.text
