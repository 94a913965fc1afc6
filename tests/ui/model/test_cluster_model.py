"""Tests for the cluster model: states, leaders, health and consistent counts."""

import sys
from itertools import pairwise

import pytest

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry import levels as lv
from kafkalab.ui.features.faults.active import active_faults
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.changes import Part
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import HealthLevel, NodeState, ReplicaRole
from kafkalab.ui.model.diagnoses.progress import logs_under_way, logs_words
from tests.support.window import telemetry_samples as samples


def displayed_count(affected: set[TopicPartition]) -> int:
    return sum(not partition.topic.startswith("__") for partition in affected) or len(affected)


def assert_numbers_agree(model: ClusterModel) -> None:
    """Assert that every incrementally maintained count matches a full recount."""
    partitions = [partition for topic in model.topics.values() for partition in topic.partitions.values()]
    assert model.partition_count == len(partitions)
    assert model.under_replicated == {p.topic_partition for p in partitions if p.is_under_replicated}
    assert model.leaderless == {p.topic_partition for p in partitions if p.is_leaderless}
    assert model.waiting == {p.topic_partition for p in partitions if p.waits}
    counted = [partition for topic in model.user_topics for partition in topic.partitions.values()]
    for node in model.nodes.values():
        assert node.has_replicas == any(node.node_id in p.replica_ids for p in partitions)
        roles = [p.replicas[node.node_id].role for p in counted if node.node_id in p.replica_ids]
        assert node.hosts == len(roles)
        assert node.leads == roles.count(ReplicaRole.LEADER), node
        assert node.in_sync == sum(node.node_id in p.isr for p in counted)
    assert sum(node.leads for node in model.nodes.values()) == sum(not p.is_leaderless for p in counted)
    for partition in partitions:
        bands = model.failover.bands[partition.topic_partition]
        assert bands[-1].leader == partition.serving_leader
        assert all(band.end_ms == other.start_ms for band, other in pairwise(bands))
    assert model.health.under_replicated == displayed_count(model.under_replicated)
    assert model.health.leaderless == displayed_count(model.leaderless)
    assert model.health.waiting == displayed_count(model.waiting)


def test_a_running_cluster_is_healthy_and_its_numbers_agree() -> None:
    model = ClusterModel()
    cluster = samples.running(model)
    assert_numbers_agree(model)
    assert model.health.level is HealthLevel.HEALTHY
    assert model.notice is None
    assert [node.node_id for node in model.brokers] == [1, 2, 3]
    assert [node.node_id for node in model.controllers] == [101, 102, 103]
    assert all(node.state is NodeState.IN_SERVICE for node in model.nodes.values())
    assert model.quorum.leader_id == cluster.controller
    assert [topic.name for topic in model.sorted_topics] == ["orders", "payments", "clicks", "__consumer_offsets"]
    assert [topic.colour for topic in model.sorted_topics] == [0, 1, 2, -1]
    assert model.client_count == 4


def test_rates_of_nodes_clients_and_partitions_agree() -> None:
    model = ClusterModel()
    samples.running(model)
    assert abs(model.produce_rate - samples.RECORD_BYTES * 4_000) / model.produce_rate < 0.1
    assert model.produce_rate == sum(node.produced.rate for node in model.nodes.values())
    assert abs(sum(client.produce_rate for client in model.clients.values()) - model.produce_rate) < 1
    assert abs(sum(client.fetch_rate for client in model.clients.values()) - model.fetch_rate) < 1
    records = sum(p.records.rate for topic in model.topics.values() for p in topic.partitions.values())
    assert abs(records * samples.RECORD_BYTES - model.produce_rate) < 1


def test_a_new_epoch_of_the_same_leader_is_no_election() -> None:
    model = ClusterModel()
    cluster = samples.running(model)
    partition = model.partition("orders", 0)
    assert partition is not None
    leader, epoch = partition.leader, partition.leader_epoch
    isr = tuple(node_id for node_id in partition.isr if node_id == leader)
    moved = ev.PartitionChanged(
        at_ms=cluster.now_ms,
        node_id=102,
        topic="orders",
        partition=0,
        old_leader=leader,
        new_leader=leader,
        old_leader_epoch=epoch,
        new_leader_epoch=epoch + 1,
        old_isr=partition.isr,
        new_isr=isr,
        cause="the partition's replicas were reassigned",
    )
    written = ev.FirstWriteAcknowledged(
        at_ms=cluster.now_ms + 120,
        node_id=leader,
        topic="orders",
        partition=0,
        leader_epoch=epoch + 1,
        offset=7,
        client_id="shop",
    )
    model.apply([moved, written], {}, 0, cluster.now_ms + 120)
    assert model.timeline[-1].detail == "orders-0 @ 7", "there was no election: the write did not come after an election"


def test_a_groups_card_counts_its_members_as_soon_as_the_explorer_does() -> None:
    model = ClusterModel()
    cluster = samples.running(model)
    client = next(client for client in model.clients.values() if client.kind == "group")
    key = lv.GroupKey(client.group_id)
    cluster.feed(model)
    group = model.groups[client.group_id]
    level = lv.GroupLevel(
        state=group.state,
        generation=group.generation,
        protocol_type=group.protocol_type,
        protocol=group.protocol,
        leader_id=group.leader_id,
        coordinator_id=group.coordinator_id,
        members=group.members[:1],
    )
    change = model.apply([], {key: level}, 0, cluster.now_ms + 10)
    assert client.title == f"{client.group_id} (1 member)"
    assert Part.CLIENTS in change, "the card is drawn anew, not only its second line"


@pytest.mark.integration
def test_a_kill_removes_leaders_immediately_and_fencing_elects_new_ones() -> None:
    model = ClusterModel()
    cluster = samples.running(model)
    led = model.nodes[2].leads
    cluster.kill(2)
    change = cluster.feed(model)
    assert_numbers_agree(model)
    assert change.touches(Part.NODES) and change.touches(Part.PARTITIONS) and change.touches(Part.HEALTH)
    assert model.nodes[2].state is NodeState.KILLED
    assert displayed_count(model.leaderless) == led
    assert model.health.level is HealthLevel.OFFLINE
    assert model.health.text == "Offline · 4 partitions have no leader"
    assert model.notice is not None and model.notice.text.startswith("Broker 2 is down.")

    cluster.run(model, samples.SESSION_TIMEOUT_MS + 500)
    assert_numbers_agree(model)
    assert not model.leaderless
    assert model.nodes[2].leads == 0
    assert model.nodes[2].fenced_at_ms > 0
    assert model.health.level is HealthLevel.DEGRADED
    assert model.health.text == "Degraded · 12 under-replicated"
    gap_ms, where = model.failover.longest_gap(0, model.now_ms, [TopicPartition("orders", 1)])
    assert where == TopicPartition("orders", 1)
    assert 9_000 < gap_ms < 9_100
    assert "New leaders were elected after 9.0" in model.notice.text
    # The first write happens 14 ms after the first election, which the notice rounds away.
    outage = model._outages.by_broker[2]
    assert outage.led_after_ms < outage.last_written_after_ms <= outage.led_after_ms + 14
    assert [action.action for action in model.notice.actions] == ["restart", "show", "why"]


@pytest.mark.integration
def test_a_broker_that_recovers_its_logs_is_starting() -> None:
    model = ClusterModel()
    samples.failover_story(model)
    assert model.nodes[2].state is NodeState.KILLED
    recovered = ev.LogRecovered(at_ms=model.now_ms, node_id=2, topic="orders", partition=0, log_end_offset=7, cut_bytes=0)
    model.apply([recovered], {}, 0, model.now_ms)
    assert model.nodes[2].state is NodeState.STARTING
    assert_numbers_agree(model)
    model.apply([ev.NodeCrashed(at_ms=model.now_ms, node_id=2, cause="its port is taken")], {}, 0, model.now_ms)
    assert model.nodes[2].state is NodeState.CRASHED


@pytest.mark.integration
def test_a_starting_broker_reports_its_progress_with_logs() -> None:
    model = ClusterModel()
    samples.failover_story(model)
    assert model.nodes[2].state is NodeState.KILLED
    at_work = {lv.LogsKey(2): lv.LogsLevel(work="recovering", done=1_204, total=3_000)}
    assert Part.NODES in model.apply([], at_work, 0, model.now_ms)
    assert model.nodes[2].state is NodeState.STARTING
    assert model.nodes[2].logs is not None and logs_words(model.nodes[2].logs) == "1,204 of 3,000 logs recovered"
    model.apply([], {lv.LogsKey(3): lv.LogsLevel(work="opening", done=1, total=10)}, 0, model.now_ms)
    assert logs_under_way(model.brokers) == lv.LogsLevel(work="opening", done=1, total=10), (
        "the slowest: a sum would fall when one is through"
    )
    assert_numbers_agree(model)
    model.apply([], {lv.LogsKey(2): None, lv.LogsKey(3): None}, 0, model.now_ms)
    assert model.nodes[2].state is NodeState.STARTING, "its logs are open; the controller has not let it in yet"
    assert logs_under_way(model.brokers) is None


def test_a_stopping_broker_reports_its_progress_with_logs() -> None:
    model = ClusterModel()
    samples.running(model)
    model.apply([], {lv.LogsKey(2): lv.LogsLevel(work="closing", done=12, total=300)}, 0, model.now_ms)
    assert model.nodes[2].logs is not None and logs_words(model.nodes[2].logs) == "12 of 300 logs closed"
    assert logs_under_way(model.brokers) is None, "nothing starts"


@pytest.mark.integration
def test_a_restarted_broker_is_behind_then_in_sync_and_all_is_well() -> None:
    model = ClusterModel()
    cluster = samples.failover_story(model)
    cluster.restart(2)
    cluster.run(model, 100)
    assert_numbers_agree(model)
    assert model.nodes[2].state is NodeState.IN_SERVICE
    assert model.partition("orders", 0).replicas[2].role is ReplicaRole.BEHIND  # type: ignore[union-attr]
    cluster.run(model, 20_000)
    assert_numbers_agree(model)
    assert model.health.level is HealthLevel.HEALTHY
    assert model.notice is None
    assert not any(link.broken for client in model.clients.values() for link in client.links.values())


@pytest.mark.integration
def test_a_broker_restarted_before_its_fencing_is_not_online_until_it_registered() -> None:
    model = ClusterModel()
    cluster = samples.running(model)
    cluster.kill(2)
    cluster.run(model, 1_000)
    started = ev.NodeStarted(at_ms=cluster.now_ms, node_id=2, role="broker", address="127.0.0.1:9093", pid=7)
    model.apply([started], {}, 0, cluster.now_ms)
    assert model.nodes[2].state is NodeState.STARTING
    assert model.partition("orders", 1).is_leaderless  # type: ignore[union-attr]
    assert_numbers_agree(model)
    cluster.restart(2)
    cluster.run(model, 3_000)
    assert model.nodes[2].state is NodeState.IN_SERVICE
    assert_numbers_agree(model)


def test_a_pause_within_the_session_gives_the_leaders_back_to_the_same_broker() -> None:
    model = ClusterModel()
    cluster = samples.running(model)
    cluster.pause(2)
    cluster.run(model, 2_000)
    assert_numbers_agree(model)
    assert model.nodes[2].state is NodeState.PAUSED
    assert model.health.level is HealthLevel.OFFLINE
    assert model.notice is not None and model.notice.actions[0].action == "resume"
    cluster.resume(2)
    cluster.run(model, 500)
    assert_numbers_agree(model)
    assert not model.leaderless
    bands = model.failover.bands[TopicPartition("orders", 1)]
    assert [band.leader for band in bands] == [2, -1, 2]
    assert 1_950 <= bands[1].length_ms(0) <= 2_050


def test_a_controlled_stop_leaves_no_gap() -> None:
    model = ClusterModel()
    cluster = samples.running(model)
    cluster.stop(3)
    cluster.run(model, 1_000)
    assert_numbers_agree(model)
    assert model.nodes[3].state is NodeState.STOPPED
    assert model.failover.longest_gap(0, model.now_ms)[0] == 0
    assert model.notice is not None and model.notice.text == "Broker 3 is stopped. Every partition has a leader, so writes can continue."


def test_a_leader_that_has_not_noticed_its_lost_majority_is_no_quorum() -> None:
    model = ClusterModel()
    cluster = samples.running(model)
    cluster.kill_controller(101)
    cluster.feed(model)
    model.apply([ev.NodePaused(at_ms=model.now_ms, node_id=103, cause="you")], {}, 0, model.now_ms + 1)
    assert model.quorum.leader_id == 102 and model.notice is not None and model.health.text == "No quorum"
    assert model.notice.text.endswith("offline. A quorum needs 2 of the 3 voters. Leader election and topic creation are unavailable.")


def test_a_controller_that_has_resigned_is_not_shown_as_active() -> None:
    model = ClusterModel()
    samples.running(model)
    epoch = model.quorum.epoch
    resigned = lv.QuorumLevel(state="resigned", epoch=epoch, leader_id=102, high_watermark=1, log_end_offset=1)
    model.apply([], {lv.QuorumKey(102): resigned}, 0, model.now_ms + 1)
    assert (model.quorum.leader_id, model.quorum.epoch) == (-1, epoch)


def test_the_active_controllers_death_shows_and_its_successor_ends_the_gap() -> None:
    model = ClusterModel()
    cluster = samples.running(model)
    cluster.kill_controller(102)
    cluster.run(model, 700)
    assert model.quorum.leader_id == -1
    assert model.health.level is HealthLevel.NO_QUORUM
    cluster.elect(103)
    change = cluster.feed(model)
    assert Part.QUORUM in change
    assert model.quorum.leader_id == 103 and model.quorum.epoch == 4
    assert [band.leader for band in model.failover.quorum] == [102, -1, 103]
    assert model.failover.quorum[1].length_ms(0) == 700
    assert model.health.text == "Degraded · controller 102 down"
    assert model.notice is not None and model.notice.text == "Controller 102 is down. 2 of 3 controllers still form a quorum."
    assert "no leader for 700 ms" in next(row.detail for row in reversed(model.timeline) if row.glyph == "◆" and row.link.node_id > 100)
    cluster.run(model, 500)
    assert model.quorum.leader_id == 103


def test_without_a_quorum_the_notice_says_what_still_works() -> None:
    model = ClusterModel()
    cluster = samples.running(model)
    cluster.kill_controller(102)
    cluster.run(model, 100)
    assert model.notice is not None and "Reads and writes continue" in model.notice.text
    cluster.kill(1)
    cluster.run(model, 100)
    assert model.notice is not None and "none can be elected; acks=all writes to other partitions are blocked" in model.notice.text
    cluster.kill(2)
    cluster.kill(3)
    cluster.run(model, 100)
    assert model.notice is not None and model.notice.text.endswith("Reads and writes are unavailable.")
    assert model.notice.actions[0].link == model.nodes[102].link, "without a quorum no broker comes back"


def test_a_deleted_topic_leaves_nothing_behind() -> None:
    model = ClusterModel()
    cluster = samples.running(model)
    assert any(tp.topic == "orders" for tp in model.groups["billing"].partitions)
    cluster.delete_topic("orders")
    change = cluster.feed(model)
    assert "orders" in change.topics
    assert "orders" not in model.topics
    assert not any(tp.topic == "orders" for tp in model.groups["billing"].partitions)
    assert not any(tp.topic == "orders" for tp in model.failover.bands)
    assert not model.exists(Link.topic("orders")) and not model.exists(Link.of_partition("orders", 0))
    assert_numbers_agree(model)


def test_a_late_report_of_a_deleted_topic_does_not_bring_it_back() -> None:
    model = ClusterModel()
    cluster = samples.running(model)
    key = lv.ReplicaKey(1, "orders", 0)
    late = lv.ReplicaLevel(
        is_leader=True, leader_epoch=0, log_start_offset=0, log_end_offset=7, high_watermark=7, size_bytes=700, segments=1
    )
    cluster.delete_topic("orders")
    cluster.feed(model)
    model.apply([], {key: late}, 0, cluster.now_ms)
    assert "orders" not in model.topics
    assert_numbers_agree(model)
    model.apply([], {lv.ReplicaKey(broker, "orders", 0): None for broker in (1, 2, 3)}, 0, cluster.now_ms)
    cluster.create_topic(samples.TopicSpec("orders", 1))
    _, levels, _ = cluster.drain()
    model.apply([], {key: level for key, level in levels.items() if key.kind != "replica"}, 0, cluster.now_ms)
    assert model.topics["orders"].partitions[0].replicas[1].log_end_offset == -1


def test_replicas_that_are_reported_before_their_partitions() -> None:
    cluster = samples.SampleCluster()
    _, levels, _ = cluster.drain()
    replicas = {key: level for key, level in levels.items() if isinstance(key, lv.ReplicaKey)}
    assert replicas
    model, other = ClusterModel(), ClusterModel()
    model.apply([], levels, 0, cluster.now_ms)
    other.apply([], replicas, 0, cluster.now_ms)
    assert not other.topics
    other.apply([], {key: level for key, level in levels.items() if key not in replicas}, 0, cluster.now_ms)
    for key in replicas:
        assert other.topics[key.topic].partitions[key.partition].replicas == model.topics[key.topic].partitions[key.partition].replicas
    assert_numbers_agree(other)


def test_gauges_alone_give_a_late_reader_the_whole_state() -> None:
    early, late = ClusterModel(), ClusterModel()
    cluster = samples.SampleCluster()
    events, levels, _ = cluster.drain()
    early.apply(events, levels, 0, cluster.now_ms)
    late.apply([], levels, 0, cluster.now_ms)
    assert_numbers_agree(late)
    assert late.health.level is HealthLevel.HEALTHY
    assert {node_id: (node.is_broker, node.is_controller, node.state) for node_id, node in late.nodes.items()} == {
        node_id: (node.is_broker, node.is_controller, node.state) for node_id, node in early.nodes.items()
    }


def test_the_order_of_gauges_does_not_matter() -> None:
    cluster = samples.SampleCluster()
    _, levels, _ = cluster.drain()
    model, other = ClusterModel(), ClusterModel()
    model.apply([], levels, 0, cluster.now_ms)
    other.apply([], dict(reversed(levels.items())), 0, cluster.now_ms)
    assert [topic.colour for topic in model.sorted_topics] == [topic.colour for topic in other.sorted_topics]
    assert model.health == other.health
    assert_numbers_agree(other)


def test_an_expected_node_is_shown_before_it_starts() -> None:
    model = ClusterModel()
    model.expect_node(1, is_broker=True, is_controller=False, address="127.0.0.1:9092")
    model.expect_node(101, is_broker=False, is_controller=True)
    assert [node.name for node in model.nodes.values()] == ["broker 1", "controller 101"]
    assert model.health.level is HealthLevel.STARTING
    assert all(node.state is NodeState.STARTING for node in model.nodes.values())


def test_dropped_events_are_counted() -> None:
    model = ClusterModel()
    assert Part.DROPPED in model.apply([], {}, 7, 1.0)
    assert model.dropped == 7
    assert Part.DROPPED not in model.apply([], {}, 7, 2.0)


def test_topics_of_the_cluster_host_take_no_colour() -> None:
    model = ClusterModel()
    topics = (samples.TopicSpec("__kafkalab_ready", 1), samples.TopicSpec("orders", 1))
    samples.SampleCluster(topics=topics).feed(model)
    assert model.topics["__kafkalab_ready"].colour == -1
    assert model.topics["orders"].colour == 0


def test_an_empty_update_changes_nothing() -> None:
    model = ClusterModel()
    cluster = samples.running(model)
    assert not model.apply([], {}, 0, cluster.now_ms + 1)


@pytest.mark.integration
def test_update_cost_scales_with_changes_not_with_cluster_size() -> None:
    model = ClusterModel()
    cluster = samples.big(model)
    assert model.partition_count == 1_000
    key = lv.ReplicaKey(1, "topic-0", 0)
    level = lv.ReplicaLevel(
        is_leader=True, leader_epoch=4, log_start_offset=0, log_end_offset=9, high_watermark=9, size_bytes=900, segments=1
    )
    steps = []

    def count_step(frame, event, argument):
        steps.append(event)
        return count_step

    previous = sys.gettrace()
    sys.settrace(count_step)
    try:
        for _ in range(100):
            model.apply([], {key: level}, 0, cluster.now_ms)
    finally:
        sys.settrace(previous)
    # A loop over the partitions would run at least one line for each.
    assert 0 < steps.count("line") / 100 < model.partition_count
    assert_numbers_agree(model)


def test_a_follower_is_never_shown_ahead_of_its_leader() -> None:
    model = ClusterModel()
    samples.running(model)
    partition = model.topics["orders"].partitions[0]
    leader = partition.leader_replica
    assert leader is not None
    follower = next(node_id for node_id in partition.isr if node_id != leader.node_id)
    level = lv.ReplicaLevel(
        log_start_offset=0,
        log_end_offset=leader.log_end_offset + 7,
        high_watermark=leader.high_watermark,
        size_bytes=leader.size_bytes,
        segments=1,
        is_leader=False,
        leader_epoch=partition.leader_epoch,
    )
    model.apply([], {lv.ReplicaKey(follower, "orders", 0): level}, 0, model.now_ms + 1)
    assert leader.log_end_offset == partition.replicas[follower].log_end_offset == level.log_end_offset
    assert partition.replicas[follower].lag == 0


def test_after_a_failed_start_no_node_is_starting() -> None:
    model = ClusterModel()
    model.expect_node(1, is_broker=True, is_controller=False)
    model.expect_node(101, is_broker=False, is_controller=True)
    change = model.nothing_started()
    assert {node.state for node in model.nodes.values()} == {NodeState.STOPPED}
    assert not active_faults(model)
    assert model.health.text == "Not started" and model.notice is None and Part.HEALTH in change
    model.apply([ev.NodeStarted(at_ms=2.0, node_id=1, role="broker", address="127.0.0.1:9092", pid=1)], {}, 0, 2.0)
    assert model.nodes[1].state is NodeState.STARTING


def test_the_notice_mentions_writes_that_wait_for_the_isr() -> None:
    model = ClusterModel()
    cluster = samples.running(model)
    cluster.kill(2)
    cluster.run(model, 500)
    assert model.notice is not None and "On some other partitions, acks=all writes are blocked until the ISR shrinks" in model.notice.text
    cluster.pause(3)
    cluster.run(model, 500)
    assert model.notice is not None and model.notice.text.startswith("Brokers 2 and 3 are offline.")


def test_names_of_links() -> None:
    model = ClusterModel()
    samples.running(model)
    client = next(client for client in model.clients.values() if client.kind == "producer")
    assert model.name_of(Link.node(2)) == "broker 2"
    assert model.name_of(client.link) == client.title
    assert model.name_of(Link.topic("orders")) == "topic orders"
    assert sum(model.connections_of(node_id) for node_id in model.nodes) == len(model.connections)


def test_each_partition_has_its_eligible_leaders_and_moves() -> None:
    model = ClusterModel()
    level = lv.PartitionLevel(
        leader=1, leader_epoch=2, partition_epoch=3, replicas=(3, 1, 2), isr=(1,), elr=(2,), adding=(3,), removing=(1, 2)
    )
    model.apply([], {lv.PartitionKey("orders", 0): level}, 0, 1.0)
    partition = model.partition("orders", 0)
    assert partition is not None and (partition.elr, partition.adding, partition.removing) == ((2,), (3,), (1, 2))
