"""Regression tests for incorrect information in the UI."""

from dataclasses import replace

import pytest
from PySide6.QtCore import Qt

from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry import levels as lv
from kafkalab.ui.features.groups.heading import group_line
from kafkalab.ui.itemmodels.inspection import inspect
from kafkalab.ui.itemmodels.sidebar import CLIENTS, NODES, TOPICS, Place, SidebarModel
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import HealthLevel
from kafkalab.ui.model.diagnoses.outlook import write_outlook
from tests.support.window import telemetry_samples as samples


def notice_of(model: ClusterModel) -> str:
    """The text of the notice."""
    assert model.notice is not None
    return model.notice.text


def fact(model: ClusterModel, link: Link, label: str) -> str:
    """Return the inspector's value for a label, or an empty string if there is no such row."""
    said = inspect(model, link, model.now_ms)
    assert said is not None
    return next((detail.value for detail in [*said.facts, *said.more] if detail.label == label), "")


def follower_only(model: ClusterModel) -> samples.SampleCluster:
    """Create a cluster in which broker 3 leads no partitions. It is only a follower for ``orders``, whose partitions are led by the other
    two brokers.
    """
    cluster = samples.running(model, topics=(samples.TopicSpec("orders", 2),), members=0)
    assert model.nodes[3].leads == 0 and model.nodes[3].hosts == 2
    return cluster


# --- a broker that leads nothing is killed or paused --------------------------------------------------------


def test_writes_wait_for_a_killed_follower_until_it_leaves_the_isr() -> None:
    model = ClusterModel()
    cluster = follower_only(model)
    cluster.kill(3)
    cluster.run(model, 2_000)
    assert notice_of(model) == "Broker 3 is down. acks=all writes are blocked on 2 partitions until broker 3 responds or leaves the ISR."
    assert (model.health.level, model.health.text) == (HealthLevel.DEGRADED, "Degraded · acks=all blocked by broker 3")
    topic = inspect(model, Link.topic("orders"), model.now_ms)
    assert topic is not None and topic.badge == "▲ acks=all blocked"
    cluster.run(model, samples.SESSION_TIMEOUT_MS)
    assert notice_of(model) == "Broker 3 is down. Every partition has a leader, so writes can continue."
    assert model.health.text == "Degraded · 2 under-replicated"


def test_writes_wait_for_a_paused_follower_too() -> None:
    model = ClusterModel()
    cluster = follower_only(model)
    cluster.pause(3)
    cluster.run(model, 500)
    assert notice_of(model) == "Broker 3 is paused. acks=all writes are blocked on 2 partitions until broker 3 responds or leaves the ISR."
    cluster.resume(3)
    cluster.run(model, 500)
    assert model.health.level is HealthLevel.HEALTHY and model.notice is None


def test_without_a_quorum_no_isr_shrinks_and_writes_keep_waiting() -> None:
    model = ClusterModel()
    cluster = follower_only(model)
    cluster.kill_controller(102)
    cluster.run(model, 100)
    assert "Reads and writes continue" in notice_of(model)
    cluster.kill(3)
    cluster.run(model, 100)
    assert "acks=all writes are blocked on 2 partitions" in notice_of(model) and "continue" not in notice_of(model)


@pytest.mark.parametrize("report_ms", [500, 1_010], ids=["watched", "resting"])
def test_writes_wait_for_followers_that_stall_for_no_known_reason(report_ms: int) -> None:
    model = ClusterModel()
    cluster = follower_only(model)
    partition = model.topics["orders"].partitions[0]
    leader = partition.leader_replica
    assert leader is not None
    end = leader.log_end_offset + 7
    ahead = lv.ReplicaLevel(
        is_leader=True, leader_epoch=partition.leader_epoch, log_start_offset=0, log_end_offset=end, high_watermark=end - 7,
        size_bytes=1, segments=1,
    )  # fmt: skip
    key = lv.ReplicaKey(leader.node_id, "orders", 0)
    model.apply([], {key: ahead}, 0, cluster.now_ms + 10)
    assert model.health.level is HealthLevel.HEALTHY, "each write is ahead of its followers for a moment"
    model.apply([], {}, 0, cluster.now_ms + 2_300)
    assert model.health.level is HealthLevel.HEALTHY, "its leader was not heard of since: it may have moved"
    counters = lv.NodeLevel(**cluster.brokers[leader.node_id].counters, connections=6, bad_input=())
    for span_ms in range(2_500, 5_000, report_ms):
        model.apply([], {lv.NodeKey(leader.node_id): counters}, 0, cluster.now_ms + span_ms)
    assert model.health.text == "Degraded · acks=all blocked"
    answer = write_outlook(partition, 2).answers[2]
    assert (answer.succeeds, answer.text) == (False, "blocked, 7 unreplicated")
    model.apply([], {key: ahead._replace(high_watermark=end)}, 0, cluster.now_ms + 5_100)
    model.apply([], {}, 0, cluster.now_ms + 5_500)
    assert model.health.level is HealthLevel.HEALTHY


def test_slow_writes_are_shown_as_slow() -> None:
    model = ClusterModel()
    cluster = follower_only(model)
    partition = model.topics["orders"].partitions[0]
    key = lv.ReplicaKey(partition.leader, "orders", 0)

    def tell(span_ms: int, end: int, committed: int) -> str:
        level = lv.ReplicaLevel(
            is_leader=True, leader_epoch=partition.leader_epoch, log_start_offset=0, log_end_offset=end, high_watermark=committed,
            size_bytes=1, segments=1,
        )  # fmt: skip
        model.apply([], {key: level}, 0, cluster.now_ms + span_ms)
        return write_outlook(partition, 2).answers[2].text

    end = partition.log_end_offset
    assert tell(10, end + 5, end) == "yes: 3 in sync ≥ 2"
    # The link to a follower is lossy, but every write is eventually acknowledged.
    assert tell(1_010, end + 9, end + 4) == "yes: 3 in sync ≥ 2"
    assert tell(1_810, end + 12, end + 5) == "yes, after 1.80 s"
    assert tell(1_860, end + 12, end + 12) == "yes: 3 in sync ≥ 2"
    tell(1_900, end + 13, end + 12)
    tell(2_300, end + 13, end + 12)
    assert tell(2_700, end + 13, end + 13) == "yes, after 0.80 s"
    model.apply([], {}, 0, cluster.now_ms + 9_000)
    assert write_outlook(partition, 2).answers[2].text == "yes: 3 in sync ≥ 2", "that was long ago"
    tell(10_000, end + 14, end + 13)
    assert tell(11_000, end + 14, end + 14) == "yes: 3 in sync ≥ 2", "a resting window cannot tell when in that second it was committed"


# --- the ISR within the session time after a kill -----------------------------------------------------------


@pytest.mark.integration
def test_the_committed_isr_and_unresponsive_members_are_shown_separately() -> None:
    model = ClusterModel()
    cluster = samples.running(model)
    partition = next(partition_state for partition_state in model.hosted_partitions(1) if partition_state.leader != 1)
    cluster.kill(1)
    cluster.run(model, 4_800)
    assert not model.under_replicated and model.health.under_replicated == 0
    assert sorted(partition.isr) == [1, 2, 3] and partition.silent == (1,)
    assert fact(model, partition.link, "ISR") == ", ".join(map(str, partition.isr))
    assert fact(model, partition.link, "no response from") == "1 for 4.8 s"
    assert fact(model, partition.link, "left the ISR") == ""
    cluster.run(model, samples.SESSION_TIMEOUT_MS - 4_800 + 2_000)
    assert sorted(partition.isr) == [2, 3] and partition.silent == ()
    assert len(model.under_replicated) == len(model.hosted_partitions(1))
    assert fact(model, partition.link, "no response from") == ""
    assert fact(model, partition.link, "left the ISR").startswith("1 · ")


# --- a paused leader, long after it came into service -------------------------------------------------------


@pytest.mark.integration
def test_a_leader_that_was_paused_just_now_is_in_the_isr_and_silent_since_then() -> None:
    model = ClusterModel()
    cluster = samples.running(model)
    cluster.now_ms += 6 * 60_000
    partition = next(partition_state for partition_state in model.hosted_partitions(2) if partition_state.leader == 2)
    cluster.pause(2)
    cluster.run(model, 3_000)
    assert 2 in partition.isr
    assert fact(model, partition.link, "no response from") == "2 for 3.0 s"
    cluster.pause(1)
    cluster.run(model, 1_000)
    assert sorted(fact(model, partition.link, "no response from").split(", ")) == ["1 for 1.0 s", "2 for 4.0 s"]
    assert fact(model, partition.link, "left the ISR") == ""


# --- groups: coordinators that move, members that leave ------------------------------------------------


def test_a_deleted_group_stays_away_when_its_event_comes_last() -> None:
    model = ClusterModel()
    now_ms = samples.running(model).now_ms
    name = min(model.groups)
    node_id, epoch = model.groups[name].coordinator_id, model.groups[name].coordinator_epoch
    model.apply([], {lv.GroupKey(name): None}, 0, now_ms)
    event = ev.GroupStateChanged(
        at_ms=now_ms, node_id=node_id, group_id=name, old_state="Empty", new_state="Dead", generation=1, members=0, cause="deleted",
        coordinator_epoch=epoch,
    )  # fmt: skip
    model.apply([event], {}, 0, now_ms)
    assert name not in model.groups and "was removed" in model.timeline[-1].headline


@pytest.mark.parametrize("is_topic_deleted", [False, True])
def test_a_deleted_group_stays_away_when_its_offset_is_reported_last(is_topic_deleted):
    model = ClusterModel()
    now_ms = samples.running(model).now_ms
    key = lv.GroupOffsetKey("billing", "orders", 0)
    offset = lv.GroupOffsetLevel(offset=42, leader_epoch=0, metadata="", commit_ms=0, coordinator_epoch=0)
    model.apply([], {lv.GroupKey("billing"): None, key: offset}, 0, now_ms)
    if is_topic_deleted:
        model.groups["billing"].partitions.clear()
    change = model.apply([], {key: None}, 0, now_ms)
    assert "billing" not in model.groups
    assert "billing" in change.groups


def test_a_group_outlives_its_last_offset():
    model = ClusterModel()
    now_ms = samples.running(model).now_ms
    key = lv.GroupOffsetKey("idle", "orders", 0)
    offset = lv.GroupOffsetLevel(offset=42, leader_epoch=0, metadata="", commit_ms=0, coordinator_epoch=0)
    model.apply([], {lv.GroupKey("idle"): group_level(1, "Empty"), key: offset}, 0, now_ms)
    model.apply([], {key: None}, 0, now_ms)
    assert "idle" in model.groups


def group_level(coordinator_id: int, state: str, *client_ids: str) -> lv.GroupLevel:
    members = tuple(
        lv.GroupMemberLevel(member_id=f"{client_id}-6f1c", instance_id=None, client_id=client_id, client_host="127.0.0.1", assignment=())
        for client_id in client_ids
    )
    return lv.GroupLevel(
        coordinator_id=coordinator_id, state=state, generation=8, protocol_type="consumer", protocol="range", leader_id="", members=members
    )


def test_a_group_whose_coordinator_moved_during_a_rebalance_has_one_state() -> None:
    model = ClusterModel()
    cluster = samples.running(model)
    group = model.groups["billing"]
    members = [member.client_id for member in group.members]
    began = ev.GroupStateChanged(
        at_ms=cluster.now_ms, node_id=1, group_id="billing", old_state="Stable", new_state="PreparingRebalance", generation=7, members=4,
        cause="member billing-4 joined",
    )  # fmt: skip
    model.apply([began], {lv.GroupKey("billing"): group_level(1, "PreparingRebalance", *members)}, 0, cluster.now_ms)
    assert fact(model, group.link, "rebalancing for") == "0 ms" and "rebalancing for" in group_line(group, model.now_ms)

    # The group has no coordinator until another broker has loaded the group's offsets partition.
    cluster.members = 0
    cluster.kill(1)
    cluster.run(model, 1_000)
    assert group.sign.word == "no coordinator" and group_line(group, model.now_ms).startswith("no coordinator · ")
    assert fact(model, group.link, "rebalancing for") == ""

    model.apply([], {lv.GroupKey("billing"): group_level(2, "Stable", *members)}, 0, cluster.now_ms + 38_979)
    assert group_line(group, model.now_ms).startswith("stable · 3 members ") and "rebalancing" not in group_line(group, model.now_ms)
    assert fact(model, group.link, "rebalancing for") == ""


def test_a_coordinator_that_was_paused_and_replaced_does_not_change_its_group() -> None:
    model = ClusterModel()
    cluster = samples.running(model)
    model.apply([], {lv.GroupKey("billing"): replace(group_level(2, "Stable", "a", "b"), coordinator_epoch=5)}, 0, cluster.now_ms)
    expired = ev.GroupStateChanged(
        at_ms=cluster.now_ms, node_id=1, group_id="billing", old_state="Stable", new_state="Empty", generation=9, members=0,
        cause="member a: no heartbeat for 9,000 ms", coordinator_epoch=4,
    )  # fmt: skip
    model.apply([expired], {}, 0, cluster.now_ms)
    assert (model.groups["billing"].state, len(model.groups["billing"].members)) == ("Stable", 2)
    assert (
        model.timeline[-1].headline
        == "broker 1 is no longer the coordinator of billing, but still reports the group as empty in generation 9"
    )


def test_a_rebalance_is_measured_from_its_own_beginning() -> None:
    model = ClusterModel()
    cluster = samples.running(model)

    def moved(at_ms: float, old: str, new: str) -> None:
        event = ev.GroupStateChanged(
            at_ms=at_ms, node_id=2, group_id="billing", old_state=old, new_state=new, generation=8, members=3, cause="a member joined"
        )
        model.apply([event], {lv.GroupKey("billing"): group_level(2, new)}, 0, at_ms)

    start_ms = cluster.now_ms
    moved(start_ms, "Stable", "PreparingRebalance")
    # The coordinator went offline without reporting that this rebalance had completed.
    model.apply([], {lv.GroupKey("billing"): group_level(2, "Stable")}, 0, start_ms + 20_000)
    moved(start_ms + 60_000, "Stable", "PreparingRebalance")
    moved(start_ms + 60_040, "PreparingRebalance", "CompletingRebalance")
    moved(start_ms + 60_050, "CompletingRebalance", "Stable")
    assert model.groups["billing"].last_rebalance_ms == 50


@pytest.mark.integration
def test_a_member_that_left_is_no_longer_counted() -> None:
    model = ClusterModel()
    cluster = samples.running(model, members=4)
    sidebar = SidebarModel(model, [Place(link, "") for link in (CLIENTS, TOPICS, NODES)])
    sidebar.refresh(model.now_ms)

    def rows(section: Link) -> list[str]:
        top = sidebar.index_of(section)
        return [str(sidebar.index(row, 0, top).data(Qt.ItemDataRole.ToolTipRole)) for row in range(sidebar.rowCount(top))]

    assert len(rows(CLIENTS)) == 6 and "stable · 4 members" in rows(CLIENTS)[0]
    cluster.leave("billing-4")
    cluster.run(model, 2_500)
    sidebar.apply(ChangeSet({Part.CLIENTS, Part.GROUPS}), model.now_ms)
    assert rows(CLIENTS)[4].startswith("billing-4 · disconnected") and "stable · 3 members" in rows(CLIENTS)[0]
    assert model.clients["g:billing"].title == "billing (3 members)"
    assert model.client_count == 4


# --- a start on existing data -------------------------------------------------------------------------------


def test_a_start_on_existing_data_lasts_until_all_brokers_are_online() -> None:
    model = ClusterModel()
    for node_id in (1, 2):
        model.expect_node(node_id, is_broker=True, is_controller=False)
    model.expect_node(101, is_broker=False, is_controller=True)
    leads = lv.QuorumLevel(state="leader", epoch=5, leader_id=101, high_watermark=9, log_end_offset=9, voters=(101,))
    orphan = lv.PartitionLevel(leader=-1, leader_epoch=3, partition_epoch=4, replicas=(1, 2), isr=(2,))
    model.apply([], {lv.QuorumKey(101): leads, lv.PartitionKey("orders", 0): orphan}, 0, 10.0)
    assert (model.health.level, model.health.text, model.notice) == (HealthLevel.STARTING, "Starting", None)
    recovering = {
        lv.LogsKey(1): lv.LogsLevel(work="recovering", done=4, total=30),
        lv.LogsKey(2): lv.LogsLevel(work="opening", done=9, total=30),
    }
    model.apply([], recovering, 0, 20.0)
    assert model.health.text == "Starting · 4 of 30 logs recovered"
    assert fact(model, Link.of_partition("orders", 0), "leaderless for") == "", "since when is not known"

    def registered(epoch: int) -> lv.BrokerLevel:
        return lv.BrokerLevel(broker_epoch=epoch, fenced=False, in_controlled_shutdown=False, address="127.0.0.1:9092", rack=None)

    # The brokers from the previous run were killed. Their sessions have not expired yet, but they must not be treated as online.
    old_leader = orphan._replace(leader=1)
    model.apply([], {lv.BrokerKey(1): registered(4), lv.BrokerKey(2): registered(5), lv.PartitionKey("orders", 0): old_leader}, 0, 25.0)
    assert (model.health.level, model.health.text) == (HealthLevel.STARTING, "Starting · 4 of 30 logs recovered")
    assert fact(model, Link.of_partition("orders", 0), "leaderless for") == "0 s"
    assert model.partition("orders", 0).is_leaderless  # type: ignore[union-attr]
    came = [ev.BrokerRegistered(at_ms=30.0, node_id=101, broker_id=1, broker_epoch=9)]
    model.apply(
        came, {lv.LogsKey(1): None, lv.LogsKey(2): None, lv.BrokerKey(1): registered(9), lv.PartitionKey("orders", 0): orphan}, 0, 30.0
    )
    assert (model.health.level, model.health.text) == (HealthLevel.STARTING, "Starting · 1 of 2 brokers online")
    assert model.leaderless, "it has no leader yet, and that is no news while its brokers start"
    led = orphan._replace(leader=2, leader_epoch=4, isr=(2, 1))
    came = [ev.BrokerRegistered(at_ms=40.0, node_id=101, broker_id=2, broker_epoch=10)]
    model.apply(came, {lv.BrokerKey(2): registered(10), lv.PartitionKey("orders", 0): led}, 0, 40.0)
    assert model.health.level is HealthLevel.HEALTHY
    # If the same partition loses its leader later, the outage is not attributed to cluster startup.
    model.apply([ev.NodeKilled(at_ms=50.0, node_id=2, cause="you")], {}, 0, 50.0)
    assert model.health.level is HealthLevel.OFFLINE
    model.apply([ev.NodeStarted(at_ms=60.0, node_id=2, role="broker", address="", pid=1)], {}, 0, 60.0)
    assert model.health.level is HealthLevel.OFFLINE
