"""Adds the actions that run, stop and start the user's programs, and that follow their log files."""

from collections.abc import Callable, Sequence
from functools import partial

from kafkalab.analysis.remembered import RUNS_MAX
from kafkalab.ui.bridge.expectations.expectation import Expectation
from kafkalab.ui.bridge.expectations.subjects import Observed
from kafkalab.ui.features.runs.all_services import AllServices
from kafkalab.ui.features.runs.controls import Controls, Programs
from kafkalab.ui.features.runs.procfile_actions import add_procfile_actions
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.core.links import LinkKind
from kafkalab.ui.model.listings.run_controls import has_commands, has_crashed
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.services import CommandButton, CommandPanel
from kafkalab.ui.shell.parts.stage import CLIENT, CLIENTS
from kafkalab.ui.shell.services.applications import shown_application
from kafkalab.ui.widgets.actions import Action


def install(context: WindowContext) -> None:
    """Add the feature to a window."""
    controls = Controls(context)
    actions = _RunActions(context, controls)
    actions.register()
    context.services.start_application = controls.start
    context.notice_handlers["start_application"] = lambda link: controls.start(link.name)
    context.page_buttons[CLIENT] = actions.buttons
    context.services.command_panel = partial(_command_panel, controls)
    _add_actions_for_all(context, AllServices(context, controls))
    add_procfile_actions(context)


def _command_panel(controls: Controls, application: Application) -> CommandPanel:
    from kafkalab.ui.bridge.command_text import command_text

    programs = controls.programs_of(application)
    commands = [saved.spec.command for saved in programs.commands] or [run.command for run in programs.runs[-1:] if run.command]
    text = " · ".join(dict.fromkeys(map(command_text, commands))) or ", ".join(run.container for run in programs.runs if run.container)
    if programs.is_busy:
        return CommandPanel(text, is_starting=any(saved.is_starting for saved in programs.commands))
    if programs.stoppable:
        stop = CommandButton(tr("Stop"), partial(controls.stop, application))
        return CommandPanel(text, [stop, CommandButton(tr("Restart"), partial(controls.restart, application))])
    start = CommandButton(tr("Start"), partial(controls.start, application.name, opens_page=False), has_crashed(application))
    return CommandPanel(text, [start] if programs.can_start else [])


def _add_actions_for_all(context: WindowContext, services: AllServices) -> None:
    def why_no_start() -> str:
        if services.is_waiting:
            return tr("The release command is running.")
        return context.services.launcher.why_not or ("" if services.startable() else tr("No program is waiting to be started."))

    action = partial(Action, menu="Clients", submenu=tr("Run", "program"), on=[CLIENTS], is_offered=context.manages_cluster)
    start = context.registry.add(
        action("runs.start_all", tr("Start all"), lambda: services.start(services.startable()), order=13, why_not=why_no_start)
    )
    stop = context.registry.add(
        action(
            "runs.stop_all",
            tr("Stop all"),
            services.stop,
            order=14,
            why_not=lambda: "" if services.stoppable() else tr("No program is running."),
        )
    )

    def buttons() -> Sequence[str]:
        if not has_commands(context.cluster, bool(context.services.launcher.saved)):
            return context.stage.pages[CLIENTS].buttons
        is_selection = bool(context.services.chosen_applications())
        start.setText(tr("Start selected") if is_selection else tr("Start all"))
        stop.setText(tr("Stop selected") if is_selection else tr("Stop all"))
        return ["runs.start_all", "runs.stop_all"]

    context.services.start_project = services.start_project
    context.page_buttons[CLIENTS] = buttons


class _RunActions:
    """The actions for the selected or displayed application."""

    def __init__(self, context: WindowContext, controls: Controls) -> None:
        self._context = context
        self._controls = controls
        self._launcher = context.services.launcher

    def register(self) -> None:
        controls = self._controls
        on = [LinkKind.APPLICATION, LinkKind.GROUP]
        action = partial(Action, menu="Clients", submenu=tr("Run", "program"), on=on, is_offered=self._context.manages_cluster)
        self._context.registry.add(
            Action(
                "runs.run",
                tr("Run a program…"),
                controls.ask_for_command,
                short_title=tr("Run…"),
                menu="Clients",
                submenu=tr("Run", "program"),
                order=12,
                on=[CLIENTS],
                tip=tr("Runs your program against this cluster, and shows its output and exceptions."),
                why_not=self._why_no_more,
                is_offered=self._context.manages_cluster,
            ),
            action(
                "runs.start",
                tr("Start application"),
                self._on_chosen(lambda application: controls.start(application.name)),
                short_title=tr("Start"),
                order=40,
                commands=["start_application"],
                tip=self._start_tip,
                why_not=self._why_no_start,
            ),
            action(
                "runs.stop",
                tr("Stop application"),
                self._on_chosen(controls.stop),
                short_title=tr("Stop"),
                order=41,
                commands=["stop_application"],
                tip=tr("Stops a program that KafkaLab has started, with its child processes."),
                why_not=self._why_no_stop,
            ),
            action(
                "runs.restart",
                tr("Restart application"),
                self._on_chosen(controls.restart),
                short_title=tr("Restart"),
                order=42,
                commands=["restart_application"],
                tip=tr("Stops the program and starts it again. Its group does not wait for the old member's session to expire."),
                why_not=self._why_no_stop,
            ),
            action(
                "runs.edit",
                tr("Edit command…"),
                lambda: controls.edit(self._programs().commands[-1]),
                order=43,
                why_not=lambda: self._why_no_command() or self._launcher.why_not or self._why_busy(),
            ),
            action(
                "runs.forget",
                tr("Forget command"),
                self._forget_commands,
                order=44,
                tip=tr("Removes the command and its environment variables from the project."),
                why_not=lambda: self._why_no_command() or self._why_in_use(),
            ),
            action(
                "runs.follow",
                tr("Follow a log file…"),
                lambda: controls.ask_for_log(self._chosen()),
                order=45,
                tip=tr("Reads the output of an application that you start elsewhere, such as in an IDE."),
                why_not=self._why_no_log,
            ),
            action(
                "runs.unfollow",
                tr("Stop following the log file"),
                lambda: self._launcher.remove(self._programs().logs),
                order=46,
                is_offered=lambda: bool(self._programs().logs),
            ),
        )

    def buttons(self) -> Sequence[str]:
        """Choose the buttons in the heading of an application's page."""
        context = self._context
        programs = self._controls.programs_of(shown_application(context).application)
        if context.has_cluster and programs.stoppable:
            return ["runs.stop", "runs.restart"]
        if context.has_cluster and programs.can_start:
            return ["runs.start", "groups.reset"]
        return context.stage.pages[CLIENT].buttons

    def _chosen(self) -> Application | None:
        link = self._context.selection.link
        is_selected = link is not None and link.kind in (LinkKind.GROUP, LinkKind.APPLICATION)
        if not is_selected and self._context.stage.current != CLIENT:
            return None
        shown = shown_application(self._context)
        return shown.application if shown.link == link or not is_selected else None

    def _programs(self) -> Programs:
        return self._controls.programs_of(self._chosen())

    def _on_chosen(self, act: Callable[[Application], object]) -> Callable[[], object]:
        return lambda: (application := self._chosen()) and act(application)

    def _forget_commands(self) -> None:
        context = self._context
        launcher = self._launcher
        commands = self._programs().commands

        def forget() -> None:
            launcher.remove(saved for saved in commands if saved in launcher.saved)

        name = commands[0].spec.application
        subject = Observed(("command", name), context.cluster.label_of(name), lambda: any(saved.run_id for saved in commands), words=None)
        forget()
        context.undo.push(tr("Forget command"), partial(launcher.add, commands), forget, Expectation.of_value(subject, False, False))
        context.tell(tr("The command was removed from the project."))

    def _start_tip(self) -> str:
        from kafkalab.ui.bridge.command_text import command_text

        programs = self._programs()
        lines = [tr("Runs {path}").format(path=command_text(saved.spec.command)) for saved in programs.idle_commands]
        lines += [tr("Follows {path}").format(path=saved.spec.log_path) for saved in programs.idle_logs]
        return "\n".join(lines) or tr("Starts a program again that KafkaLab has run before.")

    def _why_no_more(self) -> str:
        if len(self._launcher.saved) >= RUNS_MAX:
            return tr("A project has at most {number} commands and log files. Forget one first.").format(number=RUNS_MAX)
        return self._launcher.why_not

    def _why_no_log(self) -> str:
        if not self._context.cluster.applications:
            return tr("Start the application first, so that it connects to the cluster.")
        return self._launcher.why_not if self._programs().logs else self._why_no_more()

    def _why_not_run(self) -> str:
        if self._chosen() is None:
            return tr("Select an application first.")
        return tr("KafkaLab does not control this application. Start it with Run…, or with kafkalab run.")

    def _why_busy(self) -> str:
        return tr("The program is starting or stopping.") if self._programs().is_busy else ""

    def _why_no_start(self) -> str:
        programs = self._programs()
        if not programs.can_start:
            return tr("The program is already running.") if programs.stoppable else self._why_not_run()
        return self._why_busy() or ("" if programs.idle_runs else self._launcher.why_not)

    def _why_no_stop(self) -> str:
        programs = self._programs()
        if not programs.stoppable:
            return tr("The program is not running.") if programs.can_start else self._why_not_run()
        return self._why_busy()

    def _why_no_command(self) -> str:
        if self._chosen() is None:
            return tr("Select an application first.")
        if any(saved.service is not None for saved in self._programs().commands):
            return tr("This command is in the Procfile. Change it there, and restart the service.")
        return "" if self._programs().commands else tr("No command is saved for this application.")

    def _why_in_use(self) -> str:
        programs = self._programs()
        return self._why_busy() or (tr("Stop the program first.") if len(programs.idle_commands) < len(programs.commands) else "")
