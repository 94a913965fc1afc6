"""Adds the tab and actions for built-in clients."""

from collections.abc import Callable, Collection
from dataclasses import replace
from functools import partial
from typing import Final

from PySide6.QtWidgets import QWidget

from kafkalab.ui.bridge.expectations.expectation import Expectation
from kafkalab.ui.bridge.expectations.subjects import Observed
from kafkalab.ui.bridge.programs import PRESETS, ClientProgram, Kind, ProgramPreset, Programs, ProgramSpec, ProgramState
from kafkalab.ui.language import tr
from kafkalab.ui.shell.changes.consent import with_consent
from kafkalab.ui.shell.context import TOPIC_KINDS, WindowContext
from kafkalab.ui.shell.parts.stage import CLIENTS
from kafkalab.ui.widgets.actions import Action

_ACTIVE: Final = (ProgramState.STARTING, ProgramState.RUNNING)


def install(context: WindowContext) -> None:
    """Add the view and the actions."""
    programs = Programs(context.cluster, context.gateway, context)
    warning = tr("A producer's records cannot be taken back. A consumer commits offsets, so its group's other members skip what it reads.")
    programs.ask_before_start = partial(with_consent, context, tr("Start a built-in client"), warning)
    context.attention.resting_changed.connect(programs.set_resting)
    programs.topic_refused.connect(context.tell_failure)
    programs.command_sent.connect(lambda: context.undo.push_irreversible(tr("Operate a built-in client")))
    context.closing.connect(programs.close)
    context.services.programs = programs

    def build() -> QWidget:
        from kafkalab.ui.features.programs.view import ProgramsView

        return ProgramsView(context, programs)

    context.add_tab(CLIENTS, "programs", tr("Built-in clients"), build, order=40, help_page="built-in-clients.md").asks_cluster = True
    actions = _Actions(context, programs)
    actions.register_adding()
    actions.register_of_selected()


class _Actions:
    def __init__(self, context: WindowContext, programs: Programs) -> None:
        self._context = context
        self._programs = programs

    def register_adding(self) -> None:
        add, why_not = self._context.registry.add, partial(self._programs.why_not_start, 1)
        add(
            Action(
                "programs.add_producer",
                tr("Add producer…"),
                partial(self._add, "producer"),
                menu="Clients",
                on=[CLIENTS, *TOPIC_KINDS],
                why_not=why_not,
            ),
            Action(
                "programs.add_consumer",
                tr("Add consumer…"),
                partial(self._add, "consumer"),
                menu="Clients",
                on=[CLIENTS, *TOPIC_KINDS],
                why_not=why_not,
            ),
        )
        for key, preset in PRESETS.items():
            text = tr("Example: {title}").format(title=tr(preset.title))
            add(
                Action(
                    f"programs.preset.{key}",
                    text,
                    partial(self._run_preset, preset),
                    menu="Clients",
                    order=51,
                    on=[CLIENTS],
                    submenu=tr("Example clients"),
                    tip=tr(preset.lesson),
                    why_not=partial(self._why_no_preset, preset),
                )
            )

    def register_of_selected(self) -> None:
        programs, add = self._programs, self._add_for_selected
        stop_tip = tr("A producer flushes its buffer; a consumer commits its offsets and leaves its group")
        crash_tip = tr("Kills the process: buffered records are lost, and the consumer group is not notified")
        add("start", tr("Start client"), programs.start, self._why_no_start)
        add("stop", tr("Stop client"), programs.stop, partial(self._why_not_in, _ACTIVE), stop_tip)
        add("crash", tr("Crash client"), programs.crash, partial(self._why_not_in, (*_ACTIVE, ProgramState.STOPPING)), crash_tip)
        add("edit", tr("Client settings…"), lambda program: self._open_dialog(program.spec, program), lambda _: programs.why_not_start())
        add("duplicate", tr("Duplicate client"), self._duplicate, lambda _: programs.why_not_start(1))
        add("remove", tr("Remove client"), self._remove, lambda _: "")
        add("requests", tr("Show the client's requests"), self._show_requests, lambda _: self._context.why_not("see_requests"))
        self._context.registry.add(
            Action(
                "programs.stop_all",
                tr("Stop all built-in clients"),
                self._stop_all,
                on=[CLIENTS],
                menu="Clients",
                why_not=lambda: (
                    "" if any(programs.state_of(program) in _ACTIVE for program in programs.all) else tr("No built-in clients are running.")
                ),
            )
        )

    def _add_for_selected(
        self, name: str, text: str, run: Callable[[ClientProgram], None], why_not: Callable[[ClientProgram], str], tip: str = ""
    ) -> None:
        programs = self._programs
        self._context.registry.add(
            Action(
                f"programs.{name}",
                text,
                lambda: None if programs.selected is None else run(programs.selected),
                menu="Clients",
                tip=tip,
                why_not=lambda: (
                    tr("Select a client under Applications ▸ Built-in clients.")
                    if programs.selected is None
                    else why_not(programs.selected)
                ),
            )
        )

    def _why_no_start(self, program: ClientProgram) -> str:
        return tr("The client is running.") if self._programs.state_of(program) in _ACTIVE else self._programs.why_not_start()

    def _why_not_in(self, states: Collection[ProgramState], program: ClientProgram) -> str:
        return "" if self._programs.state_of(program) in states else tr("The client is not running.")

    def _why_no_preset(self, preset: ProgramPreset) -> str:
        if not self._context.cluster.can("manage"):
            return tr("Only available on clusters managed by KafkaLab.")
        return self._programs.why_not_start(len(preset.programs))

    def _add(self, kind: Kind) -> None:
        topic = self._context.cluster.topics.get(self._context.topic)
        name = "my-topic" if topic is None or topic.internal else topic.name
        self._open_dialog(ProgramSpec(self._programs.free_name(f"my-{kind}"), kind, name), None)

    def _open_dialog(self, spec: ProgramSpec, program: ClientProgram | None) -> None:
        from kafkalab.ui.features.programs.dialog import ProgramDialog

        ProgramDialog(self._context, self._programs, spec, program).open()

    def _run_preset(self, preset: ProgramPreset) -> None:
        cluster, listed = self._context.cluster, [program.spec for program in self._programs.all]
        self._programs.add(preset.avoiding(cluster.topics, cluster.groups, listed))
        self._context.show_page(CLIENTS, "programs")

    def _duplicate(self, program: ClientProgram) -> None:
        stem, _, number = program.spec.name.rpartition("-")
        self._programs.add([replace(program.spec, name=self._programs.free_name(stem if stem and number.isdigit() else program.spec.name))])

    def _remove(self, program: ClientProgram) -> None:
        remove = partial(self._programs.remove, program.spec.name)
        with self._context.undo.unrecorded():
            remove()
        name = program.spec.name
        subject = Observed(("client", name), name, lambda: getattr(self._programs.roster.named(name), "spec", None), words=None)
        add = partial(self._programs.add, [program.spec], start=False)
        self._context.undo.push(tr("Remove client"), add, remove, Expectation.of_value(subject, program.spec, None))

    def _show_requests(self, program: ClientProgram) -> None:
        self._context.services.show_client(program.spec.name)

    def _stop_all(self) -> None:
        for program in self._programs.all:
            self._programs.stop(program)
