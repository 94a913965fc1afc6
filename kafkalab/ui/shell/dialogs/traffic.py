"""The dialog with the controls of the sample traffic."""

from __future__ import annotations

from PySide6.QtWidgets import QDialog, QVBoxLayout, QWidget

from kafkalab.ui.language import tr
from kafkalab.ui.widgets.traffic import TrafficControls


class TrafficDialog(QDialog):
    """Stays open beside the window."""

    def __init__(self, parent: QWidget | None, controls: TrafficControls) -> None:
        super().__init__(parent)
        self.setWindowTitle(tr("Sample traffic"))
        self.controls = controls
        column = QVBoxLayout(self)
        column.setContentsMargins(16, 16, 16, 16)
        column.addWidget(controls)
        # The dialog grows with the text of an error.
        controls.setFixedWidth(380)
        column.setSizeConstraint(QVBoxLayout.SizeConstraint.SetFixedSize)
