"""Tests for the cost of changing the theme."""

import pytest
from PySide6.QtCore import QEvent, QPoint
from PySide6.QtWidgets import QApplication, QWidget
from pytestqt.qtbot import QtBot

from kafkalab.ui.itemmodels.tables import text_table
from kafkalab.ui.theme.style import apply_theme
from kafkalab.ui.theme.tokens import DARK, LIGHT, ROW_HEIGHT
from kafkalab.ui.widgets.row_table import RowTable


class CountingWidget(QWidget):
    style_changes = 0

    def changeEvent(self, event: QEvent) -> None:
        self.style_changes += event.type() == QEvent.Type.StyleChange


@pytest.mark.integration
def test_a_deeply_nested_widget_is_not_restyled_more_often(qapp: QApplication, qtbot: QtBot) -> None:
    widgets = [CountingWidget()]
    qtbot.addWidget(widgets[0])
    for _ in range(10):
        widgets.append(CountingWidget(widgets[-1]))
    widgets[0].ensurePolished()
    apply_theme(qapp, DARK)
    apply_theme(qapp, LIGHT)
    assert 0 < widgets[-1].style_changes <= widgets[1].style_changes
    assert QApplication.overrideCursor() is None
    before = widgets[-1].style_changes
    apply_theme(qapp, LIGHT)
    assert widgets[-1].style_changes == before


@pytest.mark.integration
def test_a_table_is_repainted_in_the_new_theme(qapp: QApplication, qtbot: QtBot) -> None:
    table = RowTable(text_table(["Name"], [["a"]]), "Names")
    qtbot.addWidget(table)
    table.selectRow(0)
    with qtbot.waitExposed(table):
        table.show()

    def selection_color() -> str:
        # Read the screen, because QWidget.grab would force a repaint.
        point = table.viewport().mapTo(table, QPoint(100, ROW_HEIGHT // 2))
        return table.screen().grabWindow(table.winId(), point.x(), point.y(), 1, 1).toImage().pixelColor(0, 0).name()

    for theme in (LIGHT, DARK, LIGHT):
        apply_theme(qapp, theme)
        qtbot.waitUntil(lambda theme=theme: selection_color() == theme.selection)
