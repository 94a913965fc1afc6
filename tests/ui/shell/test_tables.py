"""Tests for common table behavior: filtering, sorting, columns, copying and export."""

import csv
import io
import json
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from PySide6.QtCore import QEvent, QPointF, QSettings, Qt
from PySide6.QtGui import QEnterEvent, QGuiApplication
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QDialog, QFileDialog, QLabel, QMenu, QMessageBox, QStyledItemDelegate
from pytestqt.qtbot import QtBot

from kafkalab.ui.bridge.settings import WindowSettings
from kafkalab.ui.itemmodels.export import as_csv, as_json, as_markdown
from kafkalab.ui.itemmodels.row_filter import parse_filter, term_for
from kafkalab.ui.itemmodels.tables import Column, SortedTable, TableModel
from kafkalab.ui.model.core.links import Link, LinkKind
from kafkalab.ui.shell.panels.table_selection import TableSelection
from kafkalab.ui.shell.parts.selection import Selection
from kafkalab.ui.theme.formats import format_count
from kafkalab.ui.widgets.column_widths import NAME_SQUEEZED_MIN, SPARE_WIDTH_MAX
from kafkalab.ui.widgets.row_table import RowTable

pytestmark = pytest.mark.qt_log_ignore("This plugin does not support")

Row = tuple[str, int, str]
COLUMNS = (
    Column[Row]("Name", lambda row: row[0], width=150),
    Column[Row]("Size", lambda row: format_count(row[1]), lambda row: row[1], mono=True, width=80),
    Column[Row]("Last error", lambda row: row[2], width=120),
)
ROWS = [("t-10", 2_500, "timed out"), ("t-2", 7, ""), ("주문", 7, "host:9092")]


class Table(RowTable):
    """A table of ``ROWS``."""

    def __init__(self, qtbot: QtBot, columns: Sequence[Column[Row]] = COLUMNS) -> None:
        source = TableModel(columns, lambda row: row[0], lambda row: Link.topic(row[0]))
        source.set_rows(ROWS)
        shown = SortedTable(source)
        super().__init__(shown, "Topics")
        self.source, self.shown = source, shown
        self.sortByColumn(0, Qt.SortOrder.AscendingOrder)
        self.setSortingEnabled(True)
        qtbot.addWidget(self)

    def names(self) -> list[str]:
        return [row[0] for row in self.shown.rows]

    def choose(self, row: int, column: int, entry: str, submenu: str = "") -> None:
        self.setCurrentIndex(self.shown.index(row, column))
        menu = QMenu(self)
        self.fill_menu(menu, self.currentIndex())
        holder = next(candidate for candidate in (menu, *menu.findChildren(QMenu)) if candidate.title() == submenu)
        next(action for action in holder.actions() if action.text() == entry).trigger()


@pytest.fixture
def table(qtbot: QtBot) -> Table:
    return Table(qtbot)


@pytest.mark.parametrize(
    ("text", "names"),
    [
        ("T-", ["t-2", "t-10"]),
        ("t- !out", ["t-2"]),
        ('"timed out"', ["t-10"]),
        ("2500", ["t-10"]),
        ("host:9092", ["주문"]),
        ("name:2", ["t-2"]),
        ("name=t-1", []),
        ('last-error!=""', ["t-10", "주문"]),
        ("size>=2.5kB", ["t-10"]),
        ("!size>7", ["t-2", "주문"]),
        ('size> ! "', ["t-2", "t-10", "주문"]),
    ],
)
def test_filters(table: Table, text: str, names: list[str]) -> None:
    table.shown.set_filter(text)
    assert (table.names(), table.shown.problem) == (names, "")


@pytest.mark.parametrize(("text", "advice"), [("sise>3", "name, size, last-error"), ("size>big", "1.5k")])
def test_an_invalid_filter_gives_advice_and_keeps_the_rows(table: Table, text: str, advice: str) -> None:
    table.shown.set_filter("t-2")
    table.shown.set_filter(text)
    assert advice in table.shown.problem and table.names() == ["t-2"]


@settings(deadline=None)
@given(st.text('a"!=<: \n,1ß', max_size=8), st.booleans())
def test_any_value_can_become_a_filter(text: str, negated: bool) -> None:
    (term,) = parse_filter(term_for("Last error", text, negated=negated), ["Last error"])
    assert term.holds(lambda _: text, lambda _: None) != negated


def test_filters_accept_the_column_names_of_earlier_releases() -> None:
    headers = ["Applies to", "Count", "Kind"]
    assert [term.column for term in parse_filter("concerns:orders times>2 count>2 runs:a", headers)] == [0, 1, 1, -1]


def test_typing_filters_and_escape_clears(table: Table) -> None:
    QTest.keyClicks(table, "!t-")
    assert table.names() == ["주문"]
    QTest.keyClick(table, Qt.Key.Key_Escape)
    assert len(table.names()) == 3 and table.filter_field is not None and table.filter_field.isHidden()


def test_cells_narrow_the_filter(table: Table) -> None:
    table.choose(0, 1, "Show only rows with this value")
    table.choose(0, 0, "Hide rows with this value")
    assert table.names() == ["주문"]


def test_equal_rows_keep_their_order(table: Table) -> None:
    table.sortByColumn(0, Qt.SortOrder.DescendingOrder)
    table.sortByColumn(1, Qt.SortOrder.DescendingOrder)
    table.source.set_rows(ROWS)
    assert table.names() == ["t-10", "주문", "t-2"]


def test_rows_stay_in_place_under_the_pointer(table: Table) -> None:
    table.sortByColumn(1, Qt.SortOrder.AscendingOrder)
    QApplication.sendEvent(table.viewport(), QEnterEvent(QPointF(), QPointF(), QPointF()))
    table.source.set_rows([("new", 0, ""), ("t-10", 1, ""), ("t-2", 9, "")])
    assert table.names() == ["t-2", "t-10", "new"] and table.shown.index(0, 1).data() == "9"
    QApplication.sendEvent(table.viewport(), QEvent(QEvent.Type.Leave))
    assert table.names() == ["new", "t-10", "t-2"]


def test_the_selection_follows_its_row_and_never_moves_to_another(table: Table) -> None:
    selection = Selection()
    TableSelection(table, selection, LinkKind.TOPIC, lambda link, position: None)
    table.selectRow(0)
    table.sortByColumn(0, Qt.SortOrder.DescendingOrder)
    assert table.currentIndex().row() == 2
    widths = [table.columnWidth(column) for column in range(3)]
    for text in ("t-10", "nothing", ""):
        table.shown.set_filter(text)
        assert selection.link == Link.topic("t-2")
        assert table.verticalHeader().count() == len(table.names())
        assert [table.columnWidth(column) for column in range(3)] == widths
    assert [index.data() for index in table.selectionModel().selectedRows()] == ["t-2"]


def test_columns_are_kept_and_reset(qtbot: QtBot, table: Table, tmp_path: Path) -> None:
    store = WindowSettings(QSettings(str(tmp_path / "window.ini"), QSettings.Format.IniFormat))
    table.keep_columns(store, "topics")
    table.choose(0, 1, "Sort descending", "Columns")
    table.choose(0, 0, "Last error", "Columns")
    again = Table(qtbot)
    again.keep_columns(store, "topics")
    assert again.isColumnHidden(2) and again.names()[0] == "t-10"
    again.choose(0, 0, "Reset columns", "Columns")
    assert not again.isColumnHidden(2) and again.names()[0] == "t-2"


def test_names_get_the_spare_room_until_the_user_sets_their_width(qtbot: QtBot, tmp_path: Path) -> None:
    store = WindowSettings(QSettings(str(tmp_path / "window.ini"), QSettings.Format.IniFormat))

    def opened() -> Table:
        table = Table(qtbot, [replace(COLUMNS[0], grows=True), *COLUMNS[1:]])
        table.keep_columns(store, "topics")
        table.show()
        return table

    def width_with(table: Table, spare: int) -> int:
        table.resize(table.width() - table.viewport().width() + needed + spare, 300)
        return table.columnWidth(0)

    plain = Table(qtbot)
    plain.show()
    needed, usual = plain.horizontalHeader().length(), plain.columnWidth(0)
    table = opened()
    assert [width_with(table, spare) - usual for spare in (2000, -50, 90)] == [SPARE_WIDTH_MAX, 0, 90]
    table.sortByColumn(1, Qt.SortOrder.DescendingOrder)
    assert table.columnWidth(0) == usual + 90 and width_with(opened(), 0) == usual
    table.setColumnWidth(0, 77)
    assert width_with(table, 200) == width_with(opened(), 200) == 77
    table.reset_columns()
    assert table.columnWidth(0) == usual + 200


def test_names_stay_readable_in_a_narrow_table(table: Table) -> None:
    table.source.set_rows([("streams-wordcount-" * 5, 1, "timed out " * 9)])
    table.resize(200, 300)
    table.show()
    assert table.columnWidth(0) == NAME_SQUEEZED_MIN > table.columnWidth(2)


def test_copies_have_the_columns_as_shown(table: Table) -> None:
    table.hideColumn(2)
    table.horizontalHeader().moveSection(1, 0)
    table.choose(1, 0, "JSON", "Copy row as")
    assert json.loads(QGuiApplication.clipboard().text()) == [{"Size": "2500", "Name": "t-10"}]
    table.choose(1, 0, "Text", "Copy table as")
    assert QGuiApplication.clipboard().text() == "7\tt-2\n2500\tt-10\n7\t주문"


def test_a_row_opens_in_a_window(table: Table) -> None:
    table.choose(1, 0, "Open row in a window")
    (dialog,) = table.findChildren(QDialog)
    assert "timed out" in [label.text() for label in dialog.findChildren(QLabel)]
    dialog.close()


def test_an_export_has_the_shown_rows_or_says_why_it_failed(table: Table, tmp_path: Path) -> None:
    table.shown.set_filter("주문")
    table.choose(0, 0, "Export table…")
    (dialog,) = table.findChildren(QFileDialog)
    dialog.fileSelected.emit(str(tmp_path / "topics.csv"))
    assert (tmp_path / "topics.csv").read_bytes() == "Name,Size,Last error\r\n주문,7,host:9092\r\n".encode("utf-8-sig")
    dialog.fileSelected.emit(str(tmp_path / "missing" / "topics.csv"))
    (box,) = table.findChildren(QMessageBox)
    assert "Choose another directory" in box.text()
    box.close()
    dialog.close()


def test_formulas_stay_text_and_numbers_stay_numbers() -> None:
    cells = ["=1+1", " @a", "-2+3", "\tx", "-1", "+2.5", "a=b"]
    assert list(csv.reader(io.StringIO(as_csv(["a"], [cells]))))[1] == ["'=1+1", "' @a", "'-2+3", "'\tx", "-1", "+2.5", "a=b"]


def test_no_cell_is_lost_or_split() -> None:
    assert as_markdown(["a"], [["x|y\nz"]]).splitlines()[2] == r"| x\|y z |"
    assert json.loads(as_json(["a", "a"], [["1", "2"]])) == [{"a": "1", "a 2": "2"}]


def test_a_column_keeps_its_layout_when_another_is_inserted_before_it(qtbot: QtBot) -> None:
    curve = Column[Row]("Curve", lambda _: "", width=77, delegate=QStyledItemDelegate)
    table = Table(qtbot, [Column[Row]("New", lambda _: ""), replace(COLUMNS[0], hidden=True), curve])
    assert [table.isColumnHidden(place) for place in range(3)] == [False, True, False]
    assert [table.itemDelegateForColumn(place) is not None for place in range(3)] == [False, False, True]
    assert table.columnWidth(2) == 77
