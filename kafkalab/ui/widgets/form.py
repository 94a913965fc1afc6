"""The base class for form dialogs. A form has fields, buttons, a note, and a status line that shows errors and progress. It can run work in
the background.
"""

import logging
from collections.abc import Callable
from itertools import pairwise
from typing import Any, Final

from PySide6.QtCore import QObject, Qt, QTimer, Signal
from PySide6.QtGui import QShowEvent
from PySide6.QtWidgets import (
    QAbstractButton,
    QComboBox,
    QDialog,
    QDialogButtonBox,
    QDoubleSpinBox,
    QFormLayout,
    QLineEdit,
    QPlainTextEdit,
    QProgressBar,
    QPushButton,
    QSpinBox,
    QWidget,
)

from kafkalab.client.errors import Cancelled, ClientError
from kafkalab.ui.bridge.calls import Call, HostError
from kafkalab.ui.bridge.jobs import Job, JobCancelled, Jobs
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.terms import spans_of
from kafkalab.ui.theme.plain_text import window_title
from kafkalab.ui.widgets.basic import label, set_role
from kafkalab.ui.widgets.boxes import hbox, vbox

_log = logging.getLogger(__name__)
GUIDE_DOCK: Final = "dock.guide"
"""The Qt object name of the lesson panel's dock."""


TYPING_PAUSE_MS: Final = 200
_BAR_STEPS: Final = 1000
_SPARE_HEIGHT: Final = 36
"""Space reserved for one extra row, so that a dialog at the bottom of the window can grow without extending past the edge."""


def reason_of(error: Exception) -> str:
    """The translated message for a validation error or a failed background job."""
    if isinstance(error, ValueError | OSError | ClientError | HostError):
        return tr_message(str(error))
    _log.error("a background task failed", exc_info=error)
    return f"{type(error).__name__}: {error}"


class LatestCheck(QObject):
    """Runs background work for which only the latest result matters, such as validating a field while the user types."""

    def __init__(self, owner: QObject, jobs: Jobs, begin: Callable[[], object]) -> None:
        super().__init__(owner)
        self._jobs = jobs
        self._job: Job | None = None
        self._pause = QTimer(self, singleShot=True, interval=TYPING_PAUSE_MS)
        self._pause.timeout.connect(begin)

    def soon(self) -> None:
        """Cancel the running check, and call ``begin`` once the user stops typing."""
        self.cancel()
        self._pause.start()

    def run[Result](
        self,
        work: Callable[[Job], Result],
        on_result: Callable[[Result], object],
        on_error: Callable[[Exception], object],
        on_progress: Callable[[Any], object] | None = None,
    ) -> None:
        self.cancel()
        self._job = self._jobs.start(work, owner=self, on_result=on_result, on_error=on_error, on_progress=on_progress)

    def cancel(self) -> None:
        self._pause.stop()
        if self._job is not None:
            self._job.cancel()


class FormDialog(QDialog):
    """The base class for form dialogs. Subclasses add fields and implement :meth:`read` and :meth:`execute`. Other widgets go into
    ``body``.

    :param verb: the label of the default button. If omitted, the dialog has only a *Close* button.
    :param is_kept: keep the dialog after it closes, so that it can be shown again.
    """

    only_reads = False
    """Whether the work passed to :meth:`start` leaves the cluster unchanged."""

    succeeded = Signal(object)
    """Emits the result after the dialog has closed."""
    keeps_page_visible = False
    """If True and a lesson is running, the dialog is kept small and placed at the bottom of the window. The user can then watch the page
    while using the dialog.
    """

    def __init__(
        self, parent: QWidget | None, title: str, verb: str = "", note: str = "", *, width: int = 460, is_kept: bool = False
    ) -> None:
        super().__init__(parent)
        self.setWindowTitle(window_title(title))
        self.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose, not is_kept)
        self.setMinimumWidth(width)
        self.is_running = False
        self._job: Job | None = None
        self._result: object = None
        self.form = QFormLayout()
        self.form.setFieldGrowthPolicy(QFormLayout.FieldGrowthPolicy.AllNonFixedFieldsGrow)
        self.form.setLabelAlignment(Qt.AlignmentFlag.AlignLeft | Qt.AlignmentFlag.AlignVCenter)
        self.content = QWidget()
        self.body = vbox(self.form, on=self.content, margins=0)
        self.note, self.status = label(note, "muted", wrap=True), label("", "muted", wrap=True)
        self.column = vbox((self.content, 1), on=self, margins=16, spacing=8)
        for line in (self.note, self.status):
            line.setTextInteractionFlags(Qt.TextInteractionFlag.TextSelectableByMouse)
            self.column.addWidget(line)
        self.note.setVisible(bool(note))
        self.status.setVisible(bool(verb))
        self._add_footer(verb)

    def _add_footer(self, verb: str) -> None:
        self.bar = QProgressBar(textVisible=False, maximum=_BAR_STEPS)
        self.bar.setAccessibleName(tr("Progress"))
        self.bar.setFixedHeight(8)
        buttons = QDialogButtonBox()
        self.submit_button = QPushButton(verb)
        self.close_button = buttons.addButton(tr("Cancel") if verb else tr("Close"), QDialogButtonBox.ButtonRole.RejectRole)
        # Pressing Return must never cancel the dialog.
        self.close_button.setAutoDefault(False)
        buttons.accepted.connect(self.submit)
        buttons.rejected.connect(self.reject)
        self._foot = hbox((self.bar, 1), buttons)
        self.column.addLayout(self._foot)
        self.stop_button = self.add_button(tr("Stop"), self.stop)
        self.bar.hide()
        self.stop_button.hide()
        if verb:
            buttons.addButton(self.submit_button, QDialogButtonBox.ButtonRole.AcceptRole)
            self.submit_button.setDefault(True)

    def add_button(self, text: str, run: Callable[[], object]) -> QPushButton:
        """Add a button at the bottom left, after any existing buttons."""
        button = QPushButton(text, autoDefault=False)
        button.clicked.connect(lambda *_: run())
        self._foot.insertWidget(self._foot.count() - 1, button)
        return button

    def add_field[Field: QWidget](self, title: str, field: Field, row: int = -1) -> Field:
        """Add a row to ``form``. :meth:`check` is called whenever the field changes."""
        if spans_of(title):
            name = label(title)
            name.setBuddy(field)
            self.form.insertRow(row, name, field)
        else:
            self.form.insertRow(row, title, field)
        if isinstance(field, QComboBox):
            field.currentIndexChanged.connect(self.check)
        elif isinstance(field, QAbstractButton):
            field.toggled.connect(self.check)
        elif isinstance(field, QSpinBox | QDoubleSpinBox):
            field.valueChanged.connect(self.check)
        elif isinstance(edit := field.focusProxy() or field, QLineEdit | QPlainTextEdit):
            edit.textChanged.connect(self.check)
        return field

    def tab_order(self) -> list[QWidget]:
        """Return the fields in tab order."""
        items = (self.form.itemAt(row, QFormLayout.ItemRole.FieldRole) for row in range(self.form.rowCount()))
        widgets = (widget.focusProxy() or widget for item in items if item is not None and (widget := item.widget()) is not None)
        return [widget for widget in widgets if widget.focusPolicy() & Qt.FocusPolicy.TabFocus and widget.isVisibleTo(self)]

    def open(self) -> None:
        """Show the dialog and focus its first field, unless the subclass has already focused another widget."""
        fields = self.tab_order()
        # Set the tab order explicitly. The buttons were created before the fields, so by default they would come first.
        for before, after in pairwise(dict.fromkeys([*fields, self.submit_button if self.submit_button.text() else self.close_button])):
            self.setTabOrder(before, after)
        if fields and self.focusWidget() is None:
            fields[0].setFocus(Qt.FocusReason.TabFocusReason)
            if isinstance(fields[0], QLineEdit):
                fields[0].selectAll()
        super().open()

    def present(self) -> None:
        """Show the dialog non-modally."""
        self.show()
        self.raise_()
        self.activateWindow()

    def showEvent(self, event: QShowEvent) -> None:
        """Move the dialog so that it covers as little of the lesson panel as possible. That panel contains the instructions for this
        dialog.
        """
        super().showEvent(event)
        parent = self.parentWidget()
        if event.spontaneous() or parent is None:
            return
        window = parent.window()
        if (guide := window.findChild(QWidget, GUIDE_DOCK)) is not None and guide.isVisible():
            left = guide.mapToGlobal(guide.rect().topLeft()).x() - self.frameGeometry().width()
            if left < self.x():
                self.move(max(left, window.x()), self.y())
            if self.keeps_page_visible:
                area, height = window.geometry(), self.minimumSizeHint().height() + _SPARE_HEIGHT
                self.setGeometry(area.x(), area.y() + max(0, area.height() - height), self.minimumWidth(), height)

    def prefill(self, command: Call) -> None:
        """Prefill the fields from a lesson step's command. Does nothing if this dialog is for a different command."""

    # --- checking and submitting ---------------------------------------------------------------------

    def read(self) -> Any:
        """Parse the fields. Raises ValueError or HostError if a field is invalid. If a value is simply missing, the exception has an empty
        message.
        """

    def execute(self, asked: Any) -> None:
        """Act on the value returned by :meth:`read`."""
        raise NotImplementedError

    def is_untouched(self) -> bool:
        """True if the user has not typed anything yet. Validation errors are hidden until the user starts typing."""
        return False

    def problem(self) -> str | None:
        """The message of the exception raised by :meth:`read`, or None if no exception is raised."""
        try:
            self.read()
        except (ValueError, HostError) as error:
            return reason_of(error)
        return None

    def fault(self) -> str:
        """The reason why the form cannot be submitted, or an empty string if it can."""
        problem = self.problem()
        return "" if problem is None else problem or tr("Fill in the required fields.")

    def check(self) -> None:
        """Validate the fields and show the first error. The default button is enabled only if there are no errors."""
        problem = None if self.is_untouched() else self.problem()
        self.say(f"✕ {problem}" if problem else "", "error")
        self.submit_button.setEnabled(not self.is_running and not self.fault())

    def submit(self) -> None:
        """Submit the form, or show why it cannot be submitted."""
        if self.is_running:
            return
        if self.fault():
            self.check()
        else:
            self.execute(self.read())

    def say(self, text: str, role: str = "muted") -> None:
        """Show a status message above the buttons."""
        self.status.setText(text)
        set_role(self.status, role)
        # Adjust the height here, because Qt does not automatically increase a window's height when a label wraps.
        if self.isVisible():
            self.column.activate()
            self.resize(self.width(), max(self.height(), self.column.minimumHeightForWidth(self.width())))

    def say_failure(self, error: Exception) -> None:
        self.say(reason_of(error), "error")

    def succeed(self, result: object) -> None:
        """Close the dialog and emit its result."""
        self.accept()
        self.succeeded.emit(result)

    # --- work in the background ----------------------------------------------------------------------

    def start(self, jobs: Jobs, work: Callable[[Job], object], text: str = "", on_item: Callable[[Any], object] | None = None) -> None:
        """Lock the fields, run ``work``, and then call :meth:`ended`. ``work`` reports progress as (done, total) pairs.

        In a modal dialog, *Cancel* stops the work. Other dialogs have a *Stop* button, and their work continues while they are hidden.
        """
        # Store the outcome here, because a cancelled job does not deliver its result. The work may have finished just before the
        # cancellation, and in that case the dialog must not report it as stopped.
        outcome: list[Exception | None] = []
        focused, closing_text = self.focusWidget(), self.close_button.text()

        def run(job: Job) -> None:
            try:
                self._result = work(job)
                outcome.append(None)
            except Exception as error:  # the dialog displays this error
                outcome.append(error)

        def end() -> None:
            self._show_running(False)
            self.close_button.setText(closing_text)
            if focused is not None:
                focused.setFocus()
            self.ended(outcome[0] if outcome else Cancelled())

        # Move the focus to the status line before the fields are disabled. Otherwise, Qt would focus a button, and a keystroke meant for a
        # field could press that button.
        self.status.setFocus()
        self.bar.setValue(0)
        self._show_running(True)
        if not self.isModal():
            self.close_button.setText(tr("Run in background"))
        self.say(text)
        self._job = jobs.start(
            run,
            text=text,
            only_reads=self.only_reads,
            owner=self,
            on_progress=lambda pair: self.progressed(*pair),
            on_item=on_item,
            on_end=end,
        )

    def stop(self) -> None:
        if self._job is not None:
            self._job.cancel()

    def progressed(self, done: int, total: int) -> None:
        self.bar.show()
        self.bar.setValue(min(_BAR_STEPS, _BAR_STEPS * done // max(1, total)))

    def ended(self, error: Exception | None) -> None:
        """Handle completion of the background work. On success, close the dialog with the result. On failure, keep the dialog open and show
        the error.
        """
        if error is None:
            self.succeed(self._result)
        elif isinstance(error, Cancelled | JobCancelled):
            self.say(tr("Stopped."), "warn")
        else:
            self.say(f"✕ {reason_of(error)}", "error")

    def _show_running(self, is_running: bool) -> None:
        self.is_running = is_running
        self.content.setEnabled(not is_running)
        self.submit_button.setEnabled(not is_running)
        for widget in (self.bar, self.stop_button):
            widget.setVisible(is_running and not self.isModal())
