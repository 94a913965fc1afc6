"""Tests for share groups in the UI, live and rewound."""

import time
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path
from random import Random

import pytest
from PySide6.QtWidgets import QApplication

from kafkalab.engine.common.acknowledgements import AcknowledgeType
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry.levels import GroupKey, GroupLevel, GroupMemberLevel
from kafkalab.engine.telemetry.share import DeliveryCounts, InFlightKey, InFlightLevel, RangeInFlight, Setback
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.listings.ledger_words import count_words, given_up_count
from kafkalab.ui.model.log_view.lanes import RecordKind
from kafkalab.ui.model.log_view.scenes import replica_scene
from kafkalab.ui.shell.parts.stage import GROUP
from tests.support.clusters.share_lab import share_lab
from tests.support.waiting import wait_for
from tests.support.window.accessibility import obstacles
from tests.support.window.live_window import WindowHost
from tests.support.window.rewinding import RewindJudge, hand_fed_window
from tests.support.window.telemetry_samples import SampleCluster, TopicSpec

pytestmark = pytest.mark.qt_log_ignore("This plugin does not support")


@pytest.mark.integration
def test_the_lane_of_a_share_group_has_the_states_of_its_leaders_epoch() -> None:
    model, cluster = ClusterModel(), SampleCluster(topics=[TopicSpec("orders", 1)])
    cluster.run(model, 2_000)
    partition = model.partition("orders", 0)
    member = GroupMemberLevel(member_id="m", instance_id=None, client_id="ann", client_host="", assignment=(("orders", 0),))
    facts = {"coordinator_id": 1, "state": "Stable", "generation": 1, "protocol_type": "share", "protocol": "simple", "leader_id": ""}
    start = partition.high_watermark - 6
    flight = InFlightLevel(
        leader_epoch=partition.leader_epoch,
        start_offset=start,
        end_offset=start + 4,
        lock_duration_ms=30_000,
        delivery_limit=5,
        ranges=(
            RangeInFlight(start, start, "available", 1),
            RangeInFlight(start + 1, start + 2, "acknowledged", 1),
            RangeInFlight(start + 3, start + 3, "acquired", 2, "m", "ann", round(model.now_ms) + 13_000),
        ),
        setbacks=(Setback(0, start - 1, start - 1, "released", 5, "ann", True),),
    )
    levels = {
        GroupKey("cooks"): GroupLevel(**facts, members=(member,), group_type="share"),
        InFlightKey(partition.leader, "cooks", "orders", 0): flight,
    }
    model.apply([], levels, 0, model.now_ms + 1_000)
    lane = replica_scene(model, partition).lanes[-1]()
    kinds = [RecordKind.GIVEN_UP, RecordKind.RETURNED, RecordKind.SETTLED, RecordKind.SETTLED, RecordKind.HELD, RecordKind.UNREAD]
    assert lane.title == "cooks" and [lane.kind_at(offset) for offset in range(start - 1, start + 5)] == kinds
    assert lane.labelled_at(start + 3).label == ("ann", "12 s ×2") and model.groups["cooks"].lag == 4
    assert lane.kind_at(start - 2) is RecordKind.OUTCOME_UNKNOWN
    rejected = Setback(0, start - 3, start - 3, "rejected", 1, "ann", True)
    flight = replace(flight, given_up=(rejected, *flight.setbacks), outcomes_from=start - 4, counts=DeliveryCounts(rejected=1, exhausted=1))
    model.apply([], {InFlightKey(partition.leader, "cooks", "orders", 0): flight}, 0, model.now_ms)
    lane = replica_scene(model, partition).lanes[-1]()
    assert [lane.kind_at(start - back) for back in (5, 4, 3)] == [RecordKind.OUTCOME_UNKNOWN, RecordKind.SETTLED, RecordKind.GIVEN_UP]
    assert count_words(given_up_count(model, model.groups["cooks"])) == "at least 2"
    partition.leader_epoch += 1
    assert replica_scene(model, partition).lanes[-1]().kind_at(start + 3) is RecordKind.UNREAD


@pytest.mark.thorough
def test_the_pages_of_a_real_share_group_rewind(qapp: QApplication, tmp_path: Path) -> None:
    with share_lab(lock_ms=60_000) as (lab, join, write), hand_fed_window(WindowHost(lab), tmp_path) as window:
        reader, judge, model = lab.hub.open_reader(), RewindJudge(window), window.cluster

        def pump_until(holds: Callable[[], object]) -> None:
            def look() -> object:
                window.apply(window.history.apply(*reader.drain(), time.time() * 1000))
                QApplication.processEvents()
                return holds()

            wait_for(look, "the window")

        def lag_is(lag: int, committed: int) -> Callable[[], bool]:
            place = TopicPartition("jobs", 0)
            return lambda: (
                "g" in model.groups and (model.groups["g"].lag, model.groups["g"].partitions[place].sampled[0]) == (lag, committed)
            )

        try:
            ann, bob = join("ann"), join("bob")
            write()
            assert ann.take(max_records=2, share_acquire_mode=1) + bob.take(max_records=3, share_acquire_mode=1) == [(0, 1, 1), (2, 4, 1)]
            bob.acknowledge((2, 2, AcknowledgeType.ACCEPT), (3, 3, AcknowledgeType.RELEASE))
            pump_until(lag_is(9, 0))
            window.show_link(Link.group("g"))
            window.stage.show_page(GROUP, "in_flight")
            tab = window.stage.tab.content()
            assert [(row.offsets.state, row.offsets.client_id) for row in tab.panel.source.rows] == [
                ("acquired", "ann"),
                ("acknowledged", ""),
                ("available", ""),
                ("acquired", "bob"),
            ]
            assert "1 accepted · 1 released" in tab.counts.text() and not obstacles(tab)
            window.context.registry.refresh()
            assert not window.context.registry["groups.remove_members"].isEnabled()
            judge.watch()
            window.history.take_checkpoint()
            ann.acknowledge((0, 1, AcknowledgeType.ACCEPT))
            pump_until(lag_is(7, 3))
            judge.watch()
        finally:
            reader.close()
        assert judge.compare(Random(1))
