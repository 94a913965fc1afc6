"""Prompts for an export file path or a directory, and shows progress during long exports."""

import re
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path
from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QFileDialog, QMessageBox, QProgressDialog, QWidget

from kafkalab.ui.language import tr
from kafkalab.ui.widgets.basic import warning_box

ROWS_PER_STEP: Final = 500
PROGRESS_AFTER_MS: Final = 300


class ExportCancelled(Exception):
    """Raised when the user cancels an export while its rows are being read."""


def ask_path(parent: QWidget, name: str, filters: str, chosen: Callable[[Path], object]) -> None:
    """Open a non-blocking save file dialog."""
    dialog = QFileDialog(parent, tr("Export"), str(Path.home() / name), filters)
    dialog.setAcceptMode(QFileDialog.AcceptMode.AcceptSave)
    dialog.finished.connect(dialog.deleteLater)

    def take(text: str) -> None:
        # Add the file extension here instead of leaving it to Qt. Some native dialogs check whether the file exists before the extension is
        # added, so a file could be overwritten without confirmation.
        path, pattern = Path(text), re.search(r"\*(\.\w+)", dialog.selectedNameFilter())
        whole = path if path.suffix else path.with_name(path.name + (pattern[1] if pattern else Path(name).suffix))
        if whole == path or not whole.exists():
            chosen(whole)
            return
        box = warning_box(parent, tr("{path} already exists. Replace it?").format(path=whole))
        box.addButton(tr("Replace"), QMessageBox.ButtonRole.DestructiveRole).clicked.connect(lambda: chosen(whole))
        box.setDefaultButton(box.addButton(tr("Cancel"), QMessageBox.ButtonRole.RejectRole))
        box.open()

    dialog.fileSelected.connect(take)
    dialog.open()


def ask_directory(parent: QWidget, title: str, start: Path, chosen: Callable[[Path], object]) -> None:
    """Open a non-blocking dialog for choosing a directory."""
    dialog = QFileDialog(parent, title, str(start))
    dialog.setFileMode(QFileDialog.FileMode.Directory)
    dialog.finished.connect(dialog.deleteLater)
    dialog.fileSelected.connect(lambda text: chosen(Path(text)))
    dialog.open()


def write_failure(path: Path, error: Exception) -> str:
    """Return a message that explains why a file could not be written and how to fix the problem."""
    return tr("Could not write {path}.\n{error}\nChoose another directory, or free some disk space.").format(path=path, error=error)


def with_progress(parent: QWidget, rows: Sequence[int]) -> Iterator[int]:
    """Yield row numbers while keeping the UI responsive. The rows cannot be read in the background, because item models may only be
    accessed from the Qt thread.

    :raises ExportCancelled: when the user cancels.
    """
    progress = QProgressDialog(tr("Reading the rows…"), tr("Cancel"), 0, len(rows), parent)
    progress.setWindowModality(Qt.WindowModality.WindowModal)
    progress.setMinimumDuration(PROGRESS_AFTER_MS)
    try:
        for start in range(0, len(rows), ROWS_PER_STEP):
            progress.setValue(start)
            if progress.wasCanceled():
                raise ExportCancelled
            yield from rows[start : start + ROWS_PER_STEP]
    finally:
        progress.reset()
        progress.deleteLater()
