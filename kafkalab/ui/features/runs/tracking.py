"""Follows each run to the application that it turns out to be, and keeps that application's page open."""

from functools import partial
from typing import Final

from PySide6.QtCore import QObject, QTimer

from kafkalab.analysis.applications.subcommands import subcommand_of
from kafkalab.ui.bridge.launcher import SavedRun
from kafkalab.ui.language import tr
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.core.links import LinkKind
from kafkalab.ui.model.state.application_memory import LatestRun
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage import CLIENT

REPORT_TIMEOUT_MS: Final = 60_000


class Tracking(QObject):
    """A run is listed under a guessed name until one of its processes connects."""

    def __init__(self, context: WindowContext) -> None:
        super().__init__(context)
        self._context = context
        self._launcher = context.services.launcher
        self._owners: dict[str, list[Application]] = {}  # keyed by run id
        self._new: dict[SavedRun, list[SavedRun]] = {}
        """The commands that have never worked in their current form, each with the stopped commands that it may replace."""
        self._awaited: SavedRun | None = None
        # This signal comes before the page notices that its application is gone.
        context.frame_changed.connect(self._update)

    def note_new(self, saved: SavedRun) -> None:
        """Let a command take the name of its run, even before it connects."""
        self._new = {each: stopped for each, stopped in self._new.items() if each in self._launcher.saved}
        self._new[saved] = [other for other in self._launcher.saved if other is not saved and self._is_stopped(other)]

    def await_report(self, saved: SavedRun, *, opens_page: bool) -> None:
        """Open the application's page once the runner has reported, or say that it has not."""
        self._awaited = saved if opens_page else None
        QTimer.singleShot(REPORT_TIMEOUT_MS, self, partial(self._give_up, saved, saved.launched_ms))

    def _give_up(self, saved: SavedRun, launched_ms: float) -> None:
        is_known = saved.run_id in self._context.player.history.live.runs.by_id
        if saved.is_starting and saved.launched_ms == launched_ms and not is_known:
            self._launcher.release(saved)
            self._context.tell(tr("The program was stopped, because it did not report to the cluster. See the log file."), error=True)

    def _update(self, changes: ChangeSet) -> None:
        context = self._context
        if context.is_past or not (changes.is_jump or changes.touches(Part.APPLICATIONS, Part.RUNS, Part.STATUSES)):
            return
        earlier = self._owners
        self._owners = {}
        for application in sorted(context.cluster.applications.values(), key=_has_connected, reverse=True):
            for run in application.tracked_runs:
                self._owners.setdefault(run.id, []).append(application)
        self._keep_page_open(earlier)
        for saved in list(self._launcher.saved):
            if owners := self._owners.get(saved.run_id):
                # A command may start several applications.
                same = (each for each in owners if each.name == saved.spec.application and _has_connected(each))
                self._take_report(saved, next(same, owners[0]))

    def _keep_page_open(self, earlier: dict[str, list[Application]]) -> None:
        """Go on to the application that has taken over a run of the displayed one."""
        if self._context.stage.current != CLIENT:
            return
        shown = self._context.selection.latest(LinkKind.APPLICATION, LinkKind.GROUP)
        for run_id, owners in self._owners.items():
            was_shown = any(each.link == shown for each in earlier.get(run_id, ()))
            if was_shown and all(each.link != shown for each in owners):
                self._context.show_link(owners[0].link)
                return

    def _take_report(self, saved: SavedRun, application: Application) -> None:
        context = self._context
        run = context.cluster.runs.by_id.get(saved.run_id)
        # A run that is launched again may have its earlier id.
        if run is None or run.started_ms < saved.launched_ms:
            return
        is_first = saved.is_starting
        saved.is_starting = False
        if is_first and saved is self._awaited:
            self._awaited = None
            context.show_link(application.link)
        if not saved.is_log:
            self._launcher.groups = frozenset({*self._launcher.groups, *application.groups} & context.cluster.groups.keys())
        if saved.service is not None:
            return
        is_new = saved in self._new
        is_shared_log = saved.is_log and saved.spec.application == application.shared_name
        if saved.spec.application != application.name and not is_shared_log and (is_new or _has_connected(application)):
            self._rename(saved, application.name)
        if is_new:
            self._drop_predecessors(saved, application)
        if _has_connected(application) and (saved.is_log or _has_shown_its_work(application, saved)):
            self._new.pop(saved, None)

    def _rename(self, saved: SavedRun, name: str) -> None:
        old = self._context.cluster.applications.get(saved.spec.application)
        self._launcher.rename(saved, name)
        if old is not None and not (_has_connected(old) or old.is_running or old.groups or old.reads or old.writes):
            # It was listed only for this command, which may have had a typo.
            if all(other.spec.application != old.name for other in self._launcher.saved):
                self._context.player.history.edit(partial(_forget, old.name, LatestRun.of(old)))

    def _drop_predecessors(self, saved: SavedRun, application: Application) -> None:
        """Forget the application's stopped commands, so that *Start* does not run them as well. Running ones are further instances."""
        subcommand = subcommand_of(saved.spec.command)
        is_one_service = _is_one_service(application, saved)
        place = (saved.spec.application, saved.spec.directory, saved.is_log)
        self._launcher.remove(
            other
            for other in self._launcher.saved
            if other in self._new[saved]
            and (is_one_service or subcommand_of(other.spec.command) == subcommand)
            and (other.spec.application, other.spec.directory, other.is_log) == place
            and self._is_stopped(other)
        )

    def _is_stopped(self, saved: SavedRun) -> bool:
        run = self._context.cluster.runs.by_id.get(saved.run_id)
        return not saved.is_starting and (run is None or not run.is_running)


def _has_shown_its_work(application: Application, saved: SavedRun) -> bool:
    """Whether a command has joined a group or written, which decides the service that it is."""
    if application.summary is None:
        return application.has_connected
    own = (instance for instance in application.summary.instances if instance.run_id == saved.run_id)
    return any(instance.consumers or any(producer.records for producer in instance.producers) for instance in own)


def _is_one_service(application: Application, saved: SavedRun) -> bool:
    """Whether a command is known to do what its application did before, also before the cluster's start."""
    if not _has_shown_its_work(application, saved):
        return False
    return application.earlier is None or application.summary is None or set(application.earlier.groups) == set(application.summary.groups)


def _has_connected(application: Application) -> bool:
    """A program that has only printed an exception has a summary too, but no client."""
    return application.has_connected and bool(application.client_ids)


def _forget(name: str, run: LatestRun, model: ClusterModel) -> None:
    model.memory.forget(name, run)
