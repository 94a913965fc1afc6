"""Saves a cluster's resolved problems, skipped records and resent dead letters, and shows them again after a restart."""

from pathlib import Path

from kafkalab.analysis.incidents import StoredIncidents
from kafkalab.cluster.data_dir.incidents_file import FILE_NAME, encode_incidents, read_incidents
from kafkalab.cluster.data_dir.json_file import UnusableFile
from kafkalab.ui.app.autosave import Autosave
from kafkalab.ui.app.own_session import DesktopApp
from kafkalab.ui.app.places import folder_of
from kafkalab.ui.app.session import Session
from kafkalab.ui.bridge.command_gateway import CommandResult
from kafkalab.ui.bridge.files import replace_file
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.model.core.changes import ChangeSet, Part


class SavedIncidents(Autosave[StoredIncidents]):
    """Lives as long as its session. It writes nothing before :meth:`load`."""

    def __init__(self, session: Session, path: Path) -> None:
        super().__init__(session, StoredIncidents(), "the cluster's past problems")
        self._session = session
        self._path = path
        session.pump.changed.connect(self._note_change)
        self._context.findings.memory.on_change = self._save_soon

    def load(self) -> None:
        """Show what is stored, and start saving. A file that cannot be used is reported, and is left alone until the next run."""
        try:
            self._note_loaded(read_incidents(self._path) or StoredIncidents())
        except UnusableFile as error:
            self._context.tell(tr("This cluster's past problems are not remembered. {reason}").format(reason=tr_message(str(error))))
            return
        self._is_saving = True
        self._context.findings.memory.restore(self._latest)
        self._context.findings.invalidate()

    def _note_change(self, change: ChangeSet) -> None:
        if change.touches(Part.FINDINGS, Part.STATUSES, Part.NOTICE, Part.APPLICATIONS, Part.LEDGER_ENTRIES):
            self._save_soon()

    def _current(self) -> StoredIncidents:
        live = self._session.cluster
        findings = self._context.findings.of(live)
        return self._latest if findings.is_hidden else findings.memory.to_store(live, findings.resolved())

    def _store(self, value: StoredIncidents) -> None:
        read_incidents(self._path)
        self._path.parent.mkdir(exist_ok=True)
        replace_file(self._path, encode_incidents(value))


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
            self._context.findings.memory.restore_findings(self._latest)
        else:
            self.load()
        self._has_started = True
        self._is_running = True
