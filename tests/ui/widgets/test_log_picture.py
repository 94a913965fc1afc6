"""Tests for mouse and keyboard input in the log view."""

from fractions import Fraction
from functools import partial
from pathlib import Path

import pytest
from PySide6.QtCore import QPoint, QPointF, Qt, QVariantAnimation
from PySide6.QtGui import QWheelEvent
from PySide6.QtWidgets import QApplication
from pytestqt.qtbot import QtBot

from kafkalab.analysis.log_cells import Cells
from kafkalab.engine.telemetry.levels import SegmentFacts
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.log_view.lanes import KIND_WORDS, RecordKind, Spot
from kafkalab.ui.model.log_view.scenes import topic_scene
from kafkalab.ui.model.log_view.viewport import Fit
from kafkalab.ui.theme.tokens import DARK, LIGHT, TOPIC_COLOURS, Theme
from kafkalab.ui.widgets.figures.shapes import Text
from kafkalab.ui.widgets.log_picture.drawing import NOTES_HEIGHT
from kafkalab.ui.widgets.log_picture.overview import Overview
from kafkalab.ui.widgets.log_picture.view import LogPicture
from kafkalab.ui.widgets.log_strip.looks import record_looks
from kafkalab.ui.widgets.pictures import write_picture
from tests.support.window import telemetry_samples as samples
from tests.support.window.gestures import pinch
from tests.support.window.log_samples import ORDERS, cell, diverge, even_segments, quiet, scene_of, tell_entry, tell_log

pytestmark = pytest.mark.qt_log_ignore("This plugin does not support")
LEFT, Key = Qt.MouseButton.LeftButton, Qt.Key
BEYOND_FLOATS = 2**60 + 1


@pytest.fixture
def picture(qtbot: QtBot) -> LogPicture:
    quiet(model := ClusterModel())
    tell_log(model, 100)
    made = LogPicture(model, partial(scene_of, model))
    qtbot.addWidget(made)
    made.set_reduce_motion(True)
    made.resize(1_000, 300)
    made.show()
    return made


def point_of(picture: LogPicture, offset: int, row: int = 0) -> QPoint:
    return picture.lanes[row].box(offset, offset + 1).center().toPoint()


def colour_at(picture: LogPicture, point: QPoint) -> str:
    return picture.grab().toImage().pixelColor(point).name()


def turn_wheel(picture: LogPicture, point: QPoint, delta: int, keys: Qt.KeyboardModifier = Qt.KeyboardModifier.NoModifier) -> None:
    at, phase = QPointF(point), Qt.ScrollPhase.NoScrollPhase
    QApplication.sendEvent(picture, QWheelEvent(at, at, QPoint(), QPoint(0, delta), Qt.MouseButton.NoButton, keys, phase, False))


@pytest.mark.parametrize("theme", [DARK, LIGHT], ids=["dark", "light"])
def test_records_are_painted_in_the_topics_colour(picture: LogPicture, theme: Theme) -> None:
    picture.set_theme(theme)
    assert colour_at(picture, point_of(picture, 95) - QPoint(0, 10)) == "#0072b2"


def test_a_click_chooses_the_exact_record_and_holds_the_picture(qtbot: QtBot, picture: LogPicture) -> None:
    picture.apply_change(tell_log(picture.model, BEYOND_FLOATS + 4))
    with qtbot.waitSignal(picture.record_chosen) as chosen:
        qtbot.mouseClick(picture, LEFT, pos=point_of(picture, BEYOND_FLOATS, 1))
    assert chosen.args == [Spot(ORDERS, 2, BEYOND_FLOATS)]
    picture.apply_change(tell_log(picture.model, BEYOND_FLOATS + 500))
    assert "offset 1,152,921,504,606,846,977" in picture.tip_at(QPointF(point_of(picture, BEYOND_FLOATS)))


def test_the_wheel_zooms_around_the_pointer_and_a_drag_moves(qtbot: QtBot, picture: LogPicture) -> None:
    point, span = point_of(picture, 92), picture.viewport.span
    turn_wheel(picture, point, 180)
    axis = picture.lanes[0].axis
    assert (axis.span, axis.offset_at(point.x())) == (span // 2, 92)
    qtbot.mousePress(picture, LEFT, pos=point)
    qtbot.mouseMove(picture, point + QPoint(round(2 * axis.step), 0))
    qtbot.mouseRelease(picture, LEFT, pos=point + QPoint(round(2 * axis.step), 0))
    assert (picture.lanes[0].axis.first, picture.chosen) == (axis.first - 2, None)


def test_a_pinch_zooms_around_the_fingers(picture: LogPicture) -> None:
    point, span = point_of(picture, 92), picture.viewport.span
    pinch(picture, 1, at=point)
    axis = picture.lanes[0].axis
    assert (axis.span, axis.offset_at(point.x())) == (span // 2, 92)


def test_the_keyboard_navigates_from_the_whole_log_to_record_bytes(qtbot: QtBot, picture: LogPicture) -> None:
    picture.apply_change(tell_log(picture.model, 10**9, segments=even_segments(10**9, 1_000)))
    qtbot.keyClick(picture, Key.Key_0)
    assert picture.lanes[0].axis.first == 0 and picture.lanes[0].axis.end >= 10**9
    for key in (Key.Key_Left, Key.Key_Return, Key.Key_Left, Key.Key_Down):
        qtbot.keyClick(picture, key)
    with qtbot.waitSignal(picture.record_opened) as opened:
        qtbot.keyClick(picture, Key.Key_Return)
    assert opened.args == [Spot(ORDERS, 2, 10**9 - 2)]
    qtbot.keyClick(picture, Key.Key_Home)
    assert (picture.lanes[0].axis.first, picture.viewport.follows) == (0, False)
    qtbot.keyClick(picture, Key.Key_End)
    assert picture.lanes[0].axis.has_cells and picture.lanes[0].axis.end > 10**9


def test_one_doubled_record_shows_among_a_billion(picture: LogPicture) -> None:
    tell_log(picture.model, 10**9)
    tell_entry(picture.model, "duplicated", 500_000_000, 500_000_001)
    picture.refresh()
    picture.follow(Fit.WHOLE)
    box = picture.lanes[0].box(500_000_000, 500_000_001)
    assert colour_at(picture, QPoint(int(box.center().x()), int(box.center().y()))) == DARK.error


def test_a_compacted_segment_shows_the_share_that_was_removed(picture: LogPicture) -> None:
    segments = (SegmentFacts(0, 8_000, 10, 1, False, 4_000), SegmentFacts(8_000, 10_000, 10, 1, True))
    picture.apply_change(tell_log(picture.model, 10_000, segments=segments))
    picture.follow(Fit.WHOLE)
    bottom = [colour_at(picture, point_of(picture, offset) + QPoint(0, 14)) for offset in (3_900, 4_100, 9_000)]
    assert bottom == [DARK.off, DARK.panel, DARK.panel]
    assert "active segment at offset 8,000" in picture.tip_at(QPointF(point_of(picture, 9_000)))
    assert picture.tip_at(QPointF(1, 1)) == ""


def test_the_overview_moves_the_picture(qtbot: QtBot, picture: LogPicture) -> None:
    overview = Overview(picture)
    qtbot.addWidget(overview)
    overview.resize(400, 22)
    qtbot.mouseClick(overview, LEFT, pos=QPoint(100, 10))
    assert picture.lanes[0].axis.first + picture.viewport.span // 2 == 25
    qtbot.mouseClick(overview, LEFT, pos=QPoint(399, 10))
    assert picture.viewport.follows


@pytest.mark.parametrize("is_reduced", [False, True])
def test_cells_glide_unless_motion_is_reduced(picture: LogPicture, is_reduced: bool) -> None:
    picture.set_reduce_motion(is_reduced)
    picture.apply_change(tell_log(picture.model, 102))
    (glide,) = picture.findChildren(QVariantAnimation)
    assert (glide.state() is QVariantAnimation.State.Running) is not is_reduced
    assert not picture.grab().isNull()


def test_the_svg_has_keys_and_words_as_text(picture: LogPicture, tmp_path: Path) -> None:
    diverge(picture.model)
    tell_entry(picture.model, "lost", 8, 13)
    picture.refresh()
    picture.set_cells({(ORDERS, 1): Cells((cell(8, key=b"<\n"),), 8, 9, False)})
    write_picture(picture, tmp_path / "log.svg", "Log")
    svg = (tmp_path / "log.svg").read_text(encoding="utf-8")
    for words in ("&lt;\\n", "5 acknowledged records missing from the leader", "acknowledged, but lost", "high watermark 10"):
        assert words in svg
    assert "not fully replicated: 10" in picture.facts()[1][1][2]


def test_only_visible_lanes_are_created_and_the_wheel_scrolls_them(qtbot: QtBot) -> None:
    samples.running(model := ClusterModel(), topics=(samples.TopicSpec("orders", 12, 1),))
    picture = LogPicture(model, lambda: topic_scene(model, model.topics["orders"]))
    qtbot.addWidget(picture)
    picture.resize(900, 270)
    picture.show()
    assert [lane.row for lane in picture.lanes] == [0, 1, 2]
    turn_wheel(picture, QPoint(500, 40), -120)
    assert picture.lanes[0].row > 0
    picture.set_selection(Link.of_partition("orders", 11))
    picture.grab()
    names = [region.rect for region in picture.regions]
    assert picture.lanes[-1].row == 11 and names[0].bottom() < names[1].top(), "three lines of words have room beside one replica"


def test_cells_show_values_that_fit(picture: LogPicture, tmp_path: Path) -> None:
    cells = (cell(95, key=b"ann", value=b"tea"), cell(96, key=b"bob", value=b"coffee with milk and sugar"))
    picture.set_cells({(ORDERS, 1): Cells(cells, 95, 97, False)})
    write_picture(picture, tmp_path / "log.svg", "Log")
    svg = (tmp_path / "log.svg").read_text(encoding="utf-8")
    assert all(f">{text}<" in svg for text in ("95  ann", "tea", "96  bob"))
    assert "sugar" not in svg


@pytest.mark.parametrize("end", [105, 10**6, 2**62])
def test_a_record_has_a_cell_only_with_its_whole_offset(picture: LogPicture, end: int) -> None:
    picture.apply_change(tell_log(picture.model, end, segments=even_segments(end, 1)))
    picture.show_offsets(ORDERS, range(end - 1, end))
    assert picture.lanes[0].axis.has_cells
    while picture.lanes[0].axis.has_cells:
        strip = picture.lanes[0].strip()
        texts = [figure.text for figure in strip.figures if isinstance(figure, Text)]
        assert texts == [f"{cell.offset:,}" for cell in strip.cells]
        picture.zoom(Fraction(21, 20))
    assert not picture.lanes[0].strip().cells


def test_a_pin_out_of_view_has_a_label_that_leads_to_it(qtbot: QtBot) -> None:
    quiet(model := ClusterModel())
    tell_log(model, 1_000)
    model.groups["billing"].partitions[ORDERS].committed = 500
    model.apply([], {}, 0, model.now_ms + 1_000)
    picture = LogPicture(model, lambda: scene_of(model))
    qtbot.addWidget(picture)
    picture.resize(1_000, 300)
    picture.show()
    picture.show_offsets(ORDERS, range(900, 901))
    picture.grab()
    lane = picture.lanes[-1]
    qtbot.mouseClick(picture, LEFT, pos=QPoint(int(lane.axis.left) + 20, int(lane.line.bottom) + NOTES_HEIGHT + 7))
    assert picture.lanes[0].axis.first < 500 < picture.lanes[0].axis.end


@pytest.mark.parametrize("topic", range(-1, len(TOPIC_COLOURS)))
def test_replication_and_group_progress_share_no_colour_or_word(topic: int) -> None:
    replication = (RecordKind.REPLICATED, RecordKind.UNREPLICATED)

    def colours(kinds: tuple[RecordKind, ...]) -> set[str]:
        return {record_looks(topic)[kind].outline or record_looks(topic)[kind].fill for kind in kinds}

    assert colours(replication).isdisjoint(colours((RecordKind.SETTLED, RecordKind.UNREAD)))
    assert not any("commit" in KIND_WORDS[kind] for kind in replication)
