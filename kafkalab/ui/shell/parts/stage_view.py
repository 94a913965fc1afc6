"""The base class for widget-based views in the central pane."""

from typing import ClassVar

from PySide6.QtCore import QPoint, Signal
from PySide6.QtGui import QShowEvent
from PySide6.QtWidgets import QWidget

from kafkalab.ui.model.core.changes import ChangeSet, Part


class StageView(QWidget):
    """A view that skips refreshes while it is hidden, and catches up when it is shown."""

    context_requested = Signal(object, QPoint)

    PARTS: ClassVar[tuple[Part, ...]]
    """The model parts that the view displays. Changes to other parts are ignored."""

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._stale = True

    def apply(self, changes: ChangeSet) -> None:
        """Refresh the view if any of its ``PARTS`` changed."""
        if changes.touches(*self.PARTS):
            self._refresh_when_seen()

    def refresh(self) -> None:
        """Show the current state. Subclasses extend this."""
        self._stale = False

    def showEvent(self, event: QShowEvent) -> None:
        super().showEvent(event)
        if self._stale:
            self.refresh()

    def _refresh_when_seen(self) -> None:
        if self.isVisible():
            self.refresh()
        else:
            self._stale = True
