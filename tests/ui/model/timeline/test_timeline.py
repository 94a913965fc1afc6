"""Tests for event descriptions in the timeline."""

from typing import Any

import pytest

from kafkalab.engine.telemetry import events as ev
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.changes import Part
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.timeline import rows as timeline_rows
from tests.support.annotations import written_types
from tests.support.window import telemetry_samples as samples


@pytest.mark.integration
def test_timeline_text_for_a_failover() -> None:
    model = ClusterModel()
    samples.picture(model)
    said = [(row.headline, row.detail) for row in model.timeline[-6:]]
    assert said[0] == ("broker 2 killed", "by you · 9 replicas offline")
    assert said[1] == ("broker 2 fenced", "by controller 102 · no heartbeat for 1,527 ms (broker.session.timeout.ms)")
    assert (
        "orders-1 leader 2 → 3, epoch 4 → 5, ISR 2, 3, 1 → 3, 1",
        "broker 2 was fenced · leaderless for 1.540 s · elected from the ISR",
    ) in said
    assert ("payments-0, payments-2, clicks-2: new leaders 3, 1, 3", "same cause as orders-1") in said
    assert model.timeline[-1].tone is Tone.OK
    numbers = [row.number for row in model.timeline]
    assert numbers == list(range(len(numbers)))


def test_rewritten_and_added_rows_are_distinguished() -> None:
    model = ClusterModel()

    def changed(partition: int, at_ms: float) -> ev.PartitionChanged:
        return ev.PartitionChanged(
            at_ms=at_ms,
            node_id=102,
            topic="orders",
            partition=partition,
            old_leader=2,
            new_leader=3,
            old_leader_epoch=4,
            new_leader_epoch=5,
            old_isr=(2, 3),
            new_isr=(3,),
            cause="broker 2 was fenced",
        )

    change = model.apply([changed(0, 1.0), changed(1, 2.0)], {}, 0, 10.0)
    assert (change.timeline_added, change.timeline_rewritten_from, change.timeline_removed) == (2, -1, 0)
    change = model.apply([changed(2, 3.0)], {}, 0, 11.0)
    assert (change.timeline_added, change.timeline_rewritten_from) == (0, 1)
    assert model.timeline[1].headline == "orders-1, orders-2: new leaders 3, 3"
    assert model.timeline[1].count == 2
    change = model.apply([changed(3, 5_000.0)], {}, 0, 5_000.0)
    assert change.timeline_added == 1, "too late to join"


def test_the_timeline_is_bounded_and_reports_what_it_removed(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(timeline_rows, "ROWS_MAX", 1_000)
    monkeypatch.setattr(timeline_rows, "ROWS_REMOVED_AT_ONCE", 100)
    model = ClusterModel()
    paused = [ev.NodePaused(at_ms=float(at), node_id=7, cause="you") for at in range(1_001)]
    change = model.apply(paused, {}, 0, 1.0)
    assert change.timeline_removed == 100 == model.timeline_removed
    assert len(model.timeline) == 901
    assert model.timeline[0].number == 100
    assert Part.TIMELINE in change


def test_every_engine_event_has_timeline_text() -> None:
    model = ClusterModel()
    values = {"int": 3, "float": 3.0, "str": "word", "bool": True, "ResourceKind": "group", "tuple[int, ...]": (1, 2)}
    values |= {"tuple[SettingChange, ...]": (ev.SettingChange("a", "b"),), "tuple[OffsetMove, ...]": (ev.OffsetMove("t", 0, 2, 1),)}
    values |= {"tuple[tuple[str, int], ...]": (("share.version", 2),), "tuple[str, ...]": ("a", "b"), "int | None": 9}
    kinds = [kind for kind in vars(ev).values() if isinstance(kind, type) and issubclass(kind, ev.Event) and kind is not ev.Event]
    assert len(kinds) > 20
    for kind in kinds:
        fields = {name: values[written] for name, written in written_types(kind).items()}
        model.apply([kind(**fields)], {}, 0, 10.0)  # type: ignore[arg-type]
    assert len({row.kind for row in model.timeline}) >= len(kinds) - 2
    assert all(row.headline for row in model.timeline)


def test_a_damaged_log_is_not_merged_with_routine_recoveries() -> None:
    model = ClusterModel()
    for kept in ((), ("0.log.damaged",)):
        event = ev.LogRecovered(at_ms=1.0, node_id=1, topic="orders", partition=0, log_end_offset=7, cut_bytes=90, kept_files=kept)
        model.apply([event], {}, 0, 1.0)
    assert model.timeline[1].headline.endswith("damaged log truncated to offset 7")


def group_moves(at_ms: float, old: str, new: str, generation: int, cause: str, members: int = 3) -> ev.GroupStateChanged:
    return ev.GroupStateChanged(
        at_ms=at_ms, node_id=1, group_id="billing", old_state=old, new_state=new, generation=generation, cause=cause, members=members
    )


def test_a_rebalance_has_one_row_for_its_course_and_one_for_its_end() -> None:
    model = ClusterModel()
    preparing, completing = "PreparingRebalance", "CompletingRebalance"
    model.apply([group_moves(1.0, "Empty", preparing, 0, "member a joined", 1)], {}, 0, 1.0)
    assert [row.headline for row in model.timeline] == ["billing is rebalancing, generation 0"]
    story = [
        group_moves(2.0, preparing, completing, 1, "all members joined", 1),
        group_moves(3.0, completing, preparing, 1, "member b joined", 2),
        group_moves(2_004.0, preparing, completing, 2, "all members joined", 2),
        group_moves(2_005.0, completing, "Stable", 2, "leader a assigned it", 2),
    ]
    model.apply(story, {}, 0, 2_010.0)
    assert [(row.headline, row.detail) for row in model.timeline] == [
        ("billing rebalancing, generation 0 → 2", "member a joined, member b joined · 2 members"),
        (
            "billing is stable, generation 2",
            "leader a assigned it · 2 members · rebalance took 2,004 ms",
        ),
    ]
    model.apply([group_moves(9_000.0, "Stable", preparing, 2, "member b left", 1)], {}, 0, 9_000.0)
    assert model.timeline[-1].headline == "billing is rebalancing, generation 2", "the next one has a row of its own"


def _joined(topic: str, partition: int, at_ms: float = 1.0) -> ev.PartitionChanged:
    """Broker 2 joins the ISR of a partition that broker 1 leads."""
    return ev.PartitionChanged(
        at_ms=at_ms,
        node_id=101,
        topic=topic,
        partition=partition,
        old_leader=1,
        new_leader=1,
        old_leader_epoch=2,
        new_leader_epoch=2,
        old_isr=(1,),
        new_isr=(1, 2),
        cause="replica 2 caught up",
    )


def test_a_replica_that_joins_the_isr_after_a_truncation_is_shown_below_it() -> None:
    model = ClusterModel()

    cut = ev.LogTruncated(at_ms=3.0, node_id=2, topic="orders", partition=0, from_offset=9, to_offset=5, cause="broker 1 leads")
    model.apply([_joined("orders", 1, 1.0), _joined("orders", 2, 2.0), cut, _joined("orders", 0, 4.0)], {}, 0, 5.0)
    assert [row.headline for row in model.timeline] == [
        "orders-1, orders-2: node 2 joined the ISR",
        "orders-0 on node 2: log truncated to offset 5",
        "orders-0 ISR 1 → 1, 2",
    ]


@pytest.mark.parametrize("bytes_after", [400, 1_010])
def test_compactions_report_freed_space_only_if_there_is_some(bytes_after: int, snapshot) -> None:
    model = ClusterModel()
    stats = {"bytes_before": 1_000, "bytes_after": bytes_after, "records_dropped": 0, "first_dirty_offset": 0, "duration_ms": 1.0}
    model.apply([ev.LogCompacted(at_ms=1.0, node_id=1, topic="orders", partition=index, **stats) for index in (0, 1)], {}, 0, 2.0)
    assert [(row.headline, row.detail) for row in model.timeline] == snapshot


def test_many_partitions_of_one_topic_are_counted_and_topics_of_the_host_left_out() -> None:
    model = ClusterModel()

    model.expect_node(2, is_broker=True, is_controller=False)
    model.apply([_joined("__consumer_offsets", number) for number in range(50)], {}, 0, 1.0)
    model.apply([_joined("__kafkalab_ready", 0)], {}, 0, 1.0)
    model.apply([ev.TopicCreated(at_ms=1.0, node_id=101, topic="__kafkalab_ready", partitions=1, replication_factor=3)], {}, 0, 1.0)
    assert [(row.headline, row.detail) for row in model.timeline] == [
        ("50 partitions of __consumer_offsets: broker 2 joined the ISR", "replica 2 caught up · 50 partitions")
    ]


def test_brokers_that_are_not_started_are_shown_with_what_is_missing() -> None:
    model = ClusterModel()
    model.apply([ev.BrokersAbsent(at_ms=1.0, node_id=-1, broker_ids=(2, 3), cost="4 partitions are only there")], {}, 0, 1.0)
    assert [(row.headline, row.detail) for row in model.timeline] == [("brokers 2, 3 were not started", "4 partitions are only there")]


def test_topics_that_cannot_be_created_share_a_row_for_one_cause() -> None:
    model = ClusterModel()

    def failed(topic: str, node_id: int = 1, cause: str = "default.replication.factor is 3, but the cluster has only 1 broker") -> ev.Event:
        return ev.TopicCreationFailed(at_ms=1.0, node_id=node_id, topic=topic, cause=cause)

    model.apply([failed("orders")], {}, 0, 1.0)
    model.apply([failed("orders", node_id=2), failed("bills"), failed("a.b", cause="it collides with a_b")], {}, 0, 1.0)
    assert [(row.headline, row.detail) for row in model.timeline] == [
        (
            "cannot create topics requested by clients: orders, bills",
            "default.replication.factor is 3, but the cluster has only 1 broker",
        ),
        ("topic a.b was requested by a client but cannot be created", "it collides with a_b"),
    ]


def test_how_a_leader_was_elected_and_where_replicas_move() -> None:
    model = ClusterModel()

    def changed(at_ms: float, **fields: Any) -> ev.PartitionChanged:
        plain: dict[str, Any] = {
            "old_leader": 1,
            "new_leader": 1,
            "old_leader_epoch": 4,
            "new_leader_epoch": 4,
            "old_isr": (1, 2),
            "new_isr": (1, 2),
            "cause": "broker 2 was fenced",
        }
        return ev.PartitionChanged(at_ms=at_ms, node_id=102, topic="orders", partition=0, **(plain | fields))

    def moved(at_ms: float, state: str, **fields: Any) -> ev.ReassignmentChanged:
        plain: dict[str, Any] = {"old_replicas": (1, 2), "new_replicas": (3, 1, 2), "adding": (3,), "removing": (1, 2)}
        return ev.ReassignmentChanged(
            at_ms=at_ms, node_id=102, topic="orders", partition=0, state=state, cause="it was asked for", **(plain | fields)
        )

    model.apply(
        [
            changed(1.0, new_isr=(1,), new_elr=(2,)),
            changed(5_000.0, old_leader=-1, new_leader=2, old_isr=(), new_isr=(2,), election="elr", cause="broker 2 was unfenced"),
            changed(9_000.0, old_leader=-1, new_leader=2, old_isr=(), new_isr=(2,), election="unclean", cause="an operator asked"),
            moved(12_000.0, "started"),
            moved(13_000.0, "done", new_replicas=(3,), adding=(), removing=()),
        ],
        {},
        0,
        14_000.0,
    )
    said = [(row.headline, row.detail) for row in model.timeline]
    assert said[0] == ("orders-0 ISR 1, 2 → 1", "broker 2 was fenced · still eligible to lead: {2}")
    assert said[1][1].startswith("broker 2 was unfenced · elected from the ELR") and "lost" not in said[1][1]
    assert said[2][1].startswith("an operator asked · unclean: records may be lost")
    assert said[3:] == [
        ("orders-0 is moving from node 1, node 2 to node 3", "it was asked for"),
        ("orders-0 was reassigned: replicas {3}", "it was asked for"),
    ]
