"""The dialog that asks for the log file of an application that is started elsewhere."""

import os
from dataclasses import replace

from kafkalab.analysis.remembered import RememberedRun
from kafkalab.ui.features.runs.saved_run_dialog import SavedRunDialog
from kafkalab.ui.itemmodels.tables import natural
from kafkalab.ui.language import tr
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.widgets.basic import Chooser
from kafkalab.ui.widgets.file_field import FileField


class LogDialog(SavedRunDialog):
    """Asks for an application, its log file and its source directory."""

    def __init__(self, context: WindowContext, spec: RememberedRun, warning: str = "") -> None:
        note = tr(
            "For an application that you start elsewhere, such as in an IDE. New lines appear as its output. Source lines are shown only "
            "from files below the source directory."
        )
        super().__init__(context, tr("Follow a log file"), tr("Follow", "log file"), note, spec, warning)
        applications = context.cluster.applications
        self._names = {application.label: application.name for application in applications.values()}
        self.application = Chooser(tr("Application"))
        self.application.offer(sorted(self._names, key=natural), context.cluster.label_of(spec.application))
        self.file = FileField(tr("Log file"), f"{tr('Log files')} (*.log *.txt *.out *.json *.jsonl)")
        self.file.edit.setText(spec.log_path)
        self.directory = self.directory_field(tr("Source directory"), spec.directory)
        self.add_field(tr("Application"), self.application)
        self.add_field(tr("Log file"), self.file)
        self.add_field(tr("Source directory"), self.directory)
        if spec.application:
            self.file.setFocus()

    def read(self) -> RememberedRun:
        name = self._names.get(self.application.currentText())
        path = self.file.path()
        if name is None or path is None:
            raise ValueError
        if os.path.exists(path) and not os.path.isfile(path):
            raise ValueError(tr("The log file must be a regular file."))
        return replace(self.spec, application=name, log_path=os.path.normpath(path), directory=self.existing_directory(self.directory))

    def check(self) -> None:
        super().check()
        if self.problem() is None and not os.path.exists(self.read().log_path):
            self.say(tr("The file does not exist yet. It is read once it does."))
