"""The dialog for a data folder that another process uses."""

from __future__ import annotations

from enum import StrEnum
from pathlib import Path

from PySide6.QtWidgets import QDialog, QHBoxLayout, QLabel, QPushButton, QVBoxLayout, QWidget

from kafkalab.ui.language import tr
from kafkalab.ui.widgets.basic import label


class Choice(StrEnum):
    """What the user chose."""

    SHOW = "show"
    OTHER_FOLDER = "other folder"
    TRY_AGAIN = "try again"
    LEAVE = "leave"


class FolderInUseDialog(QDialog):
    """Names the process that uses the folder. :attr:`choice` has the user's choice once the dialog is closed.

    :param pid: that process, 0 if it is not known.
    :param has_window: whether it has a window.
    :param can_show: whether that window can be brought to the front from here.
    """

    def __init__(self, folder: Path, pid: int, *, has_window: bool, can_show: bool, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.choice = Choice.LEAVE
        self.setWindowTitle("KafkaLab")
        self.setMinimumWidth(460)
        column = QVBoxLayout(self)
        column.setContentsMargins(16, 16, 16, 16)
        column.setSpacing(8)
        holder = tr("Process {pid} is using this cluster's files") if pid else tr("Another process is using this cluster's files")
        if has_window:
            column.addWidget(_text(tr("This cluster is open in another window"), "heading"))
            column.addWidget(
                _text(tr("Two clusters cannot share a data folder. Continue in that window, or choose another folder for a new cluster."))
            )
        else:
            column.addWidget(_text(holder.format(pid=pid), "heading"))
            column.addWidget(_text(tr("It has no window; it may be kafkalab serve. Stop it and try again, or choose another folder.")))
        column.addWidget(_text(str(folder), "mono-muted"))
        column.addSpacing(8)
        row = QHBoxLayout()
        row.setSpacing(8)
        row.addStretch(1)
        column.addLayout(row)
        offers = [(Choice.OTHER_FOLDER, tr("Choose another folder…"))]
        offers.append((Choice.SHOW, tr("Show that window")) if can_show else (Choice.TRY_AGAIN, tr("Try again")))
        for choice, words in offers:
            button = QPushButton(words)
            button.clicked.connect(lambda *_, choice=choice: self._choose(choice))
            row.addWidget(button)
        # The last button is the usual choice.
        button.setDefault(True)
        button.setFocus()

    def _choose(self, choice: Choice) -> None:
        self.choice = choice
        self.accept()


def _text(words: str, role: str = "") -> QLabel:
    return label(words, role, wrap=True)
