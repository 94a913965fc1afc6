"""Tests for the command palette: searching, ranking and running entries."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QPushButton, QWidget
from pytestqt.qtbot import QtBot
from shiboken6 import delete

from kafkalab.ui.itemmodels.fuzzy import NO_MATCH, score
from kafkalab.ui.itemmodels.palette import PaletteEntry, PaletteModel, ReasonRole
from kafkalab.ui.shell.actions.palette import CommandPalette


@pytest.mark.parametrize(
    ("query", "better", "worse"),
    [
        ("orders", "orders", "orders-0"),
        ("kill", "Kill broker 2", "Skilled workers"),
        ("broker 3", "Restart broker 3", "Restart broker 1"),
        ("^ord", "orders", "reorder"),
        ("-1$", "orders-1", "orders-10"),
    ],
)
def test_the_nearer_name_scores_higher(query: str, better: str, worse: str) -> None:
    assert score(query, better) > score(query, worse)
    assert score(query, better) != NO_MATCH


@pytest.mark.parametrize(("query", "title"), [("llik", "Kill"), ("kb2", "Kill broker 2"), ("purge", "Pause the running merge")])
def test_scattered_letters_do_not_match(query: str, title: str) -> None:
    assert score(query, title) == NO_MATCH


def test_the_palette_closes_after_the_focused_widget_was_deleted(qtbot: QtBot) -> None:
    window = QWidget()
    qtbot.addWidget(window)
    button = QPushButton(window)
    window.show()
    button.setFocus()
    palette = CommandPalette(window)
    palette.ask([])
    delete(button)
    qtbot.keyClick(palette.field, Qt.Key.Key_Escape)
    assert not palette.isVisible()


def test_rows_are_ordered_by_fit(qtbot: QtBot) -> None:
    model = PaletteModel()
    model.set_entries([PaletteEntry(title, "topic", lambda: None) for title in ("reorders", "orders-0", "orders", "clicks")])
    model.set_query("orders")
    assert [model.index(row, 0).data() for row in range(model.rowCount())] == ["orders", "orders-0", "reorders"]


def test_return_runs_the_selected_entry(qtbot: QtBot) -> None:
    window = QWidget()
    window.resize(900, 600)
    qtbot.addWidget(window)
    window.show()
    palette = CommandPalette(window)
    done: list[str] = []
    entries = [PaletteEntry(title, "action", lambda title=title: done.append(title)) for title in ("Kill broker 1", "Kill broker 2")]
    palette.ask([*entries, PaletteEntry("Restart broker 1", "action", lambda: done.append("no"), reason="broker 1 is online")])
    qtbot.keyClicks(palette.field, "restart")
    qtbot.keyClick(palette.field, Qt.Key.Key_Return)
    assert done == []
    assert palette.model.index(0, 0).data(ReasonRole) == "broker 1 is online"
    palette.field.clear()
    qtbot.keyClicks(palette.field, "kill")
    qtbot.keyClick(palette.field, Qt.Key.Key_Down)
    qtbot.keyClick(palette.field, Qt.Key.Key_Return)
    assert done == ["Kill broker 2"]
    assert not palette.isVisible()
