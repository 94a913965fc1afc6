"""The dialog that deletes a topic. It lists what will be lost, and asks for the topic's name."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import Signal
from PySide6.QtGui import QIcon
from PySide6.QtWidgets import QDialog, QDialogButtonBox, QLabel, QLineEdit, QVBoxLayout, QWidget

from kafkalab.ui.language import tr
from kafkalab.ui.theme.plain_text import window_title
from kafkalab.ui.widgets.basic import label


class DeleteTopicDialog(QDialog):
    """The button is disabled until the user has typed the topic's name."""

    submitted = Signal(str)

    def __init__(self, parent: QWidget | None, topic: str, consequences: Sequence[str]) -> None:
        super().__init__(parent)
        self.setWindowTitle(window_title(tr("Delete topic {topic}").format(topic=topic)))
        self.setModal(True)
        self.setMinimumWidth(440)
        self._topic = topic
        self._sent = False
        column = QVBoxLayout(self)
        column.setContentsMargins(16, 16, 16, 16)
        column.setSpacing(8)
        heading = _plain(tr("Delete {topic}?").format(topic=topic), "heading")
        column.addWidget(heading)
        column.addWidget(_plain(tr("This deletes:")))
        for consequence in consequences:
            column.addWidget(_plain(f"·  {consequence}"))
        column.addWidget(_plain(tr("This cannot be undone. Type the topic name to confirm."), "muted"))
        self._field = QLineEdit()
        self._field.setPlaceholderText(topic)
        self._field.setAccessibleName(tr("Type {topic} to confirm").format(topic=topic))
        self._field.textChanged.connect(self._check)
        column.addWidget(self._field)
        self._answer = _plain("", "error")
        self._answer.hide()
        column.addWidget(self._answer)
        buttons = QDialogButtonBox(QDialogButtonBox.StandardButton.Cancel)
        buttons.button(QDialogButtonBox.StandardButton.Cancel).setIcon(QIcon())
        self._delete = buttons.addButton(tr("Delete topic"), QDialogButtonBox.ButtonRole.DestructiveRole)
        self._delete.setProperty("role", "danger")
        self._delete.clicked.connect(lambda *_: self.submit())
        buttons.rejected.connect(self.reject)
        column.addSpacing(4)
        column.addWidget(buttons)
        self._check()

    @property
    def field(self) -> QLineEdit:
        """The input field for the name."""
        return self._field

    def submit(self) -> None:
        """Submit the deletion if the name is right. The dialog stays open until the cluster has answered."""
        if self._sent or self._field.text() != self._topic:
            return
        self._sent = True
        self._delete.setText(tr("Deleting…"))
        self._delete.setEnabled(False)
        self.submitted.emit(self._topic)

    def refused(self, reason: str) -> None:
        """Show why the cluster refused."""
        self._sent = False
        self._delete.setText(tr("Delete topic"))
        self._answer.setText(reason)
        self._answer.show()
        self._check()

    def _check(self) -> None:
        self._delete.setEnabled(not self._sent and self._field.text() == self._topic)


def _plain(text: str, role: str = "") -> QLabel:
    return label(text, role, wrap=True)
