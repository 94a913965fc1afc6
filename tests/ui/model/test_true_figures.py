"""Tests that metrics and messages are accurate and consistent with each other."""

from dataclasses import replace

import pytest

from kafkalab.analysis.telemetry.ledger import RecordsLost
from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry import levels as lv
from kafkalab.ui.itemmodels.inspected_nodes import inspect_node
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.diagnoses.forecast import deletion_words
from kafkalab.ui.model.listings.ledger_words import COUNTS, count_tip, count_words
from kafkalab.ui.model.record_counts import count_records
from kafkalab.ui.model.state.ledger import Count
from kafkalab.ui.model.timeline.rows import LATE_MAX_MS
from tests.support.window.telemetry_samples import SampleCluster, TopicSpec


@pytest.fixture
def model() -> ClusterModel:
    return ClusterModel()


@pytest.fixture
def cluster(model: ClusterModel) -> SampleCluster:
    made = SampleCluster(topics=[TopicSpec("orders", 3)])
    made.run(model, 1_000)
    return made


def test_a_compacted_topic_has_the_records_that_are_left(model: ClusterModel, cluster: SampleCluster) -> None:
    topic = model.topics["orders"]
    offsets = sum(partition.high_watermark for partition in topic.partitions.values())
    assert count_records(topic, may_be_compacted=False) == (offsets, False)
    assert str(count_records(topic, may_be_compacted=True)).startswith("≤ ")
    key = lv.SegmentsKey(topic.partitions[0].leader, "orders", 0)
    level = lv.SegmentsLevel(segments=(lv.SegmentFacts(0, 900, 70, 1, False),), omitted=0, first_dirty_offset=900, empty_offsets=880)
    model.apply([], {key: level}, 0, model.now_ms)
    assert count_records(topic, may_be_compacted=False) == (offsets - 880, False)
    assert deletion_words(900, [topic]) == "Deletes at most 900 records."
    model.apply([], {key: replace(level, empty_offsets=-1)}, 0, model.now_ms)
    assert count_records(topic, may_be_compacted=False) == (offsets, True)


def test_the_sampled_offsets_add_up_to_the_lag_also_between_samples(model: ClusterModel, cluster: SampleCluster) -> None:
    group, ends_ahead = model.groups["billing"], 0
    for _ in range(12):
        cluster.run(model, 50)
        assert sum(end - committed for committed, end in (place.sampled for place in group.partitions.values())) == group.lag > 0
        ends_ahead += any(place.sampled[0] != place.committed for place in group.partitions.values())
    assert ends_ahead


@pytest.mark.integration
def test_a_wait_starts_with_the_first_write_and_not_with_the_loss_of_the_follower(model: ClusterModel, cluster: SampleCluster) -> None:
    cluster.producing = False
    cluster.run(model, 500)
    cluster.kill(2)
    cluster.run(model, 3_000)
    assert model.waiting, "a write would wait"
    assert not model.failover.waits
    cluster.producing, began_ms = True, cluster.now_ms
    cluster.run(model, 8_000)
    assert len(model.failover.waits) == 2
    for (wait,) in model.failover.waits.values():
        assert began_ms <= wait.start_ms <= began_ms + 100
        assert 5_800 <= wait.end_ms - wait.start_ms <= 6_200


def test_the_first_write_to_a_new_topic_follows_no_election(model: ClusterModel, cluster: SampleCluster) -> None:
    cluster.producing = False
    cluster.create_topic(TopicSpec("fresh", 1))
    cluster.run(model, 2_000)
    write = ev.FirstWriteAcknowledged(at_ms=model.now_ms, node_id=1, topic="fresh", partition=0, offset=0, leader_epoch=4, client_id="a")
    model.apply([write], {}, 0, model.now_ms)
    assert model.timeline[-1].detail == "fresh-0 @ 0"
    cluster.lead("fresh", 0, 2, "preferred", "requested")
    cluster.run(model, 2_000)
    model.apply([replace(write, at_ms=model.now_ms, node_id=2, leader_epoch=5)], {}, 0, model.now_ms)
    assert model.timeline[-1].detail.endswith("after the election")
    later_ms = model.now_ms + 240_000
    model.apply([replace(write, at_ms=later_ms, node_id=2, leader_epoch=5, client_id="late")], {}, 0, later_ms)
    assert model.timeline[-1].detail == "fresh-0 @ 0"


def test_a_growing_loss_has_one_mark_in_the_failover_tab(model: ClusterModel) -> None:
    leaders = {"leader_epoch": 0, "old_leader": 1, "new_leader": 2, "new_leader_epoch": 1}
    records = {"topic": "orders", "partition": 0, "records": 3, "start_offset": 5, "end_offset": 8}
    loss = RecordsLost(at_ms=1.0, node_id=-1, cause="unreplicated", client_ids=("shop",), **leaders, **records)
    model.apply([loss, replace(loss, records=2, end_offset=10)], {}, 0, 2.0)
    assert [mark.label for mark in model.failover.marks] == ["orders-0: 5 records lost"]


def test_an_uncertain_zero_is_explained_in_its_tooltip() -> None:
    count = Count(0, ("broken_connection",))
    assert count_words(count) == "0" and "may be higher" in count_tip(COUNTS["reordered"], count)


def test_a_broker_that_waits_for_a_quorum_does_not_count_as_serving(model: ClusterModel, cluster: SampleCluster) -> None:
    cluster.kill_controller(102)
    cluster.kill_controller(103)
    for broker_id in (1, 2, 3):
        cluster.kill(broker_id)
    cluster.run(model, 500)
    model.apply([ev.NodeStarted(at_ms=model.now_ms, node_id=3, role="broker", address=cluster.address(3), pid=77)], {}, 0, model.now_ms)
    assert model.notice is not None and "Reads and writes are unavailable" in model.notice.text


def test_a_broker_that_starts_without_a_quorum_says_what_it_waits_for(model: ClusterModel, cluster: SampleCluster) -> None:
    cluster.kill_controller(102)
    cluster.kill_controller(103)
    cluster.kill(3)
    cluster.run(model, 500)
    started = ev.NodeStarted(at_ms=model.now_ms, node_id=3, role="broker", address=cluster.address(3), pid=77)
    assert 3 in model.apply([started], {}, 0, model.now_ms).nodes
    assert [node.obstacle for node in model.brokers] == ["", "", "waiting for a quorum"]
    assert "waiting for a quorum" in [fact.value for fact in inspect_node(model, model.nodes[3], model.now_ms).facts]
    assert model.notice is not None and model.notice.text.endswith("Broker 3 cannot finish starting without an active controller.")
    model.apply([replace(started, node_id=103, role="controller")], {}, 0, model.now_ms)
    cluster.elect(101)
    cluster.run(model, 100)
    assert model.nodes[3].obstacle == ""


def test_a_broker_that_starts_behind_a_cut_says_so(model: ClusterModel, cluster: SampleCluster) -> None:
    cluster.kill(3)
    cluster.isolate(3)
    cluster.run(model, 500)
    model.apply([ev.NodeStarted(at_ms=model.now_ms, node_id=3, role="broker", address=cluster.address(3), pid=77)], {}, 0, model.now_ms)
    assert model.nodes[3].obstacle == "cannot reach the controller"


def _deleted(*times_ms: float) -> list[ev.Event]:
    return [ev.TopicDeleted(at_ms=at_ms, node_id=101, topic=f"t{place}") for place, at_ms in enumerate(times_ms)]


def test_an_event_that_arrives_late_takes_its_place_in_time(model: ClusterModel) -> None:
    model.apply(_deleted(10, 30, 20, 30), {}, 0, 40)
    assert [row.link.name for row in model.timeline] == ["t0", "t2", "t1", "t3"]
    change = model.apply(_deleted(15), {}, 0, 50)
    assert (change.timeline_added, change.timeline_rewritten_from) == (1, 1)
    assert [(row.number, row.at_ms) for row in model.timeline] == list(enumerate([10, 15, 20, 30, 30]))


def test_rows_stay_at_the_end_after_the_machines_clock_was_set_back(model: ClusterModel) -> None:
    times_ms = [3 * LATE_MAX_MS, 10, 20]
    model.apply(_deleted(*times_ms), {}, 0, 40)
    assert [row.at_ms for row in model.timeline] == times_ms


def test_resets_and_changed_settings_are_rows(model: ClusterModel) -> None:
    moves = tuple(ev.OffsetMove("orders", number, 50, 7) for number in range(8))
    changes = ev.SettingChange("retention.ms", "7200000"), ev.SettingChange("segment.ms", None)
    secret = ev.SettingChange("ssl.key.password", "", is_sensitive=True)
    events = [
        ev.OffsetsReset(at_ms=1, node_id=1, group_id="billing", moves=moves),
        ev.OffsetsReset(at_ms=2, node_id=1, group_id="billing", moves=(ev.OffsetMove("orders", 0, 7, -1),)),
        ev.SettingsChanged(at_ms=3, node_id=101, kind="topic", name="orders", changes=changes),
        ev.SettingsChanged(at_ms=4, node_id=101, kind="broker", name="2", changes=(secret,)),
        ev.SettingsChanged(at_ms=5, node_id=101, kind="broker", name="", changes=changes[:1]),
    ]
    model.apply(events, {}, 0, 10)
    assert [(row.headline, row.link) for row in model.timeline] == [
        ("offsets reset for group billing", Link.group("billing")),
        ("offsets deleted for group billing", Link.group("billing")),
        ("configs changed for topic orders", Link.topic("orders")),
        ("configs changed for broker 2", Link.node(2)),
        ("cluster-wide broker configs changed", Link.cluster()),
    ]
    details = [row.detail for row in model.timeline]
    assert details[0].endswith("orders-5: 50 → 7, 2 more partitions") and details[1].endswith("orders-0: 7 → none")
    assert details[2:4] == ["retention.ms=7200000 · segment.ms reset to default", "ssl.key.password set (the value is hidden)"]
