"""Saves the applications and the graph of a cluster that the app runs, and shows them again when the cluster restarts."""

from __future__ import annotations

import logging
import threading
from dataclasses import replace
from functools import partial
from typing import Final

from PySide6.QtCore import QObject, QTimer

from kafkalab.analysis.remembered import RememberedApplication, RememberedProject
from kafkalab.app.own_session import DesktopApp
from kafkalab.app.places import folder_of
from kafkalab.lab.data_dir.json_file import UnusableFile
from kafkalab.lab.data_dir.project_file import FILE_NAME, encode_project, read_project
from kafkalab.ui.bridge.command_gateway import CommandResult
from kafkalab.ui.bridge.files import replace_file
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.listings.remembered import to_remember

_log = logging.getLogger(__name__)

SAVE_DELAY_MS: Final = 3_000
"""The changes within this time are saved together."""


class SavedProject(QObject):
    """Lives as long as its :class:`DesktopApp`. It writes only while the cluster runs, and therefore holds the directory's lock."""

    def __init__(self, session: DesktopApp) -> None:
        super().__init__(session)
        self._session = session
        self._context = session.window.context
        self._folder = folder_of(session.host.options)
        self._project = RememberedProject()
        self._written = self._project
        self._writing = threading.Lock()
        self._is_saving = False
        self._has_started = False
        self._built_in_names: set[str] = set()
        self._removed_names: set[str] = set()
        self._timer = QTimer(self, singleShot=True, interval=SAVE_DELAY_MS)
        self._timer.timeout.connect(self._save_in_background)
        session.gateway.finished.connect(self._restore)
        session.pump.changed.connect(self._note_change)
        self._context.services.programs.changed.connect(self._drop_removed_clients)
        self._context.closing.connect(self._finish)
        self._drop_removed_clients()
        self._load()

    def _load(self) -> str:
        """Show the stored project, and return why its file cannot be used, if it cannot."""
        try:
            self._project = read_project(self._folder) or RememberedProject()
        except UnusableFile as error:
            return tr_message(str(error))
        self._written = self._project
        self._context.services.arrangement = self._project.arrangement
        self._context.player.history.edit(partial(_remember, self._project.applications))
        return ""

    def _restore(self, result: CommandResult) -> None:
        if result.command.name != "start_cluster" or self._session.host.may_start:
            return
        if self._has_started:
            # The cluster's process has died, and the new one knows no application.
            self._context.player.history.edit(partial(_remember, self._project.applications))
        # Read the file again, because another process may have had the directory until now.
        elif (problem := self._load()) and result.ok:
            self._context.tell(tr("This cluster's applications are not remembered. {reason}").format(reason=problem))
        self._has_started = True
        self._is_saving = True

    def _note_change(self, change: ChangeSet) -> None:
        if self._session.host.may_start:
            self._is_saving = False
        is_changed = Part.APPLICATIONS in change or self._context.services.arrangement is not self._project.arrangement
        if is_changed and self._is_saving and not self._timer.isActive():
            self._timer.start()

    def _drop_removed_clients(self) -> None:
        """Do not remember the built-in clients that the user has removed."""
        names = {program.spec.name for program in self._context.services.programs.all}
        if removed := self._built_in_names - names:
            self._context.player.history.edit(partial(_drop, removed))
        # A name matters only while its application is listed, which limits the set.
        self._removed_names = ((self._removed_names | removed) - names) & self._session.cluster.applications.keys()
        self._built_in_names = names

    def _take_snapshot(self) -> bool:
        """Update the project from the live model, and return whether the file is out of date."""
        if self._is_saving and not self._session.host.may_start:
            applications = tuple(each for each in to_remember(self._session.cluster) if each.name not in self._removed_names)
            self._project = replace(self._project, applications=applications, arrangement=self._context.services.arrangement)
            return self._project != self._written
        return False

    def _save_in_background(self) -> None:
        if self._take_snapshot():
            self._context.jobs.start(lambda _: self._write())

    def _finish(self) -> None:
        self._timer.stop()
        if self._take_snapshot():
            self._write()
        self._is_saving = False

    def _write(self) -> None:
        """Write the latest snapshot, from any thread. After a failure, the next change or the end of the session writes it again."""
        with self._writing:
            project = self._project
            if project == self._written:
                return
            try:
                read_project(self._folder)
                replace_file(self._folder / FILE_NAME, encode_project(project))
            except UnusableFile as error:
                _log.debug("did not save the cluster's applications: %s", error)
            except OSError as error:
                _log.warning("could not save the cluster's applications: %s", error)
            else:
                self._written = project


def _remember(applications: tuple[RememberedApplication, ...], model: ClusterModel) -> None:
    model.memory.remember(applications)


def _drop(names: set[str], model: ClusterModel) -> None:
    model.memory.drop(names)
