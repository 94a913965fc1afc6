"""What the dialogs for a command and for a log file have in common."""

import os
from typing import Final

from kafkalab.analysis.remembered import RememberedRun
from kafkalab.ui.language import tr
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.widgets.basic import label
from kafkalab.ui.widgets.file_field import DirectoryField
from kafkalab.ui.widgets.form import FormDialog

WIDTH: Final = 640


class SavedRunDialog(FormDialog):
    """Starts nothing itself. Its result is the :class:`RememberedRun` that the user has confirmed.

    :param warning: why the user should check the fields.
    """

    def __init__(self, context: WindowContext, title: str, verb: str, note: str, spec: RememberedRun, warning: str) -> None:
        super().__init__(context.window, title, verb, note, width=WIDTH)
        self.spec = spec
        self.warning = label(f"▲ {warning}" if warning else "", "warn", wrap=True)
        self.body.insertWidget(0, self.warning)
        self.warning.setVisible(bool(warning))

    @staticmethod
    def directory_field(name: str, path: str) -> DirectoryField:
        field = DirectoryField(name)
        field.edit.setText(path)
        return field

    @staticmethod
    def existing_directory(field: DirectoryField) -> str:
        """Return a field's absolute path.

        :raises ValueError: if it is not a directory.
        """
        if (path := field.path()) is None:
            raise ValueError
        if not os.path.isdir(path):
            raise ValueError(tr("There is no such directory."))
        return os.path.normpath(path)

    def open(self) -> None:
        super().open()
        self.check()

    def say(self, text: str, role: str = "muted") -> None:
        super().say(text, role)
        # Qt reserves too much height for the labels that wrap, and nothing here can use it.
        if self.isVisible():
            self.resize(self.width(), self.column.minimumHeightForWidth(self.width()))

    def execute(self, asked: RememberedRun) -> None:
        self.succeed(asked)
