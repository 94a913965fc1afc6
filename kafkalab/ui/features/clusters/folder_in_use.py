"""The dialog shown when another process is using the data directory."""

from enum import StrEnum
from pathlib import Path

from PySide6.QtWidgets import QWidget

from kafkalab.ui.language import tr
from kafkalab.ui.widgets.basic import label
from kafkalab.ui.widgets.form import FormDialog


class Choice(StrEnum):
    """The options that the user can choose in the dialog."""

    SHOW = "show"
    OTHER_FOLDER = "other folder"
    TRY_AGAIN = "try again"
    LEAVE = "leave"


class FolderInUseDialog(FormDialog):
    """Tells the user which process is using the directory. After the dialog closes, :attr:`choice` holds the user's choice.

    :param pid: the process id, or 0 if unknown.
    :param has_window: whether the process has a window.
    :param can_show: whether this process can bring that window to the front.
    """

    def __init__(self, folder: Path, pid: int, *, has_window: bool, can_show: bool, parent: QWidget | None = None) -> None:
        super().__init__(parent, "KafkaLab", tr("Switch to that window") if can_show else tr("Try again"), is_kept=True)
        self.choice = Choice.LEAVE
        self._usual = Choice.SHOW if can_show else Choice.TRY_AGAIN
        if has_window:
            heading = tr("This cluster is open in another window")
            advice = tr(
                "Two clusters cannot share a data directory. Switch to the other window, or start a new cluster in a different directory."
            )
        else:
            heading = tr("Process {pid} is using this cluster's files") if pid else tr("Another process is using this cluster's files")
            advice = tr(
                "The process is running headless (for example, kafkalab serve). Stop it and try again, or choose another directory."
            )
        for text, role in ((heading.format(pid=pid), "heading"), (advice, ""), (str(folder), "mono-muted")):
            self.body.addWidget(label(text, role, wrap=True))
        self.add_button(tr("Choose another directory…"), lambda: self._choose(Choice.OTHER_FOLDER))
        self.submit_button.setFocus()

    def submit(self) -> None:
        self._choose(self._usual)

    def _choose(self, choice: Choice) -> None:
        self.choice = choice
        self.accept()
