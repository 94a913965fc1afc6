"""The context menu entries common to all tables: copy, filter, compare and export."""

from collections.abc import Sequence
from contextlib import suppress
from functools import partial
from pathlib import Path

from PySide6.QtCore import QModelIndex
from PySide6.QtGui import QGuiApplication
from PySide6.QtWidgets import QLineEdit, QMenu, QTableView

from kafkalab.ui.itemmodels.export import TABLE_FILTERS, Format, Rows, as_csv, as_json, as_markdown, as_text, plain, table_of, write_table
from kafkalab.ui.itemmodels.row_filter import column_name, term_for
from kafkalab.ui.language import tr
from kafkalab.ui.widgets.basic import label, warning_box
from kafkalab.ui.widgets.form import FormDialog
from kafkalab.ui.widgets.saving import ExportCancelled, ask_path, with_progress, write_failure


def shown_columns(table: QTableView) -> list[int]:
    """The columns that are not hidden, from left to right."""
    header = table.horizontalHeader()
    return [column for column in map(header.logicalIndex, range(header.count())) if not header.isSectionHidden(column)]


def copy_rows(table: QTableView, render: Format = as_text, *, whole: bool = False) -> None:
    """Copy the selected rows to the clipboard, or all displayed rows if ``whole`` is set."""
    ranges = table.selectionModel().selection().toList()
    selected = sorted({row for part in ranges for row in range(part.top(), part.bottom() + 1)})
    rows: Sequence[int] = range(table.model().rowCount()) if whole else selected
    if rows:
        with suppress(ExportCancelled):
            QGuiApplication.clipboard().setText(render(*table_of(table.model(), with_progress(table, rows), shown_columns(table))))


def add_copy_entries(menu: QMenu, table: QTableView, index: QModelIndex) -> None:
    """Add menu entries for copying the cell, the row or the whole table, and for exporting the table."""
    scopes = [(tr("Copy table as"), True)]
    if index.isValid():
        menu.addAction(tr("Copy cell"), partial(QGuiApplication.clipboard().setText, plain(index)))
        scopes.insert(0, (tr("Copy row as"), False))
    for title, whole in scopes:
        formats = menu.addMenu(title)
        for name, render in ((tr("Text"), as_text), ("CSV", as_csv), ("JSON", as_json), ("Markdown", as_markdown)):
            formats.addAction(name, partial(copy_rows, table, render, whole=whole))
    file_name = f"kafkalab-{column_name(table.accessibleName())}.csv"
    menu.addAction(tr("Export table…"), lambda: ask_path(table, file_name, TABLE_FILTERS, partial(_export, table)))
    if index.isValid():
        menu.addAction(tr("Open row in a window"), partial(_open_row, table, *table_of(table.model(), [index.row()])))


def add_filter_entries(menu: QMenu, field: QLineEdit, header: str, text: str) -> None:
    """Add menu entries that filter the table by a cell's text."""
    for title, negated in ((tr("Show only rows with this value"), False), (tr("Hide rows with this value"), True)):
        menu.addAction(title, partial(field.setText, f"{field.text()} {term_for(header, text, negated=negated)}".strip()))


def _export(table: QTableView, path: Path) -> None:
    try:
        with suppress(ExportCancelled):
            write_table(table.model(), path, with_progress(table, range(table.model().rowCount())), shown_columns(table))
    except OSError as error:
        warning_box(table, write_failure(path, error)).open()


def _open_row(table: QTableView, headers: list[str], rows: Rows) -> None:
    """Show a copy of a row's current values, so that the user can compare them with another row or see how they change."""
    dialog = FormDialog(table.window(), f"{table.accessibleName()}: {rows[0][0]}", width=360)
    for header, text in zip(headers, rows[0], strict=True):
        dialog.form.addRow(label(header, "muted"), label(text, "mono", selectable=True, wrap=True))
    dialog.show()
