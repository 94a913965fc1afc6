"""Turns the saving of programs' output on and off for a cluster that the app runs."""

from collections.abc import Iterable
from pathlib import Path

from PySide6.QtCore import QObject

from kafkalab.cluster.data_dir.json_file import UnusableFile
from kafkalab.cluster.data_dir.output_files import delete_output, folder_in, keep_output
from kafkalab.ui.app.own_session import DesktopApp
from kafkalab.ui.app.places import folder_of
from kafkalab.ui.bridge.command_gateway import CommandResult
from kafkalab.ui.bridge.settings import KEEP_OUTPUT
from kafkalab.ui.language import tr
from kafkalab.ui.widgets.form import reason_of


class OutputKeeping(QObject):
    """Lives as long as its session. It creates nothing before the cluster runs, and therefore holds the directory's lock."""

    def __init__(self, session: DesktopApp) -> None:
        super().__init__(session)
        self._session = session
        self._context = session.window.context
        self._folder = folder_in(folder_of(session.host.options))
        launcher = self._context.services.launcher
        launcher.output_folder = self._folder
        launcher.output_preference_changed.connect(self._follow_preference)
        session.gateway.finished.connect(self._note_result)

    @property
    def _is_wanted(self) -> bool:
        return self._context.settings.flag(KEEP_OUTPUT, True)

    def _note_result(self, result: CommandResult) -> None:
        if result.command.name != "start_cluster" or not result.ok:
            return
        if self._is_wanted:
            self._keep()
        else:
            self._delete([self._folder])

    def _follow_preference(self) -> None:
        if not self._is_wanted:
            entries = self._session.switcher.library.entries()
            self._delete([self._folder, *(folder_in(folder_of(entry.options)) for entry in entries if entry.options is not None)])
        elif not self._session.host.may_start:
            self._keep()

    def _keep(self) -> None:
        try:
            keep_output(self._folder)
        except (OSError, UnusableFile) as error:
            self._context.tell(tr("The output of programs is not saved. {reason}").format(reason=reason_of(error)), error=True)

    def _delete(self, folders: Iterable[Path]) -> None:
        for folder in folders:
            try:
                delete_output(folder)
            except OSError as error:
                self._context.tell(tr("Some saved output could not be deleted. {reason}").format(reason=reason_of(error)), error=True)
