"""A dialog that starts long work. It is not modal, and the work goes on while it is hidden."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, Final

from PySide6.QtGui import QKeySequence, QShortcut
from PySide6.QtWidgets import QHBoxLayout, QProgressBar, QPushButton, QWidget

from kafkalab.engine.client.errors import Cancelled
from kafkalab.ui.bridge.give_way import GiveWay
from kafkalab.ui.bridge.jobs import Job
from kafkalab.ui.language import tr
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.plain_text import visible_lines
from kafkalab.ui.widgets.basic import label
from kafkalab.ui.widgets.work_dialog import WorkDialog

_BAR_STEPS: Final = 1000


def row_of(*parts: QWidget | str) -> QHBoxLayout:
    """Widgets side by side. A text is the label of the widget that follows it."""
    row = QHBoxLayout()
    for part in parts:
        if isinstance(part, str):
            row.addSpacing(8)
            row.addWidget(label(part))
        else:
            row.addWidget(part, 0 if isinstance(part, QPushButton) else 1)
    return row


class JobDialog(WorkDialog):
    def __init__(self, context: WindowContext, title: str, verb: str) -> None:
        super().__init__(context.window, title, verb)
        self.context = context
        self.give_way = GiveWay(self)
        self.is_worth_keeping = True
        self._job: Job | None = None
        self._focused: QWidget | None = None
        self.close_button.setText(tr("Close"))
        self.bar = QProgressBar(textVisible=False, maximum=_BAR_STEPS)
        self.bar.setAccessibleName(tr("Progress"))
        self.bar.setFixedHeight(8)
        self.stop_button = QPushButton(tr("Stop"), autoDefault=False)
        self.stop_button.clicked.connect(self.stop)
        self.foot.insertWidget(0, self.bar, 1)
        self.foot.insertWidget(1, self.stop_button)
        self.bar.hide()
        self.stop_button.hide()
        send = QKeySequence("Ctrl+Return")
        self.submit_button.setToolTip(visible_lines(send.toString(QKeySequence.SequenceFormat.NativeText)))
        QShortcut(send, self, self.submit_button.click)
        QShortcut(QKeySequence("F1"), self, lambda: context.show_help("writing.md"))
        context.closing.connect(self.hide)

    @property
    def is_running(self) -> bool:
        return self._job is not None

    def present(self) -> None:
        self.show()
        self.raise_()
        self.activateWindow()

    def stop(self) -> None:
        if self._job is not None:
            self._job.cancel()

    def dispose(self) -> None:
        self.deleteLater()

    def start(self, text: str, work: Callable[[Job], object], on_item: Callable[[Any], object] | None = None) -> None:
        """``work`` reports pairs of done and total."""
        # A cancelled job delivers no outcome, but work that was complete by then must not be called stopped.
        outcome: list[Exception | None] = []

        def run(job: Job) -> None:
            try:
                work(job)
                outcome.append(None)
            except Exception as error:  # shown by the dialog
                outcome.append(error)

        def end() -> None:
            self._job = None
            self._show_running(False)
            self.ended(outcome[0] if outcome else Cancelled())

        self._focused = self.focusWidget()
        self.bar.setValue(0)
        self._show_running(True)
        self.say(text)
        self._job = self.context.jobs.start(
            run, text=text, owner=self, on_progress=lambda pair: self.progressed(*pair), on_item=on_item, on_end=end
        )

    def progressed(self, done: int, total: int) -> None:
        self.bar.setValue(min(_BAR_STEPS, _BAR_STEPS * done // max(1, total)))

    def ended(self, error: Exception | None) -> None:
        raise NotImplementedError

    def conclude(self, text: str, role: str) -> None:
        """Tell the outcome. A hidden dialog comes back for an error only."""
        if role == "error":
            self.show()
        elif self.isHidden():
            self.context.tell(text)
        self.say(text, role)

    def _show_running(self, is_running: bool) -> None:
        if is_running:
            # Otherwise the focus would move on to Stop, and a key meant for the editor would press it.
            self.status.setFocus()
        self.content.setEnabled(not is_running)
        self.submit_button.setEnabled(not is_running)
        self.bar.setVisible(is_running)
        self.stop_button.setVisible(is_running)
        self.close_button.setText(tr("Run in background") if is_running else tr("Close"))
        if not is_running and self._focused is not None:
            self._focused.setFocus()
