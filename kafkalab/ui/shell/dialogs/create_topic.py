"""The dialog that creates a topic. It checks the fields while the user types."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from typing import Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QIcon
from PySide6.QtWidgets import (
    QDialog,
    QDialogButtonBox,
    QFormLayout,
    QLabel,
    QLineEdit,
    QPlainTextEdit,
    QSizePolicy,
    QSpinBox,
    QVBoxLayout,
    QWidget,
)

from kafkalab.engine.common.topic_names import collision_key, invalid_topic_name
from kafkalab.ui.language import tr, tr_message, trn
from kafkalab.ui.widgets.basic import label

PARTITIONS_MAX: Final = 10_000
NUMBER_WIDTH: Final = 90

ConfigCheck = Callable[[Mapping[str, str]], str]
"""Returns the error in topic configs, or an empty string."""


def name_fault(name: str, existing: Collection[str]) -> str:
    """Why Kafka would refuse a topic name, or an empty string."""
    invalid = invalid_topic_name(name)
    if invalid is not None:
        return tr_message(invalid)
    if name in existing:
        return tr("Topic {name} already exists.").format(name=name)
    key = collision_key(name)
    collision = next((other for other in existing if key is not None and collision_key(other) == key), None)
    if collision is not None:
        return tr("Collides with {collision}: Kafka’s metrics do not distinguish “.” from “_”, so it refuses the second name.").format(
            collision=collision
        )
    return ""


def parse_configs(text: str) -> tuple[dict[str, str], str]:
    """Parse lines of ``key=value``; ``#`` starts a comment. Returns the configs, and an error or an empty string."""
    configs: dict[str, str] = {}
    for number, line in enumerate(text.splitlines(), 1):
        line = line.strip()
        if not line or line.startswith("#"):
            continue
        key, equals, value = line.partition("=")
        if not equals or not key.strip():
            return configs, tr("Line {number} is not key=value: {line}").format(number=number, line=line)
        configs[key.strip()] = value.strip()
    return configs, ""


class CreateTopicDialog(QDialog):
    """Asks for name, partitions, replication factor and configs."""

    submitted = Signal(str, int, int, object)

    def __init__(
        self,
        parent: QWidget | None,
        *,
        existing: Collection[str],
        brokers: int,
        check_configs: ConfigCheck,
        name: str = "",
    ) -> None:
        super().__init__(parent)
        self.setWindowTitle(tr("Create topic"))
        self.setModal(True)
        self.setMinimumWidth(480)
        self._existing = frozenset(existing)
        self._brokers = brokers
        self._check_configs = check_configs
        self._sent = False

        self._name = QLineEdit(name)
        self._name.setPlaceholderText("orders")
        self._name.setAccessibleName(tr("Name"))
        self._name_fault = _fault_label()
        self._partitions = QSpinBox()
        self._partitions.setRange(1, PARTITIONS_MAX)
        self._partitions.setValue(3)
        self._partitions.setAccessibleName(tr("Partitions"))
        self._partitions.setFixedWidth(NUMBER_WIDTH)
        self._replication = QSpinBox()
        self._replication.setFixedWidth(NUMBER_WIDTH)
        self._replication.setRange(1, max(1, brokers))
        self._replication.setValue(min(3, max(1, brokers)))
        self._replication.setAccessibleName(tr("Replication factor"))
        self._replication_note = label("", "muted", wrap=True)
        self._configs = QPlainTextEdit()
        self._configs.setPlaceholderText("min.insync.replicas=2\nretention.ms=86400000")
        self._configs.setFixedHeight(84)
        self._configs.setTabChangesFocus(True)
        self._configs.setAccessibleName(tr("Configs, one key=value per line"))
        self._configs_fault = _fault_label()
        self._answer = _fault_label()

        form = QFormLayout()
        form.setHorizontalSpacing(12)
        form.setVerticalSpacing(6)
        form.setFieldGrowthPolicy(QFormLayout.FieldGrowthPolicy.AllNonFixedFieldsGrow)
        form.setLabelAlignment(Qt.AlignmentFlag.AlignLeft)
        # Notes take only the height they need; the configs get the rest.
        for words in (self._name_fault, self._replication_note, self._configs_fault):
            words.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Maximum)
        form.addRow(tr("&Name"), self._name)
        form.addRow("", self._name_fault)
        form.addRow(tr("&Partitions"), self._partitions)
        form.addRow(tr("&Replication factor"), self._replication)
        form.addRow("", self._replication_note)
        form.addRow(tr("&Configs"), self._configs)
        form.addRow("", self._configs_fault)

        self._buttons = QDialogButtonBox(QDialogButtonBox.StandardButton.Cancel)
        self._buttons.button(QDialogButtonBox.StandardButton.Cancel).setIcon(QIcon())
        self._create = self._buttons.addButton(tr("Create topic"), QDialogButtonBox.ButtonRole.AcceptRole)
        self._create.setDefault(True)
        self._buttons.accepted.connect(self.submit)
        self._buttons.rejected.connect(self.reject)

        column = QVBoxLayout(self)
        column.setContentsMargins(16, 16, 16, 16)
        column.setSpacing(12)
        column.addLayout(form)
        column.addWidget(self._answer)
        column.addStretch(1)
        column.addWidget(self._buttons)

        self._name.textChanged.connect(self._check)
        self._replication.valueChanged.connect(self._check)
        self._configs.textChanged.connect(self._check)
        self._check()

    def set_values(self, *, name: str, partitions: int, replication_factor: int, configs: str = "") -> None:
        """Fill the fields."""
        self._name.setText(name)
        self._partitions.setValue(partitions)
        self._replication.setValue(replication_factor)
        self._configs.setPlainText(configs)

    def fault(self) -> str:
        """The first error, or an empty string."""
        name_wrong = name_fault(self._name.text().strip(), self._existing)
        return name_wrong or self._configs_wrong()

    def submit(self) -> None:
        """Submit the topic unless there is an error. The dialog stays open until the cluster has answered."""
        if self._sent or self.fault():
            return
        self._sent = True
        self._answer.hide()
        self._create.setText(tr("Creating…"))
        self._create.setEnabled(False)
        configs, _ = parse_configs(self._configs.toPlainText())
        self.submitted.emit(self._name.text().strip(), self._partitions.value(), self._replication.value(), configs)

    def refused(self, reason: str) -> None:
        """Show why the cluster refused, and let the user correct the fields."""
        self._sent = False
        self._create.setText(tr("Create topic"))
        self._answer.setText(reason)
        self._answer.show()
        self._check()

    def _configs_wrong(self) -> str:
        configs, fault = parse_configs(self._configs.toPlainText())
        return fault or (self._check_configs(configs) if configs else "")

    def _check(self) -> None:
        name = self._name.text().strip()
        name_wrong = name_fault(name, self._existing)
        # No error for an empty name: the disabled button is enough.
        _show(self._name_fault, name_wrong if name else "")
        configs_wrong = self._configs_wrong()
        _show(self._configs_fault, configs_wrong)
        factor = self._replication.value()
        survives = factor - 1
        self._replication_note.setText(
            trn("{n} broker available.", "{n} brokers available.", self._brokers)
            + " "
            + (
                tr("With a single replica, losing its broker loses the data.")
                if factor == 1
                else tr("Survives the loss of {survives}.").format(survives=survives)
            )
        )
        self._create.setEnabled(not name_wrong and not configs_wrong and not self._sent)
        layout = self.layout()
        if layout is not None:
            # Grow at once if an error takes two lines.
            layout.activate()
            wanted = layout.totalHeightForWidth(self.width()) if layout.hasHeightForWidth() else layout.totalSizeHint().height()
            if wanted > self.height():
                self.resize(self.width(), wanted)


def _fault_label() -> QLabel:
    made = label("", "error", wrap=True)
    made.setTextInteractionFlags(Qt.TextInteractionFlag.TextSelectableByMouse)
    made.hide()
    return made


def _show(place: QLabel, fault: str) -> None:
    place.setText(f"✕ {fault}" if fault else "")
    place.setVisible(bool(fault))
