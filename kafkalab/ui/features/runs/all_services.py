"""Starts and stops several applications together."""

import time
from collections.abc import Sequence

from PySide6.QtCore import QObject

from kafkalab.cluster.project.procfile import RELEASE, ProjectStart
from kafkalab.ui.bridge.launcher import SavedRun
from kafkalab.ui.features.runs.controls import Controls
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.shell.context import WindowContext


class AllServices(QObject):
    """Acts on the selected rows of the table of applications, or on all of them."""

    def __init__(self, context: WindowContext, controls: Controls) -> None:
        super().__init__(context)
        self._context = context
        self._controls = controls
        self._launcher = context.services.launcher
        self._waiting: Sequence[str] | None = None
        """The applications to start once the release command has succeeded. None unless it is running."""
        self._since_ms = 0.0
        context.frame_changed.connect(self._follow_release)
        controls.on_failure = self._note_failure

    @property
    def is_waiting(self) -> bool:
        return self._waiting is not None

    def startable(self) -> list[str]:
        """Return the names of the applications that *Start all* starts."""
        release = self._release()
        names = []
        for application in self._chosen():
            programs = self._controls.programs_of(application)
            has_own_command = programs.idle_commands or programs.idle_runs
            if has_own_command and not programs.is_busy and release not in programs.commands:
                names.append(application.name)
        return names

    def stoppable(self) -> list[Application]:
        return [application for application in self._chosen() if self._controls.programs_of(application).stoppable]

    def start(self, names: Sequence[str]) -> None:
        """Start applications. If none of the Procfile's services is running, its release command runs first."""
        if self._release() is None or any(map(self._is_active, self._launcher.saved)):
            self._start_each(names)
        else:
            self._waiting = names
            self._since_ms = time.time() * 1000
            self._start_each([RELEASE])

    def start_project(self, start: ProjectStart) -> bool:
        """Start the services that ``kafkalab up`` asks for. Return False, and change nothing, if a service is running."""
        if self.is_waiting or any(map(self._is_active, self._launcher.saved)):
            return False
        self._context.player.go_live()
        self._launcher.set_procfile(start.procfile)
        self._controls.take_environment(start)
        self.start(start.names or ())
        return True

    def stop(self) -> None:
        self._waiting = None
        for application in self.stoppable():
            self._controls.stop(application)

    def _chosen(self) -> Sequence[Application]:
        return self._context.services.chosen_applications() or list(self._context.cluster.applications.values())

    def _release(self) -> SavedRun | None:
        return next((saved for saved in self._launcher.saved if saved.service is not None and saved.service.name == RELEASE), None)

    def _is_active(self, saved: SavedRun) -> bool:
        run = self._context.player.history.live.runs.by_id.get(saved.run_id)
        return saved.service is not None and (saved.is_starting or (run is not None and run.is_running))

    def _start_each(self, names: Sequence[str]) -> None:
        for name in names:
            self._controls.start(name, opens_page=False)

    def _note_failure(self, saved: SavedRun) -> None:
        if saved is self._release():
            self._waiting = None

    def _follow_release(self, changes: ChangeSet) -> None:
        names = self._waiting
        if names is None or Part.RUNS not in changes:
            return
        release = self._release()
        run = None if release is None else self._context.player.history.live.runs.by_id.get(release.run_id)
        if release is None:
            self._waiting = None
        if run is None or run.started_ms < self._since_ms or run.is_running:
            return
        self._waiting = None
        if run.state == "exited" and run.exit_status == 0:
            self._start_each(names)
        elif run.state == "exited":
            self._context.tell(tr("The release command failed, so no service was started. See its output."), error=True)
