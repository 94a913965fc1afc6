"""Tests for the inspector's rows when names and values do not fit."""

from collections.abc import Iterator

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtGui import QContextMenuEvent, QGuiApplication
from PySide6.QtWidgets import QApplication, QLabel, QMenu, QScrollArea, QWidget
from pytestqt.qtbot import QtBot

from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry import levels as lv
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.shell.inspection.fact_row import FactRow, breakable
from kafkalab.ui.shell.inspection.inspector import InspectorPanel
from kafkalab.ui.shell.parts.selection import Selection
from kafkalab.ui.widgets.actions import ActionRegistry
from tests.support.window import telemetry_samples as samples

pytestmark = pytest.mark.qt_log_ignore("This plugin does not support")

MEMBER = "warehouse-projection-service-ca32db5c-3b01-4575-8c81-7009ed14f6ca"
NARROW = 232


@pytest.fixture
def panel(qtbot: QtBot, model: ClusterModel, selection: Selection, registry: ActionRegistry) -> Iterator[InspectorPanel]:
    """A narrow inspector that shows a group. The group's only member has a 66-character id."""
    cluster = samples.running(model)
    member = lv.GroupMemberLevel(member_id=MEMBER, instance_id=MEMBER, client_id="w", client_host="127.0.0.1", assignment=())
    group = lv.GroupLevel(
        coordinator_id=2, state="Stable", generation=3, protocol_type="consumer", protocol="range", leader_id=MEMBER, members=(member,)
    )
    joined = ev.GroupStateChanged(
        at_ms=cluster.now_ms, node_id=2, group_id="shelves", old_state="Empty", new_state="Stable", generation=3, members=1,
        cause=f"member {MEMBER} joined",
    )  # fmt: skip
    model.apply([joined], {lv.GroupKey("shelves"): group}, 0, cluster.now_ms)
    panel = InspectorPanel(model, selection, registry)
    qtbot.addWidget(panel)
    panel.resize(NARROW, 700)
    panel.show()
    selection.select(Link.group("shelves"))
    panel.refresh(model.now_ms)
    QApplication.processEvents()
    yield panel


def _row(panel: InspectorPanel, label: str) -> FactRow:
    return next(row for row in panel.findChildren(FactRow) if row.fact is not None and row.fact.label == label and row.isVisible())


def test_a_long_id_does_not_push_its_value_out_of_view(panel: InspectorPanel) -> None:
    (scroll,) = panel.findChildren(QScrollArea)
    edge = scroll.viewport().mapToGlobal(QPoint(scroll.viewport().width(), 0)).x()
    for label in panel.findChildren(QLabel):
        if label.isVisible():
            assert label.mapToGlobal(QPoint(label.width(), 0)).x() <= edge, label.text()
    assert [child.text() for child in _row(panel, "generation").findChildren(QLabel)] == ["generation", "3"]


def test_a_long_name_and_its_value_share_the_row_and_are_whole_in_tip_and_copy(panel: InspectorPanel) -> None:
    row = _row(panel, MEMBER)
    name, value = row.findChildren(QLabel)
    assert value.text() == "idle"
    assert name.text().startswith("ware") and name.text().endswith("f6ca") and name.text() != MEMBER
    assert MEMBER in name.toolTip()
    assert name.geometry().right() < value.geometry().left()

    QApplication.sendEvent(row, QContextMenuEvent(QContextMenuEvent.Reason.Mouse, QPoint(5, 5), row.mapToGlobal(QPoint(5, 5))))
    (menu,) = row.findChildren(QMenu)
    next(action for action in menu.actions() if action.text() == "Copy name and value").trigger()
    assert QGuiApplication.clipboard().text() == f"{MEMBER}\tidle"
    menu.close()


def test_a_cause_with_a_long_id_is_wrapped(panel: InspectorPanel) -> None:
    row = _row(panel, "cause")
    words = next(label for label in row.findChildren(QLabel) if label.wordWrap())
    assert words.text().replace("\u200b", "") == f"member {MEMBER} joined"
    assert row.height() >= words.heightForWidth(words.width()) > 2 * words.fontMetrics().height()
    assert row.accessibleName() == f"cause: member {MEMBER} joined"


def test_a_cause_is_wrapped_again_after_another_selection(panel: InspectorPanel, model: ClusterModel, selection: Selection) -> None:
    height = _row(panel, "cause").height()
    for link in (Link.node(1), Link.group("shelves")):
        selection.select(link)
        panel.refresh(model.now_ms)
        for _ in range(3):
            QApplication.processEvents()
    assert _row(panel, "cause").height() == height


def test_an_id_breaks_after_its_separators() -> None:
    assert breakable("kafkalab-window-writer").split("\u200b") == ["kafkalab-", "window-", "writer"]


def test_a_row_shrinks_when_text_changes_to_a_number(
    qtbot: QtBot, panel: InspectorPanel, model: ClusterModel, selection: Selection
) -> None:
    selection.select(Link.node(1))
    panel.refresh(model.now_ms)
    QApplication.processEvents()
    rows = [row for row in panel.findChildren(FactRow) if row.isVisible()]
    assert {row.height() for row in rows if row.fact is not None and not row.fact.prose} == {24}
    title = next(widget for widget in panel.findChildren(QWidget) if isinstance(widget, QLabel) and widget.property("role") == "title")
    assert title.text() == "broker 1"
    assert title.alignment() & Qt.AlignmentFlag.AlignLeft
