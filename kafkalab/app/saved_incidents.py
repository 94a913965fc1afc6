"""Saves a cluster's resolved problems, skipped records and resent dead letters, and shows them again after a restart."""

from __future__ import annotations

import logging
import threading
from pathlib import Path
from typing import Final

from PySide6.QtCore import QObject, QTimer

from kafkalab.analysis.incidents import StoredIncidents
from kafkalab.app.own_session import DesktopApp
from kafkalab.app.places import folder_of
from kafkalab.app.session import Session
from kafkalab.lab.data_dir.incidents_file import FILE_NAME, encode_incidents, read_incidents
from kafkalab.lab.data_dir.json_file import UnusableFile
from kafkalab.ui.bridge.command_gateway import CommandResult
from kafkalab.ui.bridge.files import replace_file
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.model.core.changes import ChangeSet, Part

_log = logging.getLogger(__name__)

SAVE_DELAY_MS: Final = 3_000
"""The changes within this time are saved together."""


class SavedIncidents(QObject):
    """Lives as long as its session. It writes nothing before :meth:`load`."""

    def __init__(self, session: Session, path: Path) -> None:
        super().__init__(session)
        self._session = session
        self._context = session.window.context
        self._path = path
        self._incidents = StoredIncidents()
        self._written = self._incidents
        self._writing = threading.Lock()
        self._is_saving = False
        self._timer = QTimer(self, singleShot=True, interval=SAVE_DELAY_MS)
        self._timer.timeout.connect(self._save_in_background)
        session.pump.changed.connect(self._note_change)
        self._context.findings.memory.on_change = self._save_soon
        self._context.closing.connect(self._finish)

    def load(self) -> None:
        """Show what is stored, and start saving. A file that cannot be used is reported, and is left alone until the next run."""
        try:
            self._incidents = read_incidents(self._path) or StoredIncidents()
        except UnusableFile as error:
            self._context.tell(tr("This cluster's past problems are not remembered. {reason}").format(reason=tr_message(str(error))))
            return
        self._written = self._incidents
        self._is_saving = True
        self._context.findings.memory.restore(self._incidents)
        self._context.findings.invalidate()

    def _may_write(self) -> bool:
        return self._is_saving

    def _note_change(self, change: ChangeSet) -> None:
        if change.touches(Part.FINDINGS, Part.STATUSES, Part.NOTICE, Part.APPLICATIONS):
            self._save_soon()

    def _save_soon(self) -> None:
        if self._may_write() and not self._timer.isActive():
            self._timer.start()

    def _take_snapshot(self) -> bool:
        """Update the incidents from the live model, and return whether the file is out of date."""
        if not self._may_write():
            return False
        live = self._session.cluster
        findings = self._context.findings.of(live)
        if not findings.is_hidden:
            self._incidents = findings.memory.to_store(live, findings.resolved())
        return self._incidents != self._written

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
            incidents = self._incidents
            if incidents == self._written:
                return
            try:
                read_incidents(self._path)
                self._path.parent.mkdir(exist_ok=True)
                replace_file(self._path, encode_incidents(incidents))
            except UnusableFile as error:
                _log.debug("did not save the cluster's past problems: %s", error)
            except OSError as error:
                _log.warning("could not save the cluster's past problems: %s", error)
            else:
                self._written = incidents


class OwnIncidents(SavedIncidents):
    """Uses the cluster's data directory, and only while the cluster runs and therefore holds the directory's lock."""

    def __init__(self, session: DesktopApp) -> None:
        super().__init__(session, folder_of(session.host.options) / FILE_NAME)
        self._host = session.host
        self._has_started = False
        self._is_running = False
        session.gateway.finished.connect(self._restore)
        session.pump.changed.connect(self._note_death)

    def _may_write(self) -> bool:
        return super()._may_write() and self._is_running and not self._host.may_start

    def _note_death(self) -> None:
        """Do not save again until the skipped records have been restored."""
        if self._host.may_start:
            self._is_running = False

    def _restore(self, result: CommandResult) -> None:
        if result.command.name != "start_cluster" or not result.ok:
            return
        if self._has_started:
            # The cluster's process has died, and the new one has no findings.
            self._context.findings.memory.restore_skips(self._incidents)
        else:
            self.load()
        self._has_started = True
        self._is_running = True
