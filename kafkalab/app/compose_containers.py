"""Runs a Compose project's other services in Docker while the app runs its cluster."""

from __future__ import annotations

from PySide6.QtCore import QObject, Qt, Signal

from kafkalab.lab.containers.docker.up import UpPlan, UpResult, UpRun
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.widgets.actions import Action


class ComposeContainers(QObject):
    """Starts the containers, and reports in the window if that fails. The cluster stays open, so that the user can look for the cause."""

    _ended = Signal(object)

    def __init__(self, window: MainWindow, plan: UpPlan) -> None:
        super().__init__(window)
        self._window = window
        self._run = UpRun(plan)
        self._is_started = False
        self._retry = window.registry.add(Action("compose.up", tr("Run it again"), self.start, in_palette=False))
        self._ended.connect(self._report, Qt.ConnectionType.QueuedConnection)

    def start(self) -> None:
        """Run ``docker compose up``, unless it is running."""
        if not self._is_started:
            self._is_started = True
            self._window.tell(tr("Running docker compose up. Its containers stop when you close this cluster."))
            self._run.start(self._ended.emit)

    def stop(self, *, at_once: bool = False) -> None:
        """Stop the containers that were started here. Blocks, and may be called from any thread."""
        self._run.stop(at_once=at_once)

    def _report(self, result: UpResult) -> None:
        self._is_started = False
        if not result.is_detached:
            text = tr_message(result.problem) if result.problem else tr("docker compose up has ended.")
            self._window.tell(text, error=bool(result.problem), action=self._retry)
