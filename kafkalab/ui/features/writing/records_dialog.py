"""The base class of the write and export dialogs. These dialogs are non-modal and keep working while hidden."""

from PySide6.QtGui import QKeySequence, QShortcut
from PySide6.QtWidgets import QHBoxLayout, QPushButton, QWidget

from kafkalab.ui.bridge.give_way import GiveWay
from kafkalab.ui.language import tr
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.plain_text import visible_lines
from kafkalab.ui.widgets.basic import label
from kafkalab.ui.widgets.form import FormDialog


def row_of(*parts: QWidget | str) -> QHBoxLayout:
    """Lay out widgets side by side. A string argument becomes the label for the widget that follows it."""
    row = QHBoxLayout()
    for part in parts:
        if isinstance(part, str):
            row.addSpacing(8)
            row.addWidget(label(part))
        else:
            row.addWidget(part, 0 if isinstance(part, QPushButton) else 1)
    return row


class RecordsDialog(FormDialog):
    help_page = "writing-records.md"

    def __init__(self, context: WindowContext, title: str, verb: str) -> None:
        super().__init__(context.window, title, verb, width=560, is_kept=True)
        self.context = context
        self.give_way = GiveWay()
        self.is_worth_keeping = True
        self.close_button.setText(tr("Close"))
        send = QKeySequence("Ctrl+Return")
        self.submit_button.setToolTip(visible_lines(send.toString(QKeySequence.SequenceFormat.NativeText)))
        QShortcut(send, self, self.submit_button.click)
        QShortcut(QKeySequence("F1"), self, lambda: context.show_help(self.help_page))
        context.closing.connect(self.hide)

    def dispose(self) -> None:
        self.deleteLater()

    def conclude(self, text: str, role: str) -> None:
        """Report the outcome. If an error occurred while the dialog was hidden, show the dialog again."""
        if role == "error":
            self.show()
        elif self.isHidden():
            self.context.tell(text)
        self.say(text, role)
