"""Shows the current step's action as a Kafka CLI command and as Python code."""

from typing import Final

from PySide6.QtGui import QAction, QGuiApplication, QTextOption
from PySide6.QtWidgets import QButtonGroup, QPlainTextEdit, QWidget

from kafkalab.ui.language import tr
from kafkalab.ui.theme.plain_text import visible
from kafkalab.ui.widgets.actions import ActionButton
from kafkalab.ui.widgets.basic import LinkLabel, segment_button
from kafkalab.ui.widgets.boxes import STRETCH, hbox, vbox

HEIGHT: Final = 132


class Equivalents(QWidget):
    """A panel that shows how to perform a lesson step with the CLI or Python. It stays open between steps, so that learners can follow
    along in a terminal.
    """

    def __init__(self, open_terminal: QAction) -> None:
        super().__init__()
        self._texts = ("", "")
        self.kinds = QButtonGroup(self)
        for number, title in enumerate((tr("Kafka's tools"), "Python")):
            self.kinds.addButton(segment_button(title), number)
        self.kinds.button(0).setChecked(True)
        self.kinds.idClicked.connect(self._show)
        self.copy = LinkLabel(tr("Copy"))
        self.copy.clicked.connect(self._copy)
        self.code = QPlainTextEdit(readOnly=True, tabChangesFocus=True)
        self.code.setProperty("face", "mono")
        self.code.setAccessibleName(tr("Code"))
        self.code.setWordWrapMode(QTextOption.WrapMode.WrapAtWordBoundaryOrAnywhere)
        self.code.setFixedHeight(HEIGHT)
        self.terminal = ActionButton(open_terminal)
        self.terminal.setProperty("role", "link")
        head = hbox(*self.kinds.buttons(), STRETCH, self.copy, spacing=4)
        vbox(head, self.code, hbox(STRETCH, self.terminal), on=self, margins=0, spacing=6)
        self._show()

    def show_texts(self, tools: str, python: str) -> None:
        """Show a step's CLI command and Python code. Either may be empty."""
        if (tools, python) != self._texts:
            self._texts = tools, python
            self._show()

    def _show(self) -> None:
        text = self._texts[self.kinds.checkedId()]
        # The user will paste this text into a terminal, so it must not contain invisible characters.
        self.code.setPlainText("\n".join(map(visible, text.expandtabs(4).split("\n"))))
        is_other = any(self._texts)
        self.code.setPlaceholderText(
            tr("The selected format has no commands for this step. Try the other format.")
            if is_other
            else tr("This step has no commands to run.")
        )
        self.copy.setEnabled(bool(text))
        self.copy.setText(tr("Copy"))

    def _copy(self) -> None:
        QGuiApplication.clipboard().setText(self.code.toPlainText())
        self.copy.setText(tr("✓ copied"))
