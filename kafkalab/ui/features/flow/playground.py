"""Decides which controls the topic diagram offers, and carries out what they ask for."""

import time
from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING, Final, get_args

from PySide6.QtCore import QObject, QPoint, Qt, Signal
from PySide6.QtWidgets import QMenu, QMessageBox, QWidget

from kafkalab.client.built_in_names import DEMO_APPLICATIONS, MANUAL_CLIENT_ID
from kafkalab.ui.bridge.calls import call
from kafkalab.ui.bridge.programs import ClientProgram, Kind, ManualStep, Programs, ProgramSpec, ProgramState, free_name
from kafkalab.ui.features.flow.card_buttons import CardButtons
from kafkalab.ui.features.flow.controls import Button, Press, Verb
from kafkalab.ui.features.flow.manual_card import RECORDS_SHOWN
from kafkalab.ui.features.flow.producer_buffers import DemoBuffer
from kafkalab.ui.features.flow.program_cards import Demo, ProgramCards, placed_record_text
from kafkalab.ui.features.flow.quick_settings import MANUAL_CONSUMER, NEW_PRODUCER, joining_values, new_consumer, with_setting
from kafkalab.ui.features.flow.replica_steps import step_replicas, why_no_step
from kafkalab.ui.features.flow.topic_scene import TopicScene
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.shell.changes.consent import with_consent
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.services.lessons import lessons_of
from kafkalab.ui.theme.plain_text import caption
from kafkalab.ui.widgets.basic import warning_box

if TYPE_CHECKING:
    from kafkalab.lab.workload.status import ClientState, WorkloadStatus

_ALL_VERBS: Final[frozenset[Verb]] = frozenset(get_args(Verb))
_LESSON_VERBS: Final[Mapping[str, tuple[Verb, ...]]] = {
    "add-producer": ("add-producer",),
    "add-consumer": ("add-consumer", "add-group"),
    "add-broker": ("add-broker",),
    "add-partitions": ("add-partition",),
    "start-program": ("start",),
    "stop-program": ("stop",),
    "crash-program": ("crash",),
    "program-settings": ("configure",),
    "poll": ("poll", "commit", "seek", "start", "stop", "crash", "configure"),
}
"""The buttons that each of a lesson's control names stands for."""
_DEMO_STATES: Final[Mapping[Verb, ClientState]] = {"start": "running", "stop": "stopped", "crash": "crashed"}

Choice = tuple[str, Callable[[], object]]


class Playground(QObject):
    """The controls of one topic diagram. They are always offered on the demo topic and in lessons. On any other topic, they are offered
    only in edit mode, and whatever cannot be undone asks first.
    """

    changed = Signal()

    def __init__(self, context: WindowContext, view: QWidget) -> None:
        super().__init__(view)
        self.topics: tuple[str, ...] = ("",)
        """The displayed topics, starting with the main one."""
        self.is_editing = False
        self.limit: Collection[str] | None = None
        """The control names to which a lesson step limits the diagram."""
        self._context, self._view, self._course = context, view, lessons_of(context)
        self._had_programs = False
        self._failed_steps = 0
        self._demo_buffer = DemoBuffer()
        self._programs.changed.connect(self._programs_changed)

    @property
    def _programs(self) -> Programs:
        return self._context.services.programs

    @property
    def topic(self) -> str:
        return self.topics[0]

    def set_topics(self, topics: tuple[str, ...]) -> None:
        self.is_editing = self.is_editing and topics[0] in self.topics
        self.topics = topics

    def set_editing(self, is_editing: bool) -> None:
        self.is_editing = is_editing
        self.changed.emit()

    # --- what is offered -----------------------------------------------------------------------

    def _is_possible(self, name: str) -> bool:
        """Whether the user can change a topic and its clients at all."""
        context, topic = self._context, self._context.cluster.topics.get(name)
        is_barred = context.is_past or context.hides_diagnoses or context.cluster.why_read_only
        return topic is not None and not topic.internal and not is_barred

    def _is_sandbox(self, topic: str) -> bool:
        """Whether a topic exists only to be played with."""
        return self._course.current is not None or self._demo(topic) is not None

    @property
    def offers_edit_mode(self) -> bool:
        return any(self._is_possible(topic) and not self._is_sandbox(topic) for topic in self.topics)

    def verbs(self, topic: str) -> frozenset[Verb]:
        """Return the buttons that are offered for a topic."""
        if topic not in self.topics or not self._is_possible(topic) or not (self.is_editing or self._is_sandbox(topic)):
            return frozenset()
        verbs = _ALL_VERBS if self.limit is None else frozenset(verb for name in self.limit for verb in _LESSON_VERBS.get(name, ()))
        if topic != self.topic:
            verbs -= {"poll", "add-broker"}
        return verbs if self._context.cluster.can("manage") else verbs - {"add-broker"}

    def _demo(self, name: str) -> WorkloadStatus | None:
        gateway = self._context.gateway
        return gateway.workload_status() if gateway.is_demo_topic(self._context.cluster.topics.get(name)) else None

    def add_to(self, scene: TopicScene) -> TopicScene:
        """Add the controls, and what the built-in clients report about themselves. Neither is recorded, so the past has none."""
        context, topic = self._context, scene.topic
        if context.is_past or context.hides_diagnoses:
            return scene
        statuses, verbs = [status for status in self._programs.statuses().values() if status.spec.topic == topic], self.verbs(topic)
        workload = self._demo(topic)
        if not statuses and not verbs and workload is None:
            return scene
        demo = None if workload is None else Demo(workload, self._demo_buffer.held_up(workload, time.monotonic()))
        buttons = CardButtons(verbs, "" if topic == self.topic else topic, is_limited=self.limit is not None)
        return ProgramCards(context.cluster, statuses, demo, buttons).add_to(scene)

    def _programs_changed(self) -> None:
        had_programs, self._had_programs = self._had_programs, any(each.spec.topic in self.topics for each in self._programs.all)
        if (had_programs or self._had_programs) and self._view.isVisible():
            self._tell_manual_error()
            self.changed.emit()

    def _tell_manual_error(self) -> None:
        if (program := self._manual()) is not None:
            before, self._failed_steps = self._failed_steps, program.report.failed
            if self._failed_steps > before:
                self._context.tell(f"{program.spec.name}: {program.report.error}", error=True)

    # --- acting --------------------------------------------------------------------------------

    def press(self, press: Press, at: QPoint) -> None:
        """Act on a button. ``at`` is where its menu opens, in screen coordinates."""
        topic = press.topic or self.topic
        if press.choices:
            menu = self._new_menu()
            self._add_entries(menu, press.choices, at)
            menu.popup(at)
            return
        if press.verb not in self.verbs(topic):
            return
        consumer = new_consumer(is_in_lesson=self._course.current is not None)
        match press.verb:
            case "add-producer":
                question = tr("Add a producer that writes to {topic}?").format(topic=topic)
                effect = tr("It writes two sample records per second, which the topic's consumers will receive.")
                self._confirm(topic, question, effect, tr("Add producer"), partial(self._add, "producer", topic, NEW_PRODUCER))
            case "add-group":
                self._add("consumer", topic, {**consumer, "group.id": self._free_group("readers")})
            case "add-consumer":
                self._join(topic, press.name, lambda values: self._add("consumer", topic, {**consumer, **values}))
            case "add-partition":
                self._add_partition()
            case "add-replica" | "remove-replica":
                self._step_replicas(1 if press.verb == "add-replica" else -1)
            case "add-broker":
                self._trigger("broker.add")
            case "poll":
                self._take_step(ManualStep("poll"))
            case "commit-offset":
                self._ask_offset()
            case "configure" if not press.name and self._manual() is None:
                self._add_manual({press.setting: press.value})
            case _:
                if (program := self._programs.named(press.name) if press.name else self._manual()) is not None:
                    self._command(program, press, at)
                elif press.name in DEMO_APPLICATIONS and self._demo(topic) is not None:
                    self._command_demo(press)

    def _command_demo(self, press: Press) -> None:
        gateway = self._context.gateway
        if press.setting == "rate":
            gateway.set_workload_rate(float(press.value))
        elif press.setting == "acks":
            gateway.set_workload_acks(press.value)
        elif state := _DEMO_STATES.get(press.verb):
            text = {"start": tr("Start {name}"), "stop": tr("Stop {name}"), "crash": tr("Crash {name}")}[press.verb].format(name=press.name)
            gateway.change_traffic("set_demo_client_state", text, lambda traffic: traffic.set_client_state(press.name, state))

    def _command(self, program: ClientProgram, press: Press, at: QPoint) -> None:
        programs = self._programs
        match press.verb:
            case "start" if self._may_start(0):
                programs.start(program)
            case "stop":
                programs.stop(program)
            case "crash":
                programs.crash(program)
            case "hang" | "resume":
                programs.roster.set_hanging(program, press.verb == "hang")
            case "remove":
                programs.selected = program
                self._trigger("programs.remove")
            case "configure":
                self._change(program, with_setting(program.spec, press.setting, press.value))
            case "commit":
                programs.take_step(program, ManualStep("commit", press.position and dict([press.position])))
            case "seek":
                self._open_menu(self._seek_choices(program), at)
            case "join":
                self._open_menu(self._group_choices(program), at)

    def _trigger(self, action_id: str) -> None:
        self._context.registry.refresh()
        if (action := self._context.registry[action_id]).isEnabled():
            action.trigger()
        else:
            self._context.tell(action.toolTip())

    def _may_start(self, added: int) -> bool:
        if refusal := self._programs.why_not_start(added):
            self._context.tell(refusal)
        return not refusal

    def _add(self, kind: Kind, topic: str, values: Mapping[str, str], name: str = "") -> None:
        if self._may_start(1):
            self._programs.add([ProgramSpec(name or self._free_client(kind), kind, topic, values)])

    def _free_client(self, kind: Kind) -> str:
        """Return a name that no built-in client and no running application uses, so that the new client gets a card of its own."""
        applications = self._context.cluster.applications.values()
        taken = {client_id for each in applications if each.is_running for client_id in each.client_ids}
        return self._programs.free_name(kind, taken)

    def _change(self, program: ClientProgram, spec: ProgramSpec) -> None:
        if problems := spec.problems():
            self._context.tell("\n".join(f"{name}: {tr_message(problem)}" for name, problem in problems.items()), error=True)
        elif spec != program.spec and self._may_start(0):
            self._programs.change(program, spec)

    def _add_partition(self) -> None:
        context, topic = self._context, self.topic
        asked = call("add_partitions", topic, len(context.cluster.topics[topic].partitions) + 1)
        if all(command.name != asked.name for command in context.gateway.under_way):
            question = tr("Add a partition to {topic}?").format(topic=topic)
            self._confirm(topic, question, tr(asked.command.marks.tip), tr("Add partition"), partial(context.order, asked))

    def _step_replicas(self, step: int) -> None:
        context, name = self._context, self.topic

        def refuse() -> bool:
            """Checked again after the question, because the cluster may change while it is open."""
            is_busy = any(command.name == "move_replicas" for command in context.gateway.under_way)
            if refusal := why_no_step(context.cluster, name, step, is_busy=is_busy):
                context.tell(refusal)
            return bool(refusal)

        def move() -> None:
            if not refuse():
                context.order(call("move_replicas", step_replicas(context.cluster, name, step), background=True))

        if not refuse():
            question = tr("Change the replication factor of {topic} to {count}?")
            effect = tr("Each partition is copied to one more broker.") if step > 0 else tr("One replica of each partition is deleted.")
            count = context.cluster.topics[name].replication_factor + step
            self._confirm(name, question.format(topic=name, count=count), effect, tr("Reassign"), move)

    def _free_group(self, stem: str) -> str:
        planned = {program.spec.text("group.id") for program in self._programs.all if program.spec.kind == "consumer"}
        return free_name(stem, lambda name: name in planned or name in self._context.cluster.groups)

    def _join(self, topic: str, group_id: str, join: Callable[[Mapping[str, str]], object]) -> None:
        group = self._context.cluster.groups.get(group_id)
        if (values := joining_values(group_id, group)) is None:
            return
        own = {each.spec.name for each in self._programs.all if each.spec.kind == "consumer" and each.spec.text("group.id") == group_id}
        if group is None or (own and all(member.client_id in own for member in group.members)):
            join(values)
        else:
            effect = tr("The group rebalances. Its other members will not receive the records that this consumer reads and commits.")
            self._confirm(topic, tr("Join the group {group}?").format(group=group_id), effect, tr("Join group"), partial(join, values))

    def _confirm(self, topic: str, question: str, effect: str, verb: str, run: Callable[[], object]) -> None:
        if self._is_sandbox(topic):
            run()
            return
        if self._context.consent.applies:
            with_consent(self._context, question, effect, run)
            return
        box = warning_box(self._view, question, effect)
        box.addButton(verb, QMessageBox.ButtonRole.AcceptRole).clicked.connect(lambda: run())
        box.setDefaultButton(box.addButton(tr("Cancel"), QMessageBox.ButtonRole.RejectRole))
        box.open()

    def _new_menu(self) -> QMenu:
        menu = QMenu(self._view)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        return menu

    def _add_entries(self, menu: QMenu, buttons: Iterable[Button], at: QPoint) -> None:
        for button in buttons:
            text = caption(button.label.removesuffix(" ▾"))
            if button.press.choices:
                self._add_entries(menu.addMenu(text), button.press.choices, at)
                continue
            action = menu.addAction(text)
            action.setEnabled(button.is_enabled)
            action.setCheckable(button.is_checked)
            action.setChecked(button.is_checked)
            action.triggered.connect(lambda _=False, press=button.press: self.press(press, at))

    def _open_menu(self, choices: Iterable[Choice], at: QPoint) -> None:
        menu = self._new_menu()
        for text, run in choices:
            menu.addAction(caption(text)).triggered.connect(lambda _=False, run=run: run())
        menu.popup(at)

    # --- Your consumer -------------------------------------------------------------------------

    def _manual(self) -> ClientProgram | None:
        return next((each for each in self._programs.all if each.spec.is_manual and each.spec.topic == self.topic), None)

    def _add_manual(self, values: Mapping[str, str]) -> None:
        name = free_name(MANUAL_CLIENT_ID, lambda name: self._programs.named(name) is not None)
        self._add("consumer", self.topic, {**MANUAL_CONSUMER, "group.id": self._free_group("mine"), **values}, name)

    def _take_step(self, step: ManualStep) -> None:
        """Have *Your consumer* take a step, and start it first if necessary."""
        if self._is_manual_running():
            self._start_and_step(step)
        else:
            self._programs.ask_before_start(partial(self._start_and_step, step))

    def _start_and_step(self, step: ManualStep) -> None:
        if self._manual() is None:
            self._add_manual({})
        if (program := self._manual()) is not None and self._may_start(0):
            self._programs.take_step(program, step)
            if not self._is_manual_running():
                self._programs.start(program)

    def _is_manual_running(self) -> bool:
        program = self._manual()
        return program is not None and self._programs.state_of(program) in (ProgramState.STARTING, ProgramState.RUNNING)

    def _ask_offset(self) -> None:
        from kafkalab.ui.features.flow.commit_dialog import CommitDialog

        cluster = self._context.cluster
        program = self._manual()
        # A member commits only for its own partitions. Before its first step, it has a new group to itself.
        owned = cluster.topics[self.topic].partitions if program is None else [each.partition for each in program.report.partitions]
        dialog = CommitDialog(self._view, cluster, self.topic, sorted(owned))
        dialog.succeeded.connect(self._commit_chosen)
        dialog.open()

    def _commit_chosen(self, step: ManualStep) -> None:
        program = self._manual()
        reports = () if program is None else program.report.partitions
        begun = {each.partition for each in reports if each.position != each.assigned_at}
        self._take_step(step)
        if begun.isdisjoint(step.offsets or ()):
            # Reading starts at the committed offset, but the client library looked that up before this commit.
            self._take_step(step._replace(verb="seek"))

    def _seek_choices(self, program: ClientProgram) -> list[Choice]:
        partitions, report = self._context.cluster.topics[self.topic].partitions, program.report
        targets = [
            (tr("To the beginning"), {number: each.log_start_offset for number, each in partitions.items()}),
            (tr("To the end"), {number: each.high_watermark for number, each in partitions.items()}),
            (tr("To the committed offsets"), {each.partition: each.committed for each in report.partitions if each.committed >= 0}),
            *((placed_record_text(record), {record.partition: record.offset}) for record in sorted(report.recent)[-RECORDS_SHOWN:]),
        ]
        return [(text, partial(self._programs.take_step, program, ManualStep("seek", offsets))) for text, offsets in targets if offsets]

    def _group_choices(self, program: ClientProgram) -> list[Choice]:
        def move(values: Mapping[str, str]) -> None:
            self._change(program, replace(program.spec, values={**program.spec.values, **values}))

        group_ids = [
            group_id
            for group_id, group in sorted(self._context.cluster.groups.items())
            if any(key.topic == self.topic for key in group.partitions) and not group.is_share_type and joining_values(group_id, group)
        ]
        joins = [
            (group_id, partial(self._join, self.topic, group_id, move))
            for group_id in group_ids
            if group_id != program.spec.text("group.id")
        ]
        return [*joins, (tr("A new group"), partial(self._join, self.topic, self._free_group("mine"), move))]
