"""Keeps the list of services in step with the Procfile."""

from functools import partial

from PySide6.QtCore import QEvent, QObject

from kafkalab.cluster.project.procfile import Procfile, read_procfile
from kafkalab.ui.bridge.launcher import SavedRun
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.shell.context import WindowContext


class ProcfileFollower(QObject):
    """Reads the file again when the user returns to the window. A service that was deleted from it stays until it has stopped."""

    def __init__(self, context: WindowContext) -> None:
        super().__init__(context)
        self._context = context
        self._launcher = context.services.launcher
        context.changed.connect(self._note_change)
        context.window.installEventFilter(self)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if event.type() == QEvent.Type.WindowActivate:
            self.read_again()
        return False

    def read_again(self) -> None:
        if (known := self._launcher.procfile) is not None:
            # The user may still be editing the file. The next start of a service reports an error in it.
            self._context.jobs.start(
                lambda _: read_procfile(known.path), on_result=partial(self._replace, known), on_error=lambda error: None
            )

    def take(self, procfile: Procfile) -> None:
        """List the file's services."""
        deleted = [saved for saved in self._launcher.saved if saved.service is not None and saved.service not in procfile.commands]
        active = list(filter(self._is_active, deleted))
        if procfile != self._launcher.procfile or active != deleted:
            self._launcher.set_procfile(procfile, kept=active)

    def _replace(self, known: Procfile, current: Procfile) -> None:
        if self._launcher.procfile == known:
            self.take(current)

    def _note_change(self, changes: ChangeSet) -> None:
        if self._launcher.procfile is not None and changes.touches(Part.RUNS, Part.APPLICATIONS):
            self.take(self._launcher.procfile)

    def _is_active(self, saved: SavedRun) -> bool:
        live = self._context.player.history.live
        run = live.runs.by_id.get(saved.run_id)
        application = live.applications.get(saved.spec.application)
        return saved.is_starting or (run is not None and run.is_running) or (application is not None and application.is_running)
