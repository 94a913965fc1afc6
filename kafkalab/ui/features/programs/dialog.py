"""The dialog with the settings of a new or existing program."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from PySide6.QtCore import QEvent, QObject, Qt
from PySide6.QtWidgets import (
    QDialog,
    QDialogButtonBox,
    QFormLayout,
    QGridLayout,
    QHBoxLayout,
    QLabel,
    QLineEdit,
    QPushButton,
    QVBoxLayout,
)

from kafkalab.ui.bridge.programs import PARTITIONS, SECTIONS, SETTINGS, ClientProgram, Programs, ProgramSetting, ProgramSpec
from kafkalab.ui.language import tr, tr_message, translatable
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.stage import CLIENTS
from kafkalab.ui.theme.plain_text import window_title
from kafkalab.ui.widgets.basic import Chooser, completer, hairline, label, set_role

LABEL_WIDTH: Final = 196
_NAME: Final = ProgramSetting("name", "", translatable("Brokers see the name as client.id."), label=translatable("Name"))
_TOPIC: Final = ProgramSetting("topic", "", translatable("The topic to write or read."), label=translatable("Topic"))


class ProgramDialog(QDialog):
    """Checks while the user types, and explains the field that has the focus. Without ``program`` it adds one."""

    def __init__(self, context: WindowContext, programs: Programs, spec: ProgramSpec, program: ClientProgram | None) -> None:
        super().__init__(context.window)
        self._context = context
        self._programs = programs
        self._program = program
        self._kind = spec.kind
        self.fields: dict[str, QLineEdit | Chooser] = {}
        self._labels: dict[str, QLabel] = {}
        self.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        self.setWindowTitle(window_title(tr("Producer") if spec.kind == "producer" else tr("Consumer")))
        grid = QGridLayout()
        grid.setHorizontalSpacing(28)
        grid.setVerticalSpacing(14)
        values = {"name": spec.name, "topic": spec.topic, **spec.values}
        for place, (title, settings) in enumerate([("", (_NAME,)), ("", (_TOPIC,)), *SECTIONS[spec.kind].items()]):
            grid.addLayout(self._section(title, settings, values), *divmod(place, 2))
            grid.setColumnStretch(place % 2, 1)
        self.fields["topic"].setCompleter(completer([one.name for one in context.cluster.sorted_topics if not one.internal], self))
        self._meaning = label("", "muted", wrap=True)
        self.problem = label("", "error", wrap=True)
        column = QVBoxLayout(self)
        column.setContentsMargins(16, 16, 16, 16)
        column.setSpacing(10)
        column.addLayout(grid)
        column.addStretch(1)
        column.addWidget(hairline())
        column.addWidget(self._meaning)
        column.addLayout(self._button_row())
        self.setMinimumWidth(820)
        self._check()

    def _section(self, title: str, settings: Sequence[ProgramSetting], values: dict[str, str]) -> QFormLayout:
        form = QFormLayout()
        form.setSpacing(5)
        form.setFieldGrowthPolicy(QFormLayout.FieldGrowthPolicy.AllNonFixedFieldsGrow)
        if title:
            form.addRow(label(tr(title), "strong"))
        for setting in settings:
            name, value = tr(setting.label) if setting.label else setting.name, values.get(setting.name, setting.default)
            field: QLineEdit | Chooser
            if setting.choices:
                field = Chooser(name)
                field.offer(setting.choices, value)
                field.currentTextChanged.connect(self._check)
            else:
                field = QLineEdit(value)
                field.setAccessibleName(name)
                field.textChanged.connect(self._check)
            field.setToolTip(tr(setting.meaning))
            field.installEventFilter(self)
            self.fields[setting.name], self._labels[setting.name] = field, label(name)
            self._labels[setting.name].setMinimumWidth(LABEL_WIDTH)
            form.addRow(self._labels[setting.name], field)
        return form

    def _button_row(self) -> QHBoxLayout:
        self.start_button = QPushButton(tr("Restart") if self._program is not None and self._program.is_alive else tr("Start"))
        buttons = QDialogButtonBox(self)
        buttons.addButton(self.start_button, QDialogButtonBox.ButtonRole.AcceptRole)
        buttons.addButton(tr("Cancel"), QDialogButtonBox.ButtonRole.RejectRole).clicked.connect(self.reject)
        self.start_button.setDefault(True)
        self.start_button.clicked.connect(self._start)
        row = QHBoxLayout()
        row.addWidget(self.problem, 1)
        row.addWidget(buttons)
        return row

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if event.type() is QEvent.Type.FocusIn and isinstance(watched, QLineEdit | Chooser):
            self._meaning.setText(f"{watched.accessibleName()}: {watched.toolTip()}")
        return False

    def _spec(self) -> ProgramSpec:
        values = {name: field.text() if isinstance(field, QLineEdit) else field.currentText() for name, field in self.fields.items()}
        return ProgramSpec(values.pop("name").strip(), self._kind, values.pop("topic").strip(), values)

    def _problems(self, spec: ProgramSpec) -> dict[str, str]:
        if problems := spec.problems():
            return {name: tr_message(problem) for name, problem in problems.items()}
        if self._programs.named(spec.name) not in (None, self._program):
            return {"name": tr("Another program has this name.")}
        topic = self._context.cluster.topics.get(spec.topic)
        if topic is None and self._context.cluster.attachment is not None:
            return {"topic": tr("The cluster has no topic of this name.")}
        partitions = PARTITIONS if topic is None else len(topic.partitions)
        if spec.kind == "producer" and spec.number("partition") >= partitions:
            return {"partition": tr("The topic's last partition is {partition}.").format(partition=partitions - 1)}
        return {}

    def _check(self) -> None:
        spec = self._spec()
        problems = self._problems(spec)
        for setting in (_NAME, _TOPIC, *SETTINGS[self._kind].values()):
            self.fields[setting.name].setVisible(spec.applies(setting))
            self._labels[setting.name].setVisible(spec.applies(setting))
            set_role(self._labels[setting.name], "error" if setting.name in problems else "muted")
        self.start_button.setEnabled(not problems)
        set_role(self.problem, "error" if problems else "warn")
        self.problem.setText(next((f"✕ {self._labels[name].text()}: {text}" for name, text in problems.items()), self._consequence(spec)))

    def _consequence(self, spec: ProgramSpec) -> str:
        cluster = self._context.cluster
        if spec.topic not in cluster.topics:
            return tr("The topic will be created with {count} partitions.").format(count=PARTITIONS)
        if spec.kind == "consumer" and self._program is None and spec.text("group.id") in cluster.groups:
            return tr("This group exists: the program will take partitions from its members and move its offsets.")
        if spec.kind == "producer" and cluster.attachment is not None:
            return tr("The program writes generated records to the cluster at {address}.").format(address=cluster.attachment.address)
        return ""

    def _start(self) -> None:
        if reason := self._programs.why_not_start():
            self.problem.setText(reason)
            return
        if self._program is None:
            self._programs.add([self._spec()])
        else:
            self._programs.change(self._program, self._spec())
        self._context.show_page(CLIENTS, "programs")
        self.accept()
