"""A dialog whose input is checked in the background, and which shows the outcome above its buttons."""

from __future__ import annotations

import logging
from collections.abc import Callable
from typing import Any, Final, TypeVar

from PySide6.QtCore import QObject, Qt, QTimer
from PySide6.QtWidgets import QDialog, QDialogButtonBox, QFormLayout, QHBoxLayout, QVBoxLayout, QWidget

from kafkalab.engine.client.errors import ClientError
from kafkalab.ui.bridge.jobs import Job, Jobs
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.theme.plain_text import window_title
from kafkalab.ui.widgets.basic import label, set_role

_log = logging.getLogger(__name__)

Result = TypeVar("Result")

TYPING_PAUSE_MS: Final = 200


def reason_of(error: Exception) -> str:
    """A failure of background work in the user's language."""
    if isinstance(error, ValueError | ClientError):
        return tr_message(str(error))
    _log.error("background work failed", exc_info=error)
    return f"{type(error).__name__}: {error}"


class LatestCheck(QObject):
    """Background work of which only the newest matters, such as the check of a field."""

    def __init__(self, owner: QObject, jobs: Jobs, begin: Callable[[], object]) -> None:
        super().__init__(owner)
        self._jobs = jobs
        self._job: Job | None = None
        self._pause = QTimer(self, singleShot=True, interval=TYPING_PAUSE_MS)
        self._pause.timeout.connect(begin)

    def soon(self) -> None:
        """Drop the running check, and call ``begin`` once the user pauses."""
        self.cancel()
        self._pause.start()

    def run(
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


class WorkDialog(QDialog):
    """Subclasses fill ``form`` and ``body``, and implement :meth:`submit`."""

    def __init__(self, parent: QWidget, title: str, verb: str) -> None:
        super().__init__(parent)
        self.setWindowTitle(window_title(title))
        self.setMinimumWidth(560)
        self.form = QFormLayout()
        self.form.setFieldGrowthPolicy(QFormLayout.FieldGrowthPolicy.AllNonFixedFieldsGrow)
        self.form.setLabelAlignment(Qt.AlignmentFlag.AlignLeft | Qt.AlignmentFlag.AlignVCenter)
        self.content = QWidget()
        self.body = QVBoxLayout(self.content)
        self.body.setContentsMargins(0, 0, 0, 0)
        self.body.addLayout(self.form)
        self.status = label("", "muted", wrap=True)
        self.status.setTextInteractionFlags(Qt.TextInteractionFlag.TextSelectableByMouse)
        buttons = QDialogButtonBox()
        self.submit_button = buttons.addButton(verb, QDialogButtonBox.ButtonRole.AcceptRole)
        self.close_button = buttons.addButton(tr("Cancel"), QDialogButtonBox.ButtonRole.RejectRole)
        buttons.accepted.connect(self.submit)
        buttons.rejected.connect(self.reject)
        self.foot = QHBoxLayout()
        self.foot.addWidget(buttons)
        column = QVBoxLayout(self)
        column.setContentsMargins(16, 16, 16, 16)
        column.setSpacing(8)
        column.addWidget(self.content, 1)
        column.addWidget(self.status)
        column.addLayout(self.foot)
        self.submit_button.setDefault(True)

    def submit(self) -> None:
        raise NotImplementedError

    def say(self, text: str, role: str = "muted") -> None:
        self.status.setText(text)
        set_role(self.status, role)
        # Qt does not make a window taller for a label that wraps.
        if self.isVisible() and (layout := self.layout()) is not None:
            layout.activate()
            self.resize(self.width(), max(self.height(), layout.minimumHeightForWidth(self.width())))

    def say_failure(self, error: Exception) -> None:
        self.say(reason_of(error), "error")
