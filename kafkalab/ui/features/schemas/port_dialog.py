"""The dialog that starts the schema registry on a chosen port."""

from typing import Final

from PySide6.QtWidgets import QSpinBox, QWidget

from kafkalab.ui.language import tr
from kafkalab.ui.widgets.form import FormDialog

PORT_MAX: Final = 65_535


class PortDialog(FormDialog):
    """Prompts for a port and emits it with the ``succeeded`` signal. Port 0 selects any free port."""

    def __init__(self, parent: QWidget) -> None:
        super().__init__(
            parent, tr("Schema registry"), tr("Start"), tr("The port is saved with the cluster. Clients must use the new URL.")
        )
        self.port = self.add_field(tr("Port"), QSpinBox(maximum=PORT_MAX))
        self.port.setSpecialValueText(tr("Any free port"))

    def read(self) -> int:
        return self.port.value()

    def execute(self, asked: int) -> None:
        self.succeed(asked)
