"""Tests that names get enough space, and that a click outside a suggestion list is not lost."""

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtGui import QFontMetrics
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QHBoxLayout, QLineEdit, QPushButton, QWidget
from pytestqt.qtbot import QtBot

from kafkalab.ui.itemmodels.tables import Column, SortedTable, TableModel
from kafkalab.ui.theme.fonts import ui_font
from kafkalab.ui.widgets.basic import completer
from kafkalab.ui.widgets.row_table import RowTable

pytestmark = pytest.mark.qt_log_ignore("This plugin does not support")

LEFT = Qt.MouseButton.LeftButton


def test_a_column_of_names_grows_with_its_longest_name_until_the_user_sets_its_width(qtbot: QtBot) -> None:
    source = TableModel(
        (Column[str]("Segment", str, name=True, width=100), Column[str]("Fate", lambda _: "kept", width=100)), str, lambda _: None
    )
    table = RowTable(SortedTable(source, source), "Segments")
    qtbot.addWidget(table)
    table.horizontalHeader().setStretchLastSection(True)
    table.resize(800, 200)
    table.show()
    source.set_rows(["a"])
    assert table.columnWidth(0) < 100
    name = "payments-received-1 @ 3 498"
    source.set_rows(["a", name])
    assert table.columnWidth(0) >= QFontMetrics(ui_font()).horizontalAdvance(name) + 16
    source.set_rows([name * 9])
    assert table.columnWidth(0) > 600 and table.horizontalHeader().length() == table.viewport().width()
    table.setColumnWidth(0, 130)
    source.set_rows([name * 10])
    assert table.columnWidth(0) == 130


def test_no_column_is_cut_off_beside_unused_width(qtbot: QtBot) -> None:
    topics = "orders.placed, payments.authorized, kitchen.ticket-created"
    source = TableModel(
        (Column[str]("Group", str, name=True, width=400, grows=True), Column[str]("Topics", lambda _: topics, width=80)),
        str,
        lambda _: None,
    )
    table = RowTable(SortedTable(source, source), "Groups")
    qtbot.addWidget(table)
    table.resize(600, 200)
    table.show()
    source.set_rows(["billing"])
    widths = [table.columnWidth(column) for column in range(2)]
    assert widths[1] >= QFontMetrics(ui_font()).horizontalAdvance(topics) + 16 and sum(widths) <= table.viewport().width()
    source.set_rows([])
    assert [table.columnWidth(column) for column in range(2)] == widths


def test_long_names_leave_the_last_column_in_view(qtbot: QtBot) -> None:
    source = TableModel(
        (Column[str]("Topic", str, name=True, width=100), Column[str]("Last write", lambda _: "now", width=500)), str, lambda _: None
    )
    table = RowTable(SortedTable(source, source), "Topics")
    qtbot.addWidget(table)
    table.resize(800, 200)
    table.show()
    source.set_rows(["payments-received" * 9])
    assert table.horizontalHeader().length() == table.viewport().width()


@pytest.mark.parametrize("is_beside", [True, False])
def test_a_click_beside_the_suggestions_presses_the_button_and_one_on_them_chooses(qtbot: QtBot, is_beside: bool) -> None:
    window, field, button = QWidget(), QLineEdit(), QPushButton("Apply")
    qtbot.addWidget(window)
    row = QHBoxLayout(window)
    row.addWidget(field)
    row.addWidget(button)
    words = completer(["compact", "compact,delete"], window)
    field.setCompleter(words)
    clicks: list[str] = []
    button.clicked.connect(lambda: clicks.append(field.text()))
    with qtbot.waitActive(window):
        window.show()
    popup = words.popup()
    assert popup is not None
    QTest.keyClicks(field, "comp")
    assert popup.isVisible()
    if is_beside:
        QTest.mouseClick(window.windowHandle(), LEFT, pos=button.geometry().center())
    else:
        QTest.mouseClick(popup.viewport(), LEFT, pos=QPoint(20, 8))
    assert (field.text(), clicks) == (("comp", ["comp"]) if is_beside else ("compact", []))
    assert not popup.isVisible()


def test_an_empty_column_gives_way_before_a_name_is_shortened(qtbot: QtBot) -> None:
    source = TableModel(
        (Column[str]("Name", str, name=True, width=100), Column[str]("Error", lambda _: "", width=300)), str, lambda _: None
    )
    table, name = RowTable(SortedTable(source, source), "Names"), "confluent-kafka-python 2.16.2"
    qtbot.addWidget(table)
    needed = QFontMetrics(ui_font()).horizontalAdvance(name) + 16
    table.resize(needed + 120, 200)
    table.show()
    source.set_rows([name])
    assert table.columnWidth(0) >= needed
