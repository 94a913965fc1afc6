"""Stops and starts an application's programs, whether the app or ``kafkalab run`` has started them."""

from collections.abc import Callable, Sequence
from functools import partial
from typing import NamedTuple

from kafkalab.analysis.remembered import RememberedRun
from kafkalab.analysis.telemetry.runs import Run
from kafkalab.cluster.project.default_ports import DefaultPorts
from kafkalab.cluster.project.procfile import ProjectStart
from kafkalab.ui.bridge.calls import HostError, Several, call
from kafkalab.ui.bridge.command_gateway import CommandResult
from kafkalab.ui.bridge.launcher import SavedRun
from kafkalab.ui.features.runs.failed_request import FailedRequest
from kafkalab.ui.features.runs.preparation import Prepared, prepare
from kafkalab.ui.features.runs.procfile_follower import ProcfileFollower
from kafkalab.ui.features.runs.tracking import Tracking
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.listings.run_controls import can_start, can_stop, instances_of
from kafkalab.ui.shell.changes.member_removal import MemberRemoval, send_unrecorded
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.widgets.form import reason_of


class Programs(NamedTuple):
    """What belongs to one application. Each list is oldest first."""

    commands: Sequence[SavedRun] = ()
    logs: Sequence[SavedRun] = ()
    runs: Sequence[Run] = ()
    """The runs of all of its commands, including those that were not started in this window."""

    @property
    def stoppable(self) -> list[Run]:
        return list(filter(can_stop, self.runs))

    @property
    def is_busy(self) -> bool:
        """Whether a program is about to start or to stop."""
        return any(saved.is_starting for saved in self.commands) or any(run.state == "stopping" for run in self.runs)

    @property
    def idle_commands(self) -> list[SavedRun]:
        running = {run.id for run in self.runs if run.is_running}
        return [saved for saved in self.commands if saved.run_id not in running]

    @property
    def idle_runs(self) -> list[Run]:
        """The runs that were started elsewhere, and whose runners are waiting to start them again."""
        own = {saved.run_id for saved in self.commands}
        return [run for run in self.runs if can_start(run) and run.can_restart and run.id not in own]

    @property
    def abandoned_run(self) -> Run | None:
        """The latest command, if no runner and no saved command is left to start it."""
        if self.commands or any(run.is_running or run.can_restart for run in self.runs):
            return None
        return next(filter(can_start, reversed(self.runs)), None)

    @property
    def idle_logs(self) -> list[SavedRun]:
        return [saved for saved in self.logs if not saved.run_id]

    @property
    def can_start(self) -> bool:
        return bool(self.idle_commands or self.idle_runs or self.abandoned_run or self.idle_logs)


class Controls:
    """The operations behind the buttons."""

    def __init__(self, context: WindowContext) -> None:
        self._context = context
        self._launcher = context.services.launcher
        self._tracking = Tracking(context)
        self._follower = ProcfileFollower(context)
        self._failed_request = FailedRequest(context)
        self._failure = ""
        self._ports = DefaultPorts()
        self._told_notices: Sequence[str] = ()
        self.on_failure: Callable[[SavedRun], None] = lambda _: None
        """Called when a command could not be given to a runner."""

    def take_environment(self, start: ProjectStart) -> None:
        """Use the ports that ``kafkalab up`` has chosen, and do not repeat its notices."""
        self._ports = DefaultPorts(start.ports)
        self._told_notices = start.notices

    def programs_of(self, application: Application | None) -> Programs:
        if application is None:
            return Programs()
        run_ids = {run.id for run in application.tracked_runs}
        own = [saved for saved in self._launcher.saved if saved.spec.application == application.name or saved.run_id in run_ids]
        run_ids.update(saved.run_id for saved in own)
        known = self._context.cluster.runs.by_id
        runs = [known[run_id] for run_id in run_ids if run_id in known and known[run_id].origin != "log"]
        return Programs(
            commands=[saved for saved in own if not saved.is_log],
            logs=[saved for saved in own if saved.is_log],
            runs=sorted(runs, key=lambda run: run.started_ms),
        )

    # --- the user's programs ---------------------------------------------------------------------

    def stop(self, application: Application) -> None:
        self._send("stop_application", tr("Stop {app}").format(app=application.label), self.programs_of(application).stoppable)

    def restart(self, application: Application) -> None:
        programs = self.programs_of(application)
        runs = programs.stoppable
        words = tr("Restart {app}").format(app=application.label)
        if services := [saved for saved in programs.commands if saved.service is not None]:
            # Its line in the Procfile or a variable in .env may have changed.
            services[0].is_starting = True
            self._send("stop_application", words, runs, self._member_removal(runs, partial(self._launch, services[0], opens_page=False)))
        elif any(run.container for run in runs):
            # A container keeps its name, so its old members can be recognized only while it is stopped.
            start = partial(self._send, "start_application", words, runs)
            self._send("stop_application", words, runs, self._member_removal(runs, start))
        else:
            self._send("restart_application", words, runs, self._member_removal(runs))

    def start(self, name: str, *, opens_page: bool = True) -> None:
        """Start what is not running. A command that this user has not seen is shown instead."""
        application = self._context.cluster.applications.get(name)
        programs = self.programs_of(application)
        if application is None or programs.is_busy:
            return
        idle = [*programs.idle_commands, *programs.idle_logs]
        if unseen := [saved for saved in idle if not saved.is_approved]:
            self.edit(unseen[0])
            return
        if (run := programs.abandoned_run) is not None:
            self._offer_again(application, run)
            return
        self._member_removal([run for run in programs.runs if not run.is_running])()
        self._send("start_application", tr("Start {app}").format(app=application.label), programs.idle_runs)
        for saved in idle:
            self._launch(saved, opens_page=opens_page)

    def run(self, spec: RememberedRun, replaced: SavedRun | None = None) -> None:
        """Keep and start a command or a log file that the user has just confirmed."""
        application = self._context.cluster.applications.get(spec.application)
        ended = [run for run in self.programs_of(application).runs if not run.is_running]
        saved = SavedRun(spec)
        self._launcher.add([saved])
        self._tracking.note_new(saved)
        old_run = None if replaced is None else self._run_of(replaced)
        stopped = [old_run] if old_run is not None and can_stop(old_run) else []
        remove_members = self._member_removal([*ended, *stopped])

        def launch() -> None:
            if replaced in self._launcher.saved:
                self._launcher.remove([replaced])
            remove_members()
            self._launch(saved, opens_page=True)

        if stopped:
            # The old process must free its ports and partitions first.
            saved.is_starting = True
            self._send("stop_application", tr("Stop {app}").format(app=stopped[0].name), stopped, launch)
        else:
            launch()

    # --- dialogs ---------------------------------------------------------------------------------

    def ask_for_command(self) -> None:
        from kafkalab.ui.features.runs.run_dialog import RunDialog

        dialog = RunDialog(self._context, RememberedRun(directory=self._usual_directory()))
        dialog.succeeded.connect(self.run)
        dialog.open()

    def ask_for_log(self, application: Application | None) -> None:
        from kafkalab.ui.features.runs.log_dialog import LogDialog

        if logs := self.programs_of(application).logs:
            self.edit(logs[-1])
            return
        dialog = LogDialog(self._context, RememberedRun(application="" if application is None else application.name))
        dialog.succeeded.connect(self.run)
        dialog.open()

    def edit(self, saved: SavedRun) -> None:
        from kafkalab.ui.features.runs.log_dialog import LogDialog
        from kafkalab.ui.features.runs.run_dialog import RunDialog

        warning = "" if saved.is_approved else tr("This comes from a project file that was written elsewhere. Check it before you start.")
        run = self._run_of(saved)
        verb = tr("Restart") if run is not None and run.is_running else tr("Start")
        context = self._context
        dialog = LogDialog(context, saved.spec, warning) if saved.is_log else RunDialog(context, saved.spec, warning, verb)
        dialog.succeeded.connect(partial(self.run, replaced=saved))
        dialog.open()

    def _offer_again(self, application: Application, run: Run) -> None:
        from kafkalab.ui.features.runs.run_dialog import RunDialog

        program, *arguments = run.command
        spec = RememberedRun(application=application.name, command=(run.executable or program, *arguments), directory=run.directory)
        if run.origin == "run":
            warning = tr("This command was run in a terminal. The terminal's environment is not carried over, so add what it needs.")
        else:
            warning = tr("This command's environment is no longer known, so add what it needs.")
        dialog = RunDialog(self._context, spec, warning, tr("Start"))
        dialog.succeeded.connect(self.run)
        dialog.open()

    def _usual_directory(self) -> str:
        return next((saved.spec.directory for saved in reversed(self._launcher.saved) if saved.is_approved), "")

    # --- runners ---------------------------------------------------------------------------------

    def _run_of(self, saved: SavedRun) -> Run | None:
        return self._context.cluster.runs.by_id.get(saved.run_id)

    def _launch(self, saved: SavedRun, *, opens_page: bool) -> None:
        saved.is_starting = True
        # Any later, this could hide the failure of a service that starts together with this one.
        if self._shows_failure():
            self._context.stage.banner.dismiss()
        self._context.registry.refresh()
        self._context.jobs.start(
            lambda _: prepare(saved, self._launcher.procfile, self._ports),
            on_result=partial(self._launch_with, saved, opens_page),
            on_error=partial(self._fail, saved),
        )

    def _launch_with(self, saved: SavedRun, opens_page: bool, prepared: Prepared) -> None:
        saved.is_starting = False
        if prepared.procfile is not None:
            self._follower.take(prepared.procfile)
            self._tell_new(prepared.notices)
        if saved not in self._launcher.saved:
            return
        run = self._run_of(saved)
        # The same runner continues the same output. It cannot take up a virtual environment that was created in the meantime.
        is_unchanged = (
            run is not None and prepared.inherited == saved.inherited and (saved.service is None or run.command == saved.spec.command)
        )
        if run is not None and run.can_restart and is_unchanged:
            self._send("start_application", tr("Start {app}").format(app=run.name), [run])
            return
        try:
            self._launcher.launch(saved, prepared.inherited, prepared.templates)
        except (HostError, OSError) as error:
            self._fail(saved, error)
        else:
            self._tracking.await_report(saved, opens_page=opens_page)

    def _tell_new(self, notices: Sequence[str]) -> None:
        if new := [notice for notice in notices if notice not in self._told_notices]:
            text = " ".join(map(tr_message, new))
            if self._shows_failure():
                self._failure = f"{self._failure} {text}"
                self._context.tell(self._failure, error=True)
            else:
                self._context.tell(text)
        self._told_notices = notices

    def _shows_failure(self) -> bool:
        return bool(self._failure) and self._context.stage.banner.text() == self._failure

    def _fail(self, saved: SavedRun, error: Exception) -> None:
        saved.is_starting = False
        self._failure = reason_of(error)
        self._context.tell(self._failure, error=True)
        self.on_failure(saved)
        self._follower.read_again()
        self._context.registry.refresh()

    def _send(self, command: str, words: str, runs: Sequence[Run], then: Callable[[], object] = lambda: None) -> None:
        def finish(result: CommandResult) -> None:
            if not result.ok:
                self._failed_request.tell(result, runs, is_stop=command == "stop_application")
            then()

        if runs:
            send_unrecorded(self._context, Several([call(command, run.id) for run in runs], words, ""), finish)

    def _member_removal(self, runs: Sequence[Run], then: Callable[[], object] = lambda: None) -> Callable[[], object]:
        """Return a function that removes the runs' current members once they have exited. A static member's successor replaces it."""
        instances = instances_of(runs)
        group_ids = [
            group.group_id
            for group in self._context.cluster.groups.values()
            if any(member.instance in instances and member.instance_id is None for member in group.members)
        ]
        return partial(MemberRemoval, self._context, group_ids, instances, then) if group_ids else then
