"""Tests that an export asks for confirmation before overwriting a file, and never replaces a file with partial output."""

from pathlib import Path

import pytest
from PySide6.QtWidgets import QFileDialog, QMessageBox, QWidget
from pytestqt.qtbot import QtBot

from kafkalab.ui.itemmodels.export import TABLE_FILTERS, plain
from kafkalab.ui.itemmodels.tables import Column, TableModel
from kafkalab.ui.theme.formats import format_ms
from kafkalab.ui.widgets.pictures import write_picture
from kafkalab.ui.widgets.saving import ask_path

pytestmark = pytest.mark.qt_log_ignore("This plugin does not support")


@pytest.fixture
def parent(qtbot: QtBot) -> QWidget:
    """A fixture outlives the dialog. If the dialog's callback held the last reference, the parent would be destroyed by its own child."""
    qtbot.addWidget(widget := QWidget())
    return widget


def test_an_added_suffix_does_not_replace_a_file_without_a_question(parent: QWidget, tmp_path: Path) -> None:
    chosen: list[Path] = []
    (tmp_path / "mine.json").write_text("mine", encoding="utf-8")
    ask_path(parent, "table.csv", TABLE_FILTERS, chosen.append)
    (dialog,) = parent.findChildren(QFileDialog)
    dialog.fileSelected.emit(str(tmp_path / "mine"))
    dialog.selectNameFilter("JSON (*.json)")
    dialog.fileSelected.emit(str(tmp_path / "mine"))
    assert chosen == [tmp_path / "mine.csv"]
    (box,) = parent.findChildren(QMessageBox)
    next(button for button in box.buttons() if button.text() == "Replace").click()
    assert chosen[1:] == [tmp_path / "mine.json"]
    dialog.close()


def test_a_picture_that_cannot_be_made_leaves_the_file(qtbot: QtBot, tmp_path: Path) -> None:
    qtbot.addWidget(view := QWidget())
    (path := tmp_path / "notes.txt").write_text("mine", encoding="utf-8")
    with pytest.raises(OSError, match="Could not save the image"):
        write_picture(view, path, "view")
    assert path.read_text(encoding="utf-8") == "mine"


def test_copying_drops_separators_from_figures_only() -> None:
    columns = [Column[int]("name", lambda _: "1,234 a\u2009b\u202fc"), Column[int]("took", format_ms, lambda row: row)]
    table: TableModel[int] = TableModel(columns, lambda row: row, lambda _: None)
    table.set_rows([2**40])
    assert [plain(table.index(0, column)) for column in (0, 1)] == ["1,234 a\u2009b\u202fc", "1099511627776 ms"]
