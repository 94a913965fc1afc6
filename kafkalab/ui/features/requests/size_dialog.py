"""The dialog for setting how much memory captured requests may use."""

from PySide6.QtWidgets import QSpinBox, QWidget

from kafkalab.ui.bridge.request_feed import CAPTURE_MB_MAX
from kafkalab.ui.language import tr
from kafkalab.ui.widgets.form import FormDialog


class SizeDialog(FormDialog):
    """Prompts for the size of the request capture buffer, in MB."""

    def __init__(self, parent: QWidget, size_mb: int) -> None:
        note = tr(
            "When the capture buffer is full, the oldest requests from the busiest client are evicted. Enter 0 to turn capture off "
            "and clear the buffer."
        )
        super().__init__(parent, tr("Capture size"), tr("Apply"), note)
        self.size_mb = self.add_field(tr("Memory"), QSpinBox(suffix=" MB", maximum=CAPTURE_MB_MAX, value=size_mb))

    def read(self) -> int:
        return self.size_mb.value()

    def execute(self, asked: int) -> None:
        self.succeed(asked)
