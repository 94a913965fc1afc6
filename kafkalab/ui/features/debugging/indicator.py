"""The indicator that appears on every page while the cluster holds the timeouts of a paused process."""

from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QPushButton

from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage import CLIENTS

LABEL_WIDTH_MAX: Final = 140


class HoldIndicator(QPushButton):
    """Shows in the top bar that the cluster is behaving differently from Kafka. A click opens the application that is held."""

    def __init__(self, context: WindowContext) -> None:
        super().__init__()
        self._context = context
        self.setProperty("tone", "warn")
        self.setToolTip(tr("Wait at breakpoints is holding sessions and transactions that Kafka would let time out."))
        self.clicked.connect(self._open)
        self.hide()
        context.changed.connect(self._apply)

    def _held(self) -> list[str]:
        return sorted(set(self._context.cluster.held_processes.values()))

    def _apply(self, changes: ChangeSet) -> None:
        if Part.FAULTS not in changes:
            return
        held = self._held()
        if len(held) == 1:
            label = self.fontMetrics().elidedText(self._context.cluster.label_of(held[0]), Qt.TextElideMode.ElideMiddle, LABEL_WIDTH_MAX)
            text = tr("Holding {application}").format(application=label.replace("&", "&&"))
        else:
            text = trn("Holding {n} application", "Holding {n} applications", len(held))
        self.setText(f"‖ {text}")
        self.setVisible(bool(held))

    def _open(self) -> None:
        held = self._held()
        if len(held) == 1:
            self._context.show_link(Link.application(held[0]))
        else:
            self._context.show_page(CLIENTS)
