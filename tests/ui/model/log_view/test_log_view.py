"""Tests for the log view's axis, viewport and lanes, without Qt."""

from fractions import Fraction

import pytest

from kafkalab.analysis.telemetry.ledger import GroupFetches, LedgerEntriesKey, LedgerEntriesLevel, LedgerKey, LedgerLevel
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry.levels import SegmentFacts
from kafkalab.engine.telemetry.outlines import EpochStart, TransactionRange, Truncation
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.log_view.geometry import Axis, LabelRows, round_up
from kafkalab.ui.model.log_view.lanes import Epoch, LogLane, RecordKind, cell_words, text_of
from kafkalab.ui.model.log_view.scenes import topic_scene
from kafkalab.ui.model.log_view.viewport import Fit, Viewport
from tests.support.window import telemetry_samples as samples
from tests.support.window.log_samples import ORDERS, cell, diverge, even_segments, quiet, scene_of, tell_entry, tell_log

HUGE = 2**63 - 1
OTHER = TopicPartition("orders", 1)


@pytest.fixture
def model() -> ClusterModel:
    made = ClusterModel()
    quiet(made)
    return made


def viewport_of(end: int, tail: int = 0) -> Viewport:
    viewport = Viewport()
    viewport.update({ORDERS: range(end)}, tail, 16)
    return viewport


def lane_of(model: ClusterModel, node_id: int) -> LogLane:
    return next(lane for make in scene_of(model).lanes if (lane := make()).node_id == node_id)


def kinds(lane: LogLane, *offsets: int) -> list[RecordKind | None]:
    return [lane.kind_at(offset) for offset in offsets]


# --- geometry ------------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("value", "rounded"), [(0, 1), (1, 1), (3, 5), (1_000, 1_000), (1_001, 2_000), (6_000, 10_000), (10**18 + 1, 2 * 10**18)]
)
def test_axes_are_round(value: int, rounded: int) -> None:
    assert round_up(value) == rounded


def test_each_cell_keeps_its_offset_where_floats_have_gaps() -> None:
    axis = Axis(HUGE - 16, 16, 100.0, 800.0)
    assert [axis.offset_at(axis.x_of(offset) + 1) for offset in range(axis.first, axis.end)] == list(range(HUGE - 16, HUGE))
    assert (axis.offset_at(-5), axis.offset_at(5_000), axis.x_of(0)) == (HUGE - 16, HUGE - 1, 100)
    assert [offset % 5 for offset in axis.ticks(150)] == [0, 0, 0]


def test_a_colliding_label_switches_side_then_row_then_is_hidden() -> None:
    rows = LabelRows(0, 300, 2)
    assert [rows.take(100, 150, 20) for _ in range(5)] == [(150, 0), (20, 0), (150, 1), (20, 1), None]
    assert LabelRows(0, 300).take(100, 250) is None


# --- viewport ------------------------------------------------------------------------------------------


def test_the_end_is_followed_until_the_user_moves_away_and_again_on_return() -> None:
    viewport = viewport_of(100)
    viewport.update({ORDERS: range(200)}, 0, 16)
    assert (viewport.first(ORDERS), viewport.span) == (186, 16)
    viewport.move(-50)
    viewport.update({ORDERS: range(300)}, 0, 16)
    assert (viewport.first(ORDERS), viewport.follows) == (136, False)
    viewport.move(10_000)
    viewport.update({ORDERS: range(400)}, 0, 16)
    assert (viewport.first(ORDERS), viewport.follows) == (386, True)


@pytest.mark.parametrize("end", [10**9, HUGE])
def test_zooming_from_the_whole_log_to_one_record_keeps_the_record_under_the_pointer(end: int) -> None:
    viewport, x = viewport_of(end), 271.0
    viewport.follow(Fit.WHOLE)
    axis = Axis(viewport.first(ORDERS), viewport.span, 0.0, 900.0)
    assert axis.first == 0 and axis.end >= end
    for _ in range(70):
        viewport.zoom(Fraction(1, 2), axis.share_at(x))
    assert (viewport.first(ORDERS), viewport.span) == (axis.offset_at(x), 1)
    for _ in range(140):
        viewport.zoom(Fraction(3, 2))
    assert (viewport.first(ORDERS), viewport.span, viewport.follows) == (0, axis.span, True)


def test_the_view_moves_to_the_log_start_when_retention_deletes_its_position() -> None:
    viewport = viewport_of(1_000)
    viewport.show(ORDERS, range(10, 12), 16)
    assert viewport.first(ORDERS) == 3
    viewport.update({ORDERS: range(500, 1_000)}, 0, 16)
    assert (viewport.first(ORDERS), viewport.follows) == (500, False)


def test_partitions_of_different_lengths_each_show_their_end() -> None:
    viewport = Viewport()
    viewport.update({ORDERS: range(12), OTHER: range(1_000_000)}, 0, 16)
    assert (viewport.first(ORDERS), viewport.first(OTHER)) == (0, 999_986)


def test_a_click_on_a_partition_that_has_left_the_view_moves_nothing() -> None:
    viewport = viewport_of(1_000)
    first = viewport.first(ORDERS)
    viewport.show(OTHER, range(3, 4), 16)
    viewport.reveal(OTHER, 3)
    assert (viewport.first(ORDERS), viewport.follows) == (first, True)


def test_the_tail_widens_at_once_and_narrows_late() -> None:
    viewport, spans = viewport_of(10**6), []
    for tail in (100, 1_000, 400, 100, 0):
        viewport.update({ORDERS: range(10**6)}, tail, 16)
        spans.append(viewport.span)
    assert spans == [200, 2_000, 2_000, 200, 16]


@pytest.mark.parametrize(("tail", "span"), [(20, 29), (26, 50)])
def test_the_tail_keeps_its_cells_while_they_fit(tail: int, span: int) -> None:
    viewport = Viewport()
    viewport.update({ORDERS: range(1_000)}, tail, 16, cells_max=29)
    assert viewport.span == span


def test_the_tail_fits_a_short_log() -> None:
    assert viewport_of(35, tail=5_000).span == 40


def test_a_burst_does_not_zoom_out_to_deleted_records(model: ClusterModel) -> None:
    tell_log(model, 114, start=100, segments=even_segments(114, 1))
    topic, viewport = model.topics["orders"], Viewport()
    topic.partitions = {0: topic.partitions[0]}
    topic.partitions[0].records.rate = 14
    scene = topic_scene(model, topic)
    viewport.update(scene.logs, scene.tail, 11, scene.tail_max)
    assert (viewport.first(ORDERS), viewport.span) == (100, 16)
    viewport.follow(Fit.WHOLE)
    assert viewport.first(ORDERS) == 0


@pytest.mark.integration
def test_the_tail_reaches_every_replica() -> None:
    samples.picture(model := ClusterModel())
    scene, viewport = scene_of(model), Viewport()
    viewport.update(scene.logs, scene.tail, 16)
    ends = [replica.log_end_offset for replica in model.topics["orders"].partitions[0].replicas.values()]
    assert viewport.first(ORDERS) < min(ends) < max(ends) < viewport.first(ORDERS) + viewport.span


# --- lanes ---------------------------------------------------------------------------------------------


def test_records_are_deleted_committed_or_not_replicated(model: ClusterModel) -> None:
    segments = even_segments(9_000, 3)
    tell_log(model, 9_000, high_watermark=8_000, segments=segments)
    assert RecordKind.DELETED not in [span.kind for span in lane_of(model, 1).spans]
    tell_log(model, 9_000, start=4_500, high_watermark=8_000, segments=segments)
    found = kinds(lane_of(model, 1), 0, 4_499, 4_500, 7_999, 8_000, 9_000)
    assert found == [RecordKind.DELETED, RecordKind.DELETED, RecordKind.REPLICATED, RecordKind.REPLICATED, RecordKind.UNREPLICATED, None]
    assert [mark.words for mark in scene_of(model).marks][:2] == ["high watermark 8,000", "log start 4,500"]


def test_segments_are_found_by_offset(model: ClusterModel) -> None:
    segments = (SegmentFacts(10, 20, 1, 1, False), SegmentFacts(20, 30, 1, 1, False), SegmentFacts(30, 30, 0, -1, True))
    tell_log(model, 30, segments=segments)
    lane = lane_of(model, 2)
    assert [lane.segment_at(offset) for offset in (9, 10, 19, 20, 30)] == [None, segments[0], segments[0], segments[1], None]
    assert lane.segments_within(20, 30) == segments[1:]


def test_segments_that_a_broker_leaves_out_are_named(model: ClusterModel) -> None:
    tell_log(model, 10_000, segments=even_segments(10_000, 1_000)[-256:])
    assert not lane_of(model, 1).omitted
    model.topics["orders"].partitions[0].replicas[1].segments = 1_000
    assert "744 older segments (details not shown): 0 to 7,439" in lane_of(model, 1).facts()


def test_only_acknowledged_records_of_a_divergent_tail_count_as_lost(model: ClusterModel) -> None:
    diverge(model)
    tell_entry(model, "lost", 8, 11)
    assert kinds(lane_of(model, 1), 7, 8, 10, 11, 12) == [
        RecordKind.REPLICATED,
        RecordKind.LOST,
        RecordKind.LOST,
        RecordKind.DOOMED,
        RecordKind.DOOMED,
    ]
    assert kinds(lane_of(model, 2), 8, 10) == [RecordKind.REPLICATED, RecordKind.UNREPLICATED], "other records at the same offsets"
    assert scene_of(model).epochs == [Epoch(0, 8, 0), Epoch(8, 11, 1)]


def test_losses_side_by_side_have_one_note(model: ClusterModel) -> None:
    diverge(model)
    tell_entry(model, "lost", 8, 11)
    (entry,) = model.ledger.lost(*ORDERS)
    entries = (entry._replace(start_offset=11, end_offset=13, records=2), entry)
    model.apply([], {LedgerEntriesKey(*ORDERS): LedgerEntriesLevel(entries=entries)}, 0, model.now_ms)
    assert "5 acknowledged records missing from the leader: 8 to 12" in lane_of(model, 1).facts()


def test_after_the_truncation_the_tail_is_shown_as_gone(model: ClusterModel) -> None:
    diverge(model)
    tell_entry(model, "lost", 8, 13)
    epochs, cut = (EpochStart(0, 0), EpochStart(1, 8)), Truncation(8, 13, model.now_ms)
    tell_log(model, 11, on=(1,), high_watermark=10, epochs=epochs, truncation=cut)
    lane = lane_of(model, 1)
    assert kinds(lane, 8, 12) == [RecordKind.REPLICATED, None]
    assert [span[:3] for span in lane.spans if span.is_gone] == [(8, 13, RecordKind.DOOMED), (8, 13, RecordKind.LOST)]
    assert not any(span.is_gone for span in lane_of(model, 2).spans)
    assert scene_of(model).logs[ORDERS] == range(13)
    of_leader = topic_scene(model, model.topics["orders"]).lanes[0]()
    assert "5 acknowledged records were lost: 8 to 12" in of_leader.facts()


def test_doubled_records_and_holes(model: ClusterModel) -> None:
    tell_log(model, 20, holes=((2, 4), (6, 7)))
    tell_entry(model, "duplicated", 10, 12)
    lane = lane_of(model, 1)
    assert [offset for offset in range(20) if lane.kind_at(offset) is RecordKind.HOLE] == [2, 3, 6]
    assert [offset for offset in range(20) if lane.kind_at(offset) is RecordKind.DOUBLED] == [10, 11]
    assert lane.kind_at(0, None, is_read=True) is RecordKind.HOLE
    assert lane.kind_at(0, cell(0, replaced_by=5)) is RecordKind.REPLACED


def test_a_record_that_was_read_tells_whether_it_is_in_a_transaction(model: ClusterModel) -> None:
    tell_log(model, 20, stable=(10, 7), transactions=(TransactionRange(2, 5, 6, True), TransactionRange(10, 14, 7, False)))
    lane = lane_of(model, 1)
    assert kinds(lane, 4, 5, 11, 14) == [RecordKind.ABORTED, RecordKind.REPLICATED, RecordKind.OPEN, RecordKind.REPLICATED]
    assert lane.kind_at(11, cell(11)) is RecordKind.REPLICATED, "of another producer"
    assert lane.kind_at(14, cell(14, transaction_status="open")) is RecordKind.OPEN
    assert "last stable offset 10" in [mark.words for mark in scene_of(model).marks]


@pytest.mark.parametrize(
    ("committed", "fetched", "expected"),
    [(2, (0, 3), [(2, False), (3, True)]), (-1, (2, 4), [(4, True)]), (3, (0, 2), [(3, False)])],
    ids=["commit is behind", "started at the latest offset", "fetch is reported late"],
)
def test_committed_and_fetched_offsets_are_separate(
    model: ClusterModel, committed: int, fetched: tuple[int, int], expected: list[tuple[int, bool]]
) -> None:
    tell_log(model, 4)
    group = model.groups["billing"]
    group.partitions[ORDERS].committed = committed
    model.apply([], {LedgerKey("orders"): LedgerLevel(fetches=(GroupFetches("billing", ((0, *fetched),)),))}, 0, model.now_ms + 1_000)
    assert [(pin.offset, pin.is_position) for pin in scene_of(model).pins] == expected
    group.partitions[ORDERS].member_id = ""
    assert not any(pin.is_position for pin in scene_of(model).pins)


def test_an_isolated_follower_is_shown_in_the_isr_until_it_is_removed() -> None:
    cluster = quiet(model := ClusterModel())
    cluster.isolate(1, 2)
    cluster.run(model, 500)
    assert "not responding" in lane_of(model, 2).detail and "in the ISR" in lane_of(model, 2).facts()
    diverge(model)
    assert [lane_of(model, node_id).is_in_isr for node_id in (1, 2, 3)] == [False, True, True]


def test_the_lanes_name_replicas_that_are_offline_or_eligible() -> None:
    samples.elr_story(model := ClusterModel())
    lanes = [make() for make in scene_of(model).lanes]
    assert any("offline" in lane.detail and lane.figures == "eligible to lead" for lane in lanes)
    lane = topic_scene(model, model.topics["orders"]).lanes[0]()
    assert "eligible leaders: " in lane.figures and any("offline at" in mark.words for mark in lane.marks)


@pytest.mark.parametrize(
    ("data", "text"), [("주문".encode(), "주문"), ("주문".encode()[:-1], "주"), (b"\xff\x00", "ff 00"), (b"\xe2", "e2")]
)
def test_keys_are_text_or_hex(data: bytes, text: str) -> None:
    assert text_of(data) == text


@pytest.mark.integration
def test_an_empty_key_and_a_high_watermark_out_of_sight_are_named(model: ClusterModel) -> None:
    tell_log(model, 100)
    assert cell_words(cell(0, key=b"")) == '""'
    assert [mark.words for mark in scene_of(model).marks if mark.is_urgent] == ["high watermark 100"]
