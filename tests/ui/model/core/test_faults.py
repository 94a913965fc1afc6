"""Tests for injected faults, elections, and their effect on writes."""

import pytest

from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry import levels as lv
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.changes import Part
from kafkalab.ui.model.core.faults import CLIENTS, Faults, describe_direction, describe_offset, pair_of, party_list
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import HealthLevel, Tone
from kafkalab.ui.model.diagnoses.election_forecast import needed_brokers
from kafkalab.ui.model.diagnoses.outlook import write_outlook
from tests.support.window import telemetry_samples as samples


def _state(source: int, target: int, **what: float) -> lv.LinkState:
    return lv.LinkState(
        source,
        target,
        bool(what.get("cut")),
        what.get("delay", 0.0),
        what.get("jitter", 0.0),
        what.get("loss", 0.0),
        what.get("slow", 0.0),
    )


def _name(node_id: int) -> str:
    return f"controller {node_id}" if node_id > 100 else f"broker {node_id}"


@pytest.fixture
def model() -> ClusterModel:
    return ClusterModel()


@pytest.fixture
def cluster(model: ClusterModel) -> samples.SampleCluster:
    return samples.running(model)


# --- what is wrong ------------------------------------------------------------------------------------------


def test_link_direction_descriptions() -> None:
    assert describe_direction(_state(1, 2, cut=1, delay=5)) == "cut"
    assert describe_direction(_state(1, 2, delay=100, jitter=20)) == "100 ms ± 20 ms delay"
    assert describe_direction(_state(1, 2, delay=100, loss=0.1, slow=1_000)) == "100 ms delay, 10% packet loss, 1.00 kB/s"
    assert describe_offset(-2.5) == "2.5 s behind" and describe_offset(3_600) == "1 h 00 min ahead"


def test_both_directions_are_one_link() -> None:
    faults = Faults()
    faults.set([_state(2, 1, cut=1), _state(1, 2, cut=1), _state(CLIENTS, 1, delay=50), _state(102, 3, cut=1)])
    assert [(link.a, link.b) for link in faults.links] == [(1, CLIENTS), (1, 2), (3, 102)]
    both, late, one_way = faults.between(1, 2), faults.between(CLIENTS, 1), faults.between(3, 102)
    assert both is not None and both.is_alike and both.words(_name) == "cut"
    assert late is not None and late.words(_name) == "clients → broker 1 50 ms delay" and not late.is_cut
    assert late.short(1) == "← 50 ms delay" and late.short(CLIENTS) == "→ 50 ms delay"
    assert one_way is not None and one_way.words(_name) == "controller 102 → broker 3 cut"
    assert faults.cut_off_from(1, [2, 3]) == [2] and faults.is_cut(3, 102) and len(faults.cuts) == 2
    faults.set([])
    assert not faults and faults.between(1, 2) is None


def test_endpoints_of_one_kind_are_listed_under_one_noun() -> None:
    assert pair_of(CLIENTS, 3) == (3, CLIENTS) and pair_of(102, 3) == (3, 102)
    assert party_list([101, 103, 1, 2], _name) == "controllers 101, 103 and brokers 1, 2"
    assert party_list([CLIENTS, 7], _name) == "clients and broker 7"


# --- what is told of it -------------------------------------------------------------------------------------


def test_isolating_a_node_is_one_row_and_one_mark(model: ClusterModel, cluster: samples.SampleCluster) -> None:
    cluster.isolate(102)
    change = cluster.feed(model)
    assert Part.FAULTS in change
    row = model.timeline[-1]
    assert (row.headline, row.tone) == ("controller 102 is isolated from brokers 1, 2, 3 and controllers 101, 103", Tone.ERROR)
    assert row.link == Link.node(102)
    assert [mark.label for mark in model.failover.marks] == ["controller 102 isolated"]
    cluster.run(model, 500)
    cluster.heal()
    cluster.feed(model)
    assert model.timeline[-1].headline == "controller 102 reconnected to brokers 1, 2, 3 and controllers 101, 103"
    assert model.failover.marks[-1].label == "links to controller 102 healed"
    assert not model.faults


def test_single_links_have_rows_of_their_own(model: ClusterModel, cluster: samples.SampleCluster) -> None:
    before = len(model.timeline)
    cluster.cut(1, 2)
    cluster.run(model, 500)
    cluster.isolate(3, CLIENTS)
    cluster.run(model, 500)
    cluster.delay(1, 3, 100)
    cluster.jump_clock(2, -30)
    cluster.feed(model)
    rows = [row for row in model.timeline[before:] if row.kind.startswith(("Link", "Clock"))]
    assert [row.headline for row in rows] == [
        "traffic from broker 1 to broker 2 is blocked",
        "broker 3 and clients are isolated from each other",
        "link between broker 1 and broker 3: 100 ms delay",
        "clock on broker 2 shifted by -30 s",
    ]
    assert rows[0].link == Link.between(1, 2) and rows[1].link == Link.between(3, CLIENTS)
    assert model.nodes[2].clock_offset_s == -30
    assert model.name_of(Link.between(3, CLIENTS)) == "link between broker 3 and clients"
    assert model.exists(Link.between(1, 2)) and not model.exists(Link.between(1, 99))


def test_a_healthy_cluster_with_a_cut_link_is_not_called_healthy(model: ClusterModel, cluster: samples.SampleCluster) -> None:
    assert model.health.level is HealthLevel.HEALTHY
    cluster.delay(1, 2, 100)
    cluster.feed(model)
    assert model.health.level is HealthLevel.HEALTHY, "late is not broken"
    cluster.cut(1, 2)
    cluster.feed(model)
    assert model.health.text == "Degraded · acks=all blocked, 1 link down"
    assert model.notice is not None
    assert model.notice.text.startswith("Broker 2 is not receiving traffic from broker 1. acks=all writes are blocked on ")
    assert [action.action for action in model.notice.actions] == ["heal", "show", "why"]
    cluster.heal(1, 2)
    cluster.feed(model)
    assert model.health.level is HealthLevel.HEALTHY and model.notice is None


def test_a_controller_without_a_majority_is_no_leader(model: ClusterModel, cluster: samples.SampleCluster) -> None:
    cluster.isolate(102, 101)
    cluster.feed(model)
    assert model.quorum.leader_id == 102, "it and 103 are two of three"
    cluster.now_ms += 1_000
    cut_at_ms = cluster.now_ms
    cluster.cut(102, 103)
    cluster.now_ms += 40
    cluster.feed(model)
    assert model.quorum.leader_id == -1 and model.health.level is HealthLevel.NO_QUORUM
    assert (model.failover.quorum[-1].leader, model.failover.quorum[-1].start_ms) == (-1, cut_at_ms)
    cluster.now_ms += 2_000
    cluster.dead_controllers.add(102)
    cluster.elect(103)
    cluster.feed(model)
    assert model.quorum.leader_id == 103
    won = model.quorum.elections[-1]
    assert (won.leader, won.cause, won.gap_ms) == (103, "the leader was silent", 2_040.0)


def test_a_controller_that_was_healed_in_time_still_leads(model: ClusterModel, cluster: samples.SampleCluster) -> None:
    cluster.isolate(102)
    cluster.feed(model)
    assert model.quorum.leader_id == -1
    cluster.run(model, 300)
    cluster.heal(102)
    cluster.feed(model)
    assert model.quorum.leader_id == 102
    assert [band.leader for band in model.failover.quorum][-2:] == [-1, 102]


# --- elections ----------------------------------------------------------------------------------------------


@pytest.mark.integration
def test_eligible_leaders_and_the_present_one() -> None:
    model = ClusterModel()
    cluster = samples.elr_story(model)
    partition = model.partition("orders", 2)
    assert partition is not None and partition.election is not None
    assert (partition.leader, partition.isr, partition.elr) == (1, (1,), (3,))
    assert (partition.election.method, partition.election.cause) == ("isr", "broker 3 was fenced")
    cluster.kill(1)
    cluster.run(model, 2_000)
    assert partition.is_leaderless and partition.elr == (1, 3) and partition.last_known_elr == (1,)
    assert partition.election is not None and partition.election.method == "none"
    # A crashed broker leaves the ELR when it registers again, so neither is enough alone.
    awaited = needed_brokers(model.topics["orders"], partition, model.nodes)
    assert awaited == (1, 3)
    assert "brokers 1 and 3" in write_outlook(partition, 2, awaited=awaited).note


@pytest.mark.integration
def test_an_eligible_replica_has_every_committed_record() -> None:
    model = ClusterModel()
    cluster = samples.elr_story(model)
    partition = model.partition("orders", 2)
    assert partition is not None and partition.elr == (3,)
    old = lv.ReplicaLevel(
        is_leader=False, leader_epoch=4, log_start_offset=0, log_end_offset=7, high_watermark=7, size_bytes=700, segments=1
    )
    model.apply([], {lv.ReplicaKey(3, "orders", 2): old, lv.ReplicaKey(2, "orders", 2): old}, 0, cluster.now_ms)
    assert partition.replicas[3].log_end_offset == partition.high_watermark, "the sample was taken before the last records came"
    assert partition.replicas[2].log_end_offset == 7


def test_an_unclean_election_says_what_it_cost() -> None:
    model = ClusterModel()
    cluster = samples.elr_story(model)
    partition = model.partition("orders", 0)
    assert partition is not None
    committed = partition.high_watermark
    cluster.kill(1)
    cluster.run(model, 2_000)
    # Broker 2 left the ISR much earlier, and has only the records written before it left.
    held = cluster.parts["orders", 0].ends[2]
    cluster.lead("orders", 0, 2, "unclean", "an unclean election was asked for")
    cluster.feed(model)
    assert partition.election is not None
    assert partition.election.lost == committed - held > 0
    row = next(row for row in reversed(model.timeline) if row.headline.startswith("orders-0 leader"))
    assert row.tone is Tone.ERROR and row.detail.endswith(f"unclean: {partition.election.loss_words}")
    mark = next(mark for mark in model.failover.marks if mark.label.startswith("orders-0 unclean: "))
    assert mark.tone is Tone.ERROR


def test_what_the_old_leader_truncates_was_lost() -> None:
    model = ClusterModel()
    cluster = samples.elr_story(model)
    partition = model.partition("orders", 0)
    assert partition is not None
    committed = partition.high_watermark
    cluster.lead("orders", 0, 2, "unclean", "requested")
    cut = ev.LogTruncated(
        at_ms=cluster.now_ms, node_id=1, topic="orders", partition=0, from_offset=committed + 50, to_offset=committed - 7_000, cause="epoch"
    )
    cluster.feed(model)
    before = partition.election
    model.apply([cut], {}, 0, cluster.now_ms)
    assert before is not None and partition.election is not None
    assert partition.election.lost == max(before.lost, 7_000)


def test_a_change_of_the_elr_alone_has_a_row(model: ClusterModel, cluster: samples.SampleCluster) -> None:
    part = cluster.parts["orders", 0]
    event = ev.PartitionChanged(
        at_ms=cluster.now_ms, node_id=102, topic="orders", partition=0, old_leader=part.leader, new_leader=part.leader,
        old_leader_epoch=part.leader_epoch, new_leader_epoch=part.leader_epoch, old_isr=part.isr, new_isr=part.isr,
        cause="broker 3 stopped uncleanly", old_elr=(3,), new_elr=(),
    )  # fmt: skip
    model.apply([event], {}, 0, cluster.now_ms)
    assert (model.timeline[-1].headline, model.timeline[-1].tone) == ("orders-0 eligible leader replicas 3 → none", Tone.WARN)


def test_replicas_that_are_being_added_do_not_make_a_partition_under_replicated(model: ClusterModel) -> None:
    cluster = samples.running(model, topics=(samples.TopicSpec("orders", 1, 2),))
    cluster.reassign("orders", 0, (3,), (1,))
    cluster.feed(model)
    partition = model.partition("orders", 0)
    assert partition is not None and partition.is_moving
    assert partition.replica_ids == (1, 2, 3) and not partition.is_under_replicated


# --- can a write succeed now? -------------------------------------------------------------------------------


def test_below_min_isr_the_high_watermark_is_frozen() -> None:
    model = ClusterModel()
    cluster = samples.elr_story(model)
    partition = model.partition("orders", 0)
    assert partition is not None
    frozen = partition.high_watermark
    cluster.run(model, 1_000)
    assert partition.high_watermark == frozen < partition.log_end_offset
    outlook = write_outlook(partition, 2)
    zero, acks_one, every = outlook.answers
    assert zero.succeeds and acks_one.succeeds and not every.succeeds
    assert acks_one.tone is Tone.WARN and acks_one.glyph == "▲" and acks_one.text.startswith("yes, but reads stop at ")
    assert "consumers cannot read newer records" in outlook.note


def test_a_topic_with_fewer_replicas_than_min_isr_needs_all_of_them() -> None:
    model = ClusterModel()
    samples.running(model, topics=(samples.TopicSpec("orders", 1, 1),))
    partition = model.partition("orders", 0)
    assert partition is not None
    assert write_outlook(partition, 2).answers[2].text == "yes: 1 in sync ≥ 1"


def test_the_notice_reports_the_most_severe_problem(model: ClusterModel) -> None:
    cluster = samples.elr_story(model)
    assert model.notice is not None
    assert (
        model.notice.text
        == "Brokers 2 and 3 are down. 9 partitions have fewer in-sync replicas than min.insync.replicas, so acks=all writes fail."
    )
    cluster.kill(1)
    cluster.run(model, 2_000)
    assert model.notice is not None
    assert model.notice.text == "Brokers 1, 2 and 3 are down. No brokers are online. Reads and writes are unavailable."
    assert model.notice.actions[0].label == "Restart broker 1", "it was the last in sync: the others could not lead"


def test_the_notice_tells_what_a_cut_costs(model: ClusterModel, cluster: samples.SampleCluster) -> None:
    def notice() -> str:
        cluster.feed(model)
        assert model.notice is not None
        return model.notice.text

    led = model.nodes[3].leads
    cluster.isolate(3, CLIENTS)
    assert notice() == (
        "Broker 3 is isolated from clients. "
        f"Clients cannot reach the leaders for {led} partitions, so reads and writes on those partitions time out."
    )
    cluster.heal()
    cluster.isolate(101)
    assert notice() == (
        "Controller 101 is isolated from 5 others. "
        "Controller 102 leads the quorum in epoch 3. Every partition has a leader, and all replicas are in sync."
    )
    cluster.heal()
    cluster.cut(1, 2)
    cluster.cut(1, 3)
    assert notice().startswith("Brokers 2, 3 cannot receive traffic from broker 1. acks=all writes are blocked on ")
    cluster.heal()
    cluster.cut(1, 2)
    cluster.cut(3, 2)
    assert notice().startswith("Broker 2 is not receiving traffic from brokers 1, 3. acks=all writes are blocked on ")
    cluster.cut(2, 3)
    assert notice().startswith("Broker 2 is isolated from brokers 1, 3. ")


def test_writes_that_wait_are_worse_than_replicas_that_are_behind(model: ClusterModel, cluster: samples.SampleCluster) -> None:
    cluster.isolate(1, 2)
    cluster.feed(model)
    partition = next(partition_state for partition_state in model.hosted_partitions(1) if partition_state.leader == 1)
    isr = tuple(node_id for node_id in partition.isr if node_id != 2)
    change = ev.PartitionChanged(
        at_ms=cluster.now_ms,
        node_id=102,
        topic=partition.topic,
        partition=partition.partition,
        old_leader=1,
        new_leader=1,
        old_leader_epoch=partition.leader_epoch,
        new_leader_epoch=partition.leader_epoch,
        old_isr=partition.isr,
        new_isr=isr,
        cause="replica 2 fell behind",
    )
    model.apply([change], {}, 0, cluster.now_ms)
    assert model.health.under_replicated == 1
    assert model.notice is not None and "acks=all writes are blocked on " in model.notice.text


def test_brokers_that_are_waited_for_are_named_and_counted(model: ClusterModel, cluster: samples.SampleCluster) -> None:
    partition = model.partition("orders", 0)
    assert partition is not None
    others = sorted((node_id for node_id in partition.isr if node_id != partition.leader), key=partition.isr.index)
    for other in others:
        cluster.isolate(partition.leader, other)
    cluster.feed(model)
    answer = write_outlook(partition, 2, model.faults, [101, 102, 103])
    assert answer.answers[2].text == f"waiting for {others[0]} and {others[1]} (isolated)"
    assert answer.note.startswith(
        f"acks=all writes are blocked until brokers {others[0]} and {others[1]} leave the ISR (replica.lag.time.max.ms)"
    )


def test_writes_wait_for_a_follower_that_is_isolated(model: ClusterModel, cluster: samples.SampleCluster) -> None:
    partition = model.partition("orders", 0)
    assert partition is not None
    leader, other = partition.leader, next(node_id for node_id in partition.isr if node_id != partition.leader)
    cluster.cut(leader, other)
    cluster.feed(model)
    answer = write_outlook(partition, 2, model.faults, [101, 102, 103])
    assert not answer.answers[2].succeeds and answer.answers[2].text == f"waiting for {other} (isolated)"
    assert "replica.lag.time.max.ms" in answer.note
    cluster.isolate(leader)
    cluster.feed(model)
    assert "cannot shrink the ISR" in write_outlook(partition, 2, model.faults, [101, 102, 103]).note
    cluster.heal()
    cluster.isolate(leader, CLIENTS)
    cluster.feed(model)
    answer = write_outlook(partition, 2, model.faults, [101, 102, 103])
    assert not any(response.succeeds for response in answer.answers)
    assert answer.answers[1].text == f"no: clients cannot reach {leader}"


# --- what the cut off still believe -------------------------------------------------------------------------


def test_the_election_cause_is_the_reason_for_the_winners_candidacy(model: ClusterModel, cluster: samples.SampleCluster) -> None:
    stood = ev.RaftStateChanged(
        at_ms=cluster.now_ms, node_id=101, old_state="follower", new_state="prospective", epoch=3, leader_id=-1, cause="102 was silent"
    )
    enough = ev.RaftStateChanged(
        at_ms=cluster.now_ms,
        node_id=101,
        old_state="prospective",
        new_state="candidate",
        epoch=4,
        leader_id=-1,
        cause="103 granted a pre-vote",
    )
    model.apply([stood, enough], {}, 0, cluster.now_ms)
    cluster.elect(101)
    cluster.feed(model)
    assert model.quorum.elections[-1].cause == "102 was silent"
    assert model.timeline[-1].detail.startswith("102 was silent · votes from 101, 102, 103")


def test_a_controller_that_does_not_vote_yet_is_no_broker(model: ClusterModel, cluster: samples.SampleCluster) -> None:
    started = ev.NodeStarted(at_ms=cluster.now_ms, node_id=104, role="controller", address="127.0.0.1:1", pid=1)
    level = lv.QuorumLevel(state="observer", epoch=3, leader_id=102, high_watermark=1, log_end_offset=1)
    model.apply([started], {lv.QuorumKey(104): level}, 0, cluster.now_ms)
    assert [node.node_id for node in model.brokers] == [1, 2, 3]
    assert [node.node_id for node in model.controllers] == [101, 102, 103, 104]
    assert model.health.level is HealthLevel.HEALTHY


def test_reports_from_a_fenced_coordinator_are_ignored(model: ClusterModel, cluster: samples.SampleCluster) -> None:
    group = model.groups["billing"]
    before = (group.state, group.generation, group.coordinator_id)
    cluster.isolate(1)
    cluster._fence(1, "no heartbeat", 9_000.0)
    cluster.feed(model)
    stale = ev.GroupStateChanged(
        at_ms=cluster.now_ms, node_id=1, group_id="billing", old_state="Stable", new_state="Empty", generation=9, members=0, cause="gone"
    )
    level = lv.GroupLevel(coordinator_id=1, state="Empty", generation=9, protocol_type="consumer", protocol="", leader_id="", members=())
    model.apply([stale], {lv.GroupKey("billing"): level}, 0, cluster.now_ms)
    assert (group.state, group.generation) == before[:2] and group.members
    assert "broker 1 is no longer the coordinator of billing, but still reports the group as empty in generation 9" in [
        row.headline for row in model.timeline
    ]
    cluster.heal()
    cluster._unfence(1, cluster.brokers[1])
    cluster.feed(model)
    model.apply([], {lv.GroupKey("billing"): level}, 0, cluster.now_ms)
    assert group.state == "Empty"


def test_a_leader_that_does_not_know_of_its_replacement_is_shown(model: ClusterModel, cluster: samples.SampleCluster) -> None:
    partition = next(partition_state for partition_state in model.topics["orders"].partitions.values() if partition_state.leader == 1)
    tp = partition.topic_partition

    def tell(*, is_leader: bool) -> str:
        level = lv.ReplicaLevel(
            is_leader=is_leader,
            leader_epoch=1,
            log_start_offset=0,
            log_end_offset=9,
            high_watermark=9,
            size_bytes=1,
            segments=1,
            isr=(1, 2),
        )
        model.apply([], {lv.ReplicaKey(1, *tp): level}, 0, cluster.now_ms)
        assert model.notice is not None
        return model.notice.text

    def note() -> str:
        return write_outlook(partition, 1, model.faults, stale_leaders=model.stale_leaders(partition)).note

    led = model.nodes[1].leads
    assert model.stale_leads(1) == 0
    cluster.isolate(1)
    cluster._fence(1, "no heartbeat", 9_000.0)
    cluster.feed(model)
    assert partition.leader != 1
    tell(is_leader=False)
    assert "still acts as the leader" not in note() and model.stale_leads(1) == led - 1
    assert tell(is_leader=True) == (
        "Broker 1 is isolated and offline. Broker 1 has not detected that it lost leadership, "
        "and clients with stale metadata are still using it. Records written to it without acks=all will be lost."
    )
    assert model.stale_leads(1) == led
    assert note().endswith("Broker 1 still acts as the leader. Any records that clients with stale metadata write to it will be truncated.")
    # No new leader is elected. The old leader is the only eligible replica, so its records are kept.
    orphan = ev.PartitionChanged(
        at_ms=cluster.now_ms,
        node_id=102,
        topic=partition.topic,
        partition=partition.partition,
        old_leader=partition.leader,
        new_leader=-1,
        old_leader_epoch=partition.leader_epoch,
        new_leader_epoch=partition.leader_epoch + 1,
        old_isr=partition.isr,
        new_isr=(),
        cause="broker 1 was fenced",
    )
    model.apply([orphan], {}, 0, cluster.now_ms)
    assert tell(is_leader=True) == (
        "Broker 1 is isolated and offline. 1 partition has no leader. "
        "Broker 1 has not detected that it lost leadership, and clients with stale metadata are still using it."
    )
    assert note().endswith("Broker 1 still acts as the leader. Clients with stale metadata write to it.")
    answers = write_outlook(partition, 1, model.faults, stale_leaders=model.stale_leaders(partition)).answers
    assert [(response.acks, response.succeeds, response.text) for response in answers] == [
        ("0", True, "yes, on 1 (isolated)"),
        ("1", True, "yes, on 1 (isolated)"),
        ("all", False, "blocked on 1 (isolated)"),
    ]
    # A broker that no client can reach accepts no writes.
    cluster.isolate(1, CLIENTS)
    cluster.feed(model)
    assert model.stale_leads(1) == 0 and model.stale_leaders(partition) == []
