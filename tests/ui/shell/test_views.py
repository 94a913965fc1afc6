"""Tests for the groups and clients views, with and without data."""

import csv
import io
import json
from pathlib import Path

import pytest
from PySide6.QtCore import QEvent, QObject, QPoint, QPointF, Qt
from PySide6.QtGui import QColor, QContextMenuEvent, QImage
from PySide6.QtTest import QAbstractItemModelTester
from PySide6.QtWidgets import QApplication, QCheckBox, QSpinBox, QStyleOptionHeader, QVBoxLayout, QWidget
from pytestqt.qtbot import QtBot

from kafkalab.engine.coordinator.group.states import VALID_PREVIOUS, GroupState
from kafkalab.engine.telemetry.levels import GroupKey, GroupLevel, GroupMemberLevel
from kafkalab.ui.features.failover.facts import band_table
from kafkalab.ui.features.groups.assignment_matrix import AssignmentMatrix
from kafkalab.ui.features.groups.heading import group_line
from kafkalab.ui.features.topics.facts import replica_table
from kafkalab.ui.features.traffic.controls import RATE_MAX, TrafficControls, rate_of, step_of
from kafkalab.ui.features.transactions.view import TransactionsView
from kafkalab.ui.itemmodels.export import as_csv, as_json, table_of, write_table
from kafkalab.ui.itemmodels.tables import Column, SortedTable, TableModel
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.state.transactions import HELD_LONG_MS
from kafkalab.ui.shell.parts.selection import Selection
from kafkalab.ui.theme.formats import format_count
from kafkalab.ui.theme.style import applied_theme
from kafkalab.ui.widgets.actions import ActionRegistry
from kafkalab.ui.widgets.basic import ElidedLabel
from kafkalab.ui.widgets.pictures import write_picture
from kafkalab.ui.widgets.row_table import RowTable
from kafkalab.ui.widgets.state_diagram import StateDiagram, in_order, spaced
from tests.support.window.telemetry_samples import SampleCluster

pytestmark = pytest.mark.qt_log_ignore("This plugin does not support")


def _colours(view: QWidget) -> set[str]:
    image: QImage = view.grab().toImage()
    return {QColor(image.pixel(QPoint(x, y))).name() for x in range(0, image.width(), 3) for y in range(0, image.height(), 3)}


# --- groups --------------------------------------------------------------------------------------------


def members_of(qtbot: QtBot, model: ClusterModel, selection: Selection, group_id: str) -> AssignmentMatrix:
    view = AssignmentMatrix(selection)
    qtbot.addWidget(view)
    view.set_group(model.groups.get(group_id), {})
    view.show()
    return view


def test_the_matrix_shows_the_assignment(qtbot: QtBot, model: ClusterModel, healthy: SampleCluster, selection: Selection) -> None:
    view = members_of(qtbot, model, selection, "billing")
    assert [tp for tp in model.groups["billing"].partitions if str(tp) not in view.accessibleDescription()] == []
    assert "billing-1: orders-" in view.accessibleDescription()
    view.grab()


def test_the_matrix_opens_the_menu_of_the_group_or_of_a_partition(
    qtbot: QtBot, model: ClusterModel, healthy: SampleCluster, selection: Selection
) -> None:
    view = members_of(qtbot, model, selection, "billing")
    asked = []
    view.context_requested.connect(lambda link, _: asked.append(link))
    for point in (QPoint(20, 50), QPoint(280, 50)):
        view.event(QContextMenuEvent(QContextMenuEvent.Reason.Mouse, point, point))
    assert asked == [Link.group("billing"), Link.of_partition("orders", 0)]


def test_a_consumer_group_shows_its_target_beside_its_current_assignment(
    qtbot: QtBot, model: ClusterModel, healthy: SampleCluster, selection: Selection
) -> None:
    def member(name: str, owned: tuple[int, ...], target: tuple[int, ...]) -> GroupMemberLevel:
        return GroupMemberLevel(
            member_id=name,
            instance_id=None,
            client_id=name,
            client_host="127.0.0.1",
            assignment=tuple(("orders", number) for number in owned),
            epoch=6,
            target=tuple(("orders", number) for number in target),
        )

    level = GroupLevel(
        coordinator_id=1,
        state="Reconciling",
        generation=7,
        protocol_type="consumer",
        protocol="uniform",
        leader_id="",
        members=(member("one", (0, 1), (0,)), member("two", (), (1,))),
        group_type="consumer",
        assignment_epoch=6,
    )
    model.apply([], {GroupKey("readers"): level}, 0, healthy.now_ms)
    view = members_of(qtbot, model, selection, "readers")
    assert view.accessibleDescription() == (
        "one: orders-0, orders-1; revoking orders-1; two: waiting, no partition assigned; waiting for orders-1"
    )
    facts = group_line(model.groups["readers"], healthy.now_ms)
    assert "group epoch 7, assignment epoch 6 · consumer protocol, uniform" in facts
    view.grab()


def test_the_state_diagram_matches_the_coordinator_transition_table(qtbot: QtBot) -> None:
    table = {str(state): frozenset(map(str, sources)) for state, sources in VALID_PREVIOUS.items()}
    upper, finals = in_order(table)
    assert finals == [GroupState.DEAD]
    assert upper == [GroupState.EMPTY, GroupState.PREPARING_REBALANCE, GroupState.COMPLETING_REBALANCE, GroupState.STABLE]
    diagram = StateDiagram(table)
    qtbot.addWidget(diagram)
    diagram.resize(800, diagram.height())
    assert set(diagram.boxes()) == set(table)
    diagram.set_state("Stable")
    assert diagram.accessibleName() == "State diagram (current state: Stable)"
    assert applied_theme().accent in _colours(diagram)
    assert spaced("PreparingRebalance") == "Preparing rebalance"


# --- clients ---------------------------------------------------------------------------------------------


def test_tables_sort_by_value_and_keep_rows_in_place(qtbot: QtBot) -> None:
    columns = [
        Column[tuple[str, int]]("name", lambda row: row[0]),
        Column[tuple[str, int]]("n", lambda row: f"{row[1]} B", lambda row: row[1]),
    ]
    table: TableModel[tuple[str, int]] = TableModel(columns, lambda row: row[0], lambda _: None)
    QAbstractItemModelTester(table, QAbstractItemModelTester.FailureReportingMode.Warning)
    table.set_rows([("a", 9), ("b", 100), ("c", 20)])
    ordered = SortedTable(table)
    ordered.sort(1)
    assert [ordered.index(row, 0).data() for row in range(3)] == ["a", "c", "b"]
    table.set_rows([("a", 9), ("d", 1), ("c", 20)])
    assert [ordered.index(row, 0).data() for row in range(3)] == ["d", "a", "c"]
    ordered.set_filter("20 B")
    assert [ordered.index(row, 0).data() for row in range(ordered.rowCount())] == ["c"]
    table.set_rows([("c", 1), ("a", 2)])
    ordered.set_filter("")
    assert ordered.rowCount() == 2


@pytest.mark.parametrize(
    ("column", "order", "said"),
    [
        (0, Qt.SortOrder.AscendingOrder, ["name ↑", "n"]),
        (1, Qt.SortOrder.DescendingOrder, ["name", "↓ n"]),
    ],
)
def test_the_sort_arrow_is_on_the_ragged_side_of_the_header(qtbot: QtBot, column: int, order: Qt.SortOrder, said: list[str]) -> None:
    columns = [Column[str]("name", str), Column[str]("n", str, len, mono=True)]
    table = RowTable(SortedTable(TableModel(columns, str, lambda _: None)), "letters")
    qtbot.addWidget(table)
    table.setSortingEnabled(True)
    table.sortByColumn(column, order)
    header = table.horizontalHeader()
    painted = []
    for section in range(2):
        option = QStyleOptionHeader()
        header.initStyleOptionForIndex(option, section)
        painted.append(option.text)
        assert option.sortIndicator == QStyleOptionHeader.SortIndicator.None_
    assert painted == said


# --- traffic -----------------------------------------------------------------------------------------------


@pytest.mark.parametrize("rate", [1, 10, 200, 5_000, RATE_MAX])
def test_the_slider_approximates_every_rate(rate: int) -> None:
    assert rate_of(step_of(rate)) == pytest.approx(rate, rel=0.06)


@pytest.mark.integration
def test_a_rate_is_applied_when_the_slider_rests(qtbot: QtBot, registry: ActionRegistry) -> None:
    controls = TrafficControls(registry)
    qtbot.addWidget(controls)
    with qtbot.waitSignal(controls.rate_wanted) as asked:
        controls.findChild(QSpinBox).setValue(300)
        controls.findChild(QSpinBox).setValue(400)
    assert asked.args == [400.0]


# --- export --------------------------------------------------------------------------------------------------


def test_facts_of_painted_views_are_tables(qtbot: QtBot, model: ClusterModel, broken: SampleCluster) -> None:
    headers, rows = table_of(replica_table(model, "orders"))
    assert headers[:4] == ["Topic", "Partition", "Broker", "Role"]
    assert len(rows) == 9
    assert ["orders", "1", "2", "offline"] in [row[:4] for row in rows]
    _, bands = table_of(band_table(model))
    gaps = [row for row in bands if row[0] == "orders-1" and row[1] == "none"]
    assert len(gaps) == 1 and float(gaps[0][5]) == pytest.approx(1_540, abs=10)


def test_tables_are_written_as_csv_and_json(qtbot: QtBot, tmp_path: Path) -> None:
    headers, rows = ["name", "count"], [["a, b", "1"], ['"quoted"', "2"]]
    assert list(csv.reader(io.StringIO(as_csv(headers, rows)))) == [headers, *rows]
    assert json.loads(as_json(headers, rows))[1] == {"name": '"quoted"', "count": "2"}
    table: TableModel[int] = TableModel([Column[int]("n", format_count, lambda row: row)], lambda row: row, lambda _: None)
    table.set_rows([1_284_530])
    write_table(table, tmp_path / "t.json")
    assert json.loads((tmp_path / "t.json").read_text(encoding="utf-8")) == [{"n": "1284530"}]


def test_views_are_written_as_png_and_svg(
    qtbot: QtBot, model: ClusterModel, broken: SampleCluster, selection: Selection, tmp_path: Path
) -> None:
    view = members_of(qtbot, model, selection, "billing")
    view.resize(700, 400)
    write_picture(view, tmp_path / "topic.png", "Topic")
    assert not QImage(str(tmp_path / "topic.png")).isNull()
    write_picture(view, tmp_path / "topic.svg", "Topic")
    assert "<svg" in (tmp_path / "topic.svg").read_text(encoding="utf-8")[:600]
    with pytest.raises(OSError, match="nowhere"):
        write_picture(view, tmp_path / "nowhere" / "topic.png", "Topic")
    assert QPointF(0, 0).isNull()


def test_a_changing_text_causes_no_layout(qtbot: QtBot) -> None:
    window = QWidget()
    qtbot.addWidget(window)
    column = QVBoxLayout(window)
    text = ElidedLabel("1 B/s", "mono")
    column.addWidget(text)
    window.resize(200, 60)
    window.show()
    qtbot.waitExposed(window)
    QApplication.processEvents()
    asked: list[QEvent.Type] = []

    class Watch(QObject):
        def eventFilter(self, _watched: QObject, event: QEvent) -> bool:
            asked.append(event.type())
            return False

    watch = Watch()
    window.installEventFilter(watch)
    text.set_text("123.4 MB/s")
    QApplication.processEvents()
    assert text.text() == "123.4 MB/s"
    assert QEvent.Type.LayoutRequest not in asked
    text.set_text("a text that is far too long for the place that it has been given here")
    assert text.text().endswith("…") and text.toolTip() == text.whole_text()


# --- transactions --------------------------------------------------------------------------------------


@pytest.mark.integration
def test_the_transactions_view_says_how_many_records_each_one_holds_back(
    qtbot: QtBot, model: ClusterModel, healthy: SampleCluster, selection: Selection
) -> None:
    view = TransactionsView(model, selection)
    qtbot.addWidget(view)
    view.resize(900, 500)
    view.show()
    assert view.table.model().rowCount() == 0
    healthy.begin_transaction("pay", ("orders", 0))
    healthy.begin_transaction("refund", ("payments", 1), producer_id=4_001)
    healthy.run(model, HELD_LONG_MS + 500)
    healthy.end_transaction("refund", producer_id=4_001)
    healthy.run(model, 300)
    view.refresh()
    headers, rows = table_of(view.table.model())
    by_id = {row[0]: dict(zip(headers, row, strict=True)) for row in rows}
    assert by_id["pay"]["State"] == "◌ ongoing" and by_id["pay"]["Blocking"].endswith(" records")
    assert by_id["refund"]["State"] == "✓ committed" and not by_id["refund"]["Blocking"]
    selection.select(Link.transaction("pay"))
    assert view.diagram is not None and view.diagram.state() == "Ongoing"
    view.findChild(QCheckBox).setChecked(True)
    assert [row[0] for row in table_of(view.table.model())[1]] == ["pay"]
