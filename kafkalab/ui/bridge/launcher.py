"""Keeps the commands and log files that the user has added in the app, and owns their runners."""

import threading
import time
from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import TYPE_CHECKING

from PySide6.QtCore import QObject, Signal

from kafkalab.analysis.remembered import RememberedRun
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.project.procfile import Procfile, ProjectStart, Service
from kafkalab.common.processes.shell import shell_command
from kafkalab.ui.language import tr

if TYPE_CHECKING:
    from kafkalab.runner.background import BackgroundRuns

StartProject = Callable[[ProjectStart], bool]


@dataclass(slots=True, eq=False)
class SavedRun:
    """A command or a log file, and its runner if it has one."""

    spec: RememberedRun
    is_approved: bool = True
    """Whether this user has seen it. Otherwise, it must be shown before it is started."""
    run_id: str = ""
    """Empty while it has no runner."""
    launched_ms: float = 0.0
    is_starting: bool = False
    """Whether its runner has yet to report to the cluster."""
    inherited: Mapping[str, str] = field(default_factory=dict)
    """The environment that its runner was given."""
    service: Service | None = None
    """Set if the command comes from the Procfile."""

    @property
    def is_log(self) -> bool:
        return not self.spec.command


class Launcher(QObject):
    """Use it in the Qt thread. Only :meth:`close` and :meth:`variable_names` may be called from other threads."""

    changed = Signal()
    """Emitted when :attr:`saved` has changed."""
    procfile_changed = Signal()
    output_preference_changed = Signal()

    def __init__(self, parent: QObject | None = None) -> None:
        super().__init__(parent)
        self.saved: list[SavedRun] = []
        """Oldest first."""
        self.procfile: Procfile | None = None
        self.why_not = tr("Programs cannot be run from this window.")
        """Why nothing can be started. Empty once a cluster is connected."""
        self.groups: frozenset[str] = frozenset()
        """The groups of the applications that were started here."""
        self.output_folder: Path | None = None
        """Where the programs' output is saved. None for a cluster that this app does not run."""
        self._url = ""
        self._token = ""
        self._lock = threading.Lock()
        self._runners: list[BackgroundRuns] = []  # one for each start of the cluster
        self._current: BackgroundRuns | None = None
        self._is_closed = False

    def attach(self, url: str, token: str) -> None:
        """Use the cluster with this control API."""
        self.detach("")
        self._url = url
        self._token = token

    def detach(self, why_not: str) -> None:
        """Stop all programs, because their cluster is gone."""
        for saved in self.saved:
            self.release(saved)
        if self._current is not None:
            self._current.release()
        self._current = None
        self.why_not = why_not

    def add(self, runs: Iterable[SavedRun]) -> None:
        """Keep commands and log files, without starting them."""
        self.saved += runs
        self.changed.emit()

    def remove(self, runs: Iterable[SavedRun]) -> None:
        """Stop and forget commands and log files."""
        for saved in list(runs):
            self.release(saved)
            self.saved.remove(saved)
        self.changed.emit()

    def set_procfile(self, procfile: Procfile | None, *, kept: Collection[SavedRun] = ()) -> None:
        """Take the services of a Procfile. A service whose line has changed keeps running until it is started again.

        :param kept: the services that stay even if the file no longer has them.
        """
        self.procfile = procfile
        services = {service.name: service for service in procfile.commands} if procfile is not None else {}
        known = {saved.service.name: saved for saved in self.saved if saved.service is not None}
        for name, service in services.items():
            assert procfile is not None, "it has services"
            spec = RememberedRun(application=name, name=name, command=shell_command(service.line), directory=str(procfile.directory))
            if name in known:
                known[name].spec = spec
                known[name].service = service
            else:
                self.saved.append(SavedRun(spec, service=service))
        self.remove(saved for name, saved in known.items() if name not in services and saved not in kept)
        self.procfile_changed.emit()

    def rename(self, saved: SavedRun, application: str) -> None:
        """Note which application a command has turned out to be."""
        saved.spec = replace(saved.spec, application=application)
        self.changed.emit()

    def launch(self, saved: SavedRun, inherited: Mapping[str, str], templates: Mapping[str, str]) -> None:
        """Give a command or a log file a new runner.

        :param templates: variables with placeholders, in addition to the command's own.
        :raises HostError: if there is no cluster to report to.
        :raises OSError: if the runner's process cannot be started.
        """
        from kafkalab.runner.background import BackgroundRuns

        assert saved.is_approved, "the user has seen the command"
        spec = saved.spec
        self.release(saved)
        with self._lock:
            if self.why_not or self._is_closed:
                raise HostError(self.why_not or tr("The window is closing."))
            if self._current is None:
                self._current = BackgroundRuns(self._url, self._token, self.output_folder)
                self._runners.append(self._current)
            saved.launched_ms = time.time() * 1000
            if saved.is_log:
                saved.run_id = self._current.follow(spec.application, spec.log_path, spec.directory)
            else:
                saved.run_id = self._current.start(
                    spec.command,
                    spec.directory,
                    {**templates, **dict(spec.variables)},
                    name=spec.name,
                    has_python_hook=spec.has_python_hook,
                    inherited=inherited,
                )
        saved.inherited = inherited
        saved.is_starting = True

    def release(self, saved: SavedRun) -> None:
        """End a runner and its program in the background."""
        if self._current is not None:
            self._current.remove(saved.run_id)
        saved.run_id = ""
        saved.is_starting = False

    def program_names(self, applications: Collection[str]) -> set[str]:
        """Return the names under which the output of some applications is saved."""
        from kafkalab.runner.naming import name_of

        specs = (saved.spec for saved in self.saved if saved.spec.application in applications and not saved.is_log)
        return {spec.name or name_of(spec.command, spec.directory) for spec in specs}

    def variable_names(self) -> list[str]:
        """Ask the cluster which variables a program gets. This blocks.

        :raises HostError: if the cluster does not respond, or does not accept programs.
        """
        from kafkalab.lab.control.client import ControlClient
        from kafkalab.runner.remote import RemoteCluster

        return RemoteCluster(ControlClient(self._url, self._token)).variable_names()

    def close(self) -> None:
        """Stop all programs, and wait until they have ended."""
        with self._lock:
            self._is_closed = True
        for runners in self._runners:
            runners.close()
