"""A file path field, with a button that opens the system file dialog."""

import os
from pathlib import Path

from PySide6.QtWidgets import QFileDialog, QLineEdit, QPushButton, QWidget

from kafkalab.ui.language import tr
from kafkalab.ui.widgets.boxes import hbox


class FileField(QWidget):
    def __init__(self, name: str, filters: str, *, for_saving: bool = False) -> None:
        super().__init__()
        self._filters = f"{filters};;{tr('All files')} (*)"
        self._for_saving = for_saving
        self.edit = QLineEdit()
        self.edit.setAccessibleName(name)
        browse = QPushButton(tr("Browse…"), autoDefault=False)
        browse.clicked.connect(self._browse)
        hbox((self.edit, 1), browse, on=self, margins=0)
        self.setFocusProxy(self.edit)

    def path(self) -> Path | None:
        # Strip quotation marks, because "Copy as path" on Windows puts them around the path.
        text = self.edit.text().strip().strip('"')
        return Path(os.path.expanduser(text)).absolute() if text else None

    def _browse(self) -> None:
        ask = QFileDialog.getSaveFileName if self._for_saving else QFileDialog.getOpenFileName
        # Disable the file picker's overwrite prompt. The parent dialog shows its own overwrite warning, which also appears when the user
        # types a path directly.
        name, _ = ask(self, self.edit.accessibleName(), self.edit.text(), self._filters, options=QFileDialog.Option.DontConfirmOverwrite)
        if name:
            self.edit.setText(str(Path(name)))


class DirectoryField(FileField):
    def __init__(self, name: str) -> None:
        super().__init__(name, "")

    def _browse(self) -> None:
        if name := QFileDialog.getExistingDirectory(self, self.edit.accessibleName(), self.edit.text()):
            self.edit.setText(str(Path(name)))
