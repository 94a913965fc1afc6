"""The dialog for configuring a new or existing built-in client."""

from collections.abc import Sequence
from typing import Final

from PySide6.QtCore import QEvent, QObject, Qt
from PySide6.QtWidgets import (
    QFormLayout,
    QGridLayout,
    QLabel,
    QLineEdit,
)

from kafkalab.ui.bridge.programs import PARTITIONS, SECTIONS, SETTINGS, ClientProgram, Programs, ProgramSetting, ProgramSpec
from kafkalab.ui.language import tr, tr_message, translatable
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage import CLIENTS
from kafkalab.ui.terms import with_terms
from kafkalab.ui.widgets.basic import Chooser, completer, hairline, label, set_role
from kafkalab.ui.widgets.form import FormDialog

LABEL_WIDTH: Final = 196
_NAME: Final = ProgramSetting("name", "", translatable("The name is sent to brokers as client.id."), label=translatable("Name"))
_TOPIC: Final = ProgramSetting("topic", "", translatable("The topic to produce to or consume from."), label=translatable("Topic"))


class ProgramDialog(FormDialog):
    """The client config dialog. It validates input as the user types, and shows help for the focused field. If ``program`` is omitted, the
    dialog adds a new client.
    """

    def __init__(self, context: WindowContext, programs: Programs, spec: ProgramSpec, program: ClientProgram | None) -> None:
        verb = tr("Restart") if program is not None and program.is_alive else tr("Start")
        super().__init__(context.window, tr("Producer") if spec.kind == "producer" else tr("Consumer"), verb, " ", width=820)
        self._context = context
        self._programs = programs
        self._program = program
        self._kind = spec.kind
        self.fields: dict[str, QLineEdit | Chooser] = {}
        self._labels: dict[str, QLabel] = {}
        grid = QGridLayout()
        grid.setHorizontalSpacing(28)
        grid.setVerticalSpacing(14)
        values = {"name": spec.name, "topic": spec.topic, **spec.values}
        for place, (title, settings) in enumerate([("", (_NAME,)), ("", (_TOPIC,)), *SECTIONS[spec.kind].items()]):
            grid.addLayout(self._section(title, settings, values), *divmod(place, 2))
            grid.setColumnStretch(place % 2, 1)
        self.fields["topic"].setCompleter(completer([topic.name for topic in context.cluster.sorted_topics if not topic.internal], self))
        self.body.addLayout(grid)
        self.body.addStretch(1)
        self.body.addWidget(hairline())
        self.fields["name"].setFocus(Qt.FocusReason.TabFocusReason)
        self.check()

    def _section(self, title: str, settings: Sequence[ProgramSetting], values: dict[str, str]) -> QFormLayout:
        form = QFormLayout()
        form.setSpacing(5)
        form.setFieldGrowthPolicy(QFormLayout.FieldGrowthPolicy.AllNonFixedFieldsGrow)
        if title:
            form.addRow(label(tr(title), "strong"))
        for setting in settings:
            name, value = tr(setting.label) if setting.label else with_terms(setting.name), values.get(setting.name, setting.default)
            field: QLineEdit | Chooser
            if setting.choices:
                field = Chooser(name)
                field.offer(setting.choices, value)
                field.currentTextChanged.connect(self.check)
            else:
                field = QLineEdit(value)
                field.setAccessibleName(name)
                field.textChanged.connect(self.check)
            field.setToolTip(tr(setting.meaning))
            field.installEventFilter(self)
            self.fields[setting.name], self._labels[setting.name] = field, label(name)
            self._labels[setting.name].setMinimumWidth(LABEL_WIDTH)
            form.addRow(self._labels[setting.name], field)
        return form

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if event.type() is QEvent.Type.FocusIn and isinstance(watched, QLineEdit | Chooser):
            self.note.setText(f"{watched.accessibleName()}: {watched.toolTip()}")
        return False

    def _spec(self) -> ProgramSpec:
        values = {name: field.text() if isinstance(field, QLineEdit) else field.currentText() for name, field in self.fields.items()}
        return ProgramSpec(values.pop("name").strip(), self._kind, values.pop("topic").strip(), values)

    def _problems(self, spec: ProgramSpec) -> dict[str, str]:
        if problems := spec.problems():
            return {name: tr_message(problem) for name, problem in problems.items()}
        if self._programs.named(spec.name) not in (None, self._program):
            return {"name": tr("A built-in client with this name already exists.")}
        cluster = self._context.cluster
        for field, name in spec.topics.items():
            if name not in cluster.topics and not cluster.can("manage"):
                return {field: tr("This topic does not exist.")}
        topic = cluster.topics.get(spec.topic)
        partitions = PARTITIONS if topic is None else len(topic.partitions)
        if spec.kind == "producer" and spec.number("partition") >= partitions:
            return {"partition": tr("The topic's highest partition number is {partition}.").format(partition=partitions - 1)}
        return {}

    def read(self) -> ProgramSpec:
        for name, text in self._problems(spec := self._spec()).items():
            raise ValueError(f"{self._labels[name].text()}: {text}")
        return spec

    def check(self) -> None:
        spec = self._spec()
        problems = self._problems(spec)
        for setting in (_NAME, _TOPIC, *SETTINGS[self._kind].values()):
            self.fields[setting.name].setVisible(spec.applies(setting))
            self._labels[setting.name].setVisible(spec.applies(setting))
            set_role(self._labels[setting.name], "error" if setting.name in problems else "muted")
        super().check()
        if not problems:
            self.say(self._effect_text(spec), "warn")

    def _effect_text(self, spec: ProgramSpec) -> str:
        cluster = self._context.cluster
        if any(name not in cluster.topics for name in spec.topics.values()):
            return tr("The topic will be created with {count} partitions.").format(count=PARTITIONS)
        if spec.kind == "consumer" and self._program is None and not spec.is_shared and spec.text("group.id") in cluster.groups:
            return tr(
                "This group already exists. The new consumer will take over partitions from its members and change its committed offsets."
            )
        if "copy_to" in spec.topics and cluster.attachment is not None:
            return tr("The client writes the copied records to the cluster at {address}.").format(address=cluster.attachment.address)
        if spec.kind == "producer" and cluster.attachment is not None:
            return tr("The client writes generated records to the cluster at {address}.").format(address=cluster.attachment.address)
        return ""

    def execute(self, asked: ProgramSpec) -> None:
        if reason := self._programs.why_not_start():
            self.say(reason, "warn")
            return
        if self._program is None:
            self._programs.add([asked])
        else:
            self._programs.change(self._program, asked)
        self._context.show_page(CLIENTS, "programs")
        self.accept()
