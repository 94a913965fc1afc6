"""A view for reading and copying source code."""

from PySide6.QtWidgets import QPlainTextEdit

from kafkalab.ui.language import tr
from kafkalab.ui.theme.fonts import MONO_FAMILY


class CodeView(QPlainTextEdit):
    def __init__(self) -> None:
        super().__init__()
        self.setReadOnly(True)
        self.setTabChangesFocus(True)
        self.setTabStopDistance(28)
        self.setAccessibleName(tr("Code"))
        self.setStyleSheet(f'QPlainTextEdit {{ font-family: "{MONO_FAMILY}"; }}')
