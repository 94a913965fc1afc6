"""Dialogs for commands with arguments: faults of links and disks, setting a clock, moving replicas.

Each explains the command, shows the same call in Python, checks the fields while the user types, and stays open until the
cluster has answered.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import Final

from PySide6.QtCore import QSignalBlocker, Qt, Signal
from PySide6.QtGui import QIcon
from PySide6.QtWidgets import (
    QAbstractSpinBox,
    QCheckBox,
    QComboBox,
    QDialog,
    QDialogButtonBox,
    QDoubleSpinBox,
    QFormLayout,
    QLabel,
    QLineEdit,
    QVBoxLayout,
    QWidget,
)

from kafkalab.ui.bridge.calls import Call, call, party
from kafkalab.ui.language import tr, translatable
from kafkalab.ui.model.faults import CLIENTS
from kafkalab.ui.theme.plain_text import window_title
from kafkalab.ui.widgets.basic import Chooser, label

WIDTH: Final = 460
FIELD_WIDTH: Final = 200
ALL_OTHERS: Final = -2
"""In place of a node id: all other nodes."""
DELAY_MS_MAX: Final = 600_000
RATE_MAX: Final = 1_000_000_000
JUMP_S_MAX: Final = 10 * 365 * 86_400
DIRECTORIES_MAX: Final = 8
FULL: Final = "full"
DISK_KINDS: Final = (
    (translatable("full: writes fail"), FULL),
    (translatable("broken: reads and writes fail"), "broken"),
    (translatable("read-only"), "read_only"),
    (translatable("missing"), "vanished"),
)
ISOLATE, CUT, DELAY, LOSE, SLOW = "isolate", "cut", "delay", "lose", "slow"
TITLES: Final[Mapping[str, str]] = {
    ISOLATE: translatable("Isolate"),
    CUT: translatable("Cut one direction"),
    DELAY: translatable("Delay a link"),
    LOSE: translatable("Lose packets on a link"),
    SLOW: translatable("Slow down a link"),
}
_BUTTONS: Final[Mapping[str, str]] = {
    ISOLATE: translatable("Isolate", "a fault of a link"),
    CUT: translatable("Cut", "a fault of a link"),
    DELAY: translatable("Delay", "a fault of a link"),
    LOSE: translatable("Lose packets", "a fault of a link"),
    SLOW: translatable("Slow down", "a fault of a link"),
}
_NOTES: Final[Mapping[str, str]] = {
    ISOLATE: translatable(
        "Connections stay open, but nothing arrives, not even the closing of a connection. Both ends notice only by timeouts."
    ),
    CUT: translatable("Nothing arrives in this direction; the other still works. No request is answered, so both ends notice by timeouts."),
    DELAY: translatable("All data arrives later by the delay ± jitter, in the order in which it was sent."),
    LOSE: translatable(
        "As in TCP, a lost packet is sent again after 200 ms, then after 400 ms more, and so on. Later data on its connection waits."
    ),
    SLOW: translatable("Limits the bytes per second of each connection."),
}


class CommandDialog(QDialog):
    """The base: fields, an explanation, the call in Python, and the buttons."""

    submitted = Signal(object)  # Call

    def __init__(self, parent: QWidget | None, title: str, button: str, note: str) -> None:
        super().__init__(parent)
        self.setWindowTitle(window_title(title))
        self.setModal(True)
        self.setMinimumWidth(WIDTH)
        self._sent = False
        self.form = QFormLayout()
        self.form.setHorizontalSpacing(12)
        self.form.setVerticalSpacing(6)
        self.form.setFieldGrowthPolicy(QFormLayout.FieldGrowthPolicy.FieldsStayAtSizeHint)
        self.form.setLabelAlignment(Qt.AlignmentFlag.AlignLeft)
        self._fault = _words("error")
        self._fault.hide()
        self._python = _words("mono-muted")
        self._python.setAccessibleName(tr("The same in Python"))
        self._buttons = QDialogButtonBox(QDialogButtonBox.StandardButton.Cancel)
        cancel = self._buttons.button(QDialogButtonBox.StandardButton.Cancel)
        cancel.setIcon(QIcon())
        # Return must never cancel.
        cancel.setAutoDefault(False)
        self._do = self._buttons.addButton(button, QDialogButtonBox.ButtonRole.AcceptRole)
        self._do.setDefault(True)
        self._buttons.accepted.connect(self.submit)
        self._buttons.rejected.connect(self.reject)
        column = QVBoxLayout(self)
        column.setContentsMargins(16, 16, 16, 16)
        column.setSpacing(10)
        column.addLayout(self.form)
        explanation = _words("muted")
        explanation.setText(note)
        column.addWidget(explanation)
        explanation.setVisible(bool(note))
        column.addWidget(self._fault)
        column.addWidget(self._python)
        column.addStretch(1)
        column.addWidget(self._buttons)

    def fault(self) -> str:
        """The first error in the fields; empty when there is none."""
        raise NotImplementedError

    def is_untouched(self) -> bool:
        """Whether the user has typed nothing yet. Errors are not shown until then."""
        return False

    def asked(self) -> Call:
        """The command to submit. Only called when there is no error."""
        raise NotImplementedError

    def python(self) -> str:
        """The same call in Python; empty while there is an error."""
        return "" if self.fault() else self.asked().python

    def check(self) -> None:
        """Check the fields, and update error, Python call and button."""
        wrong = self.fault()
        shown = f"✕ {wrong}" if wrong and not self.is_untouched() else ""
        self._fault.setText(shown)
        self._fault.setVisible(bool(shown))
        self._python.setText(self.python() or " ")
        self._do.setEnabled(not wrong and not self._sent)
        if (layout := self.layout()) is not None and self.isVisible():
            # Qt does not make a dialog higher for a message that wraps.
            layout.activate()
            self.resize(self.width(), max(self.height(), layout.totalHeightForWidth(self.width())))

    def submit(self) -> None:
        """Submit the command unless there is an error. The dialog stays open until the cluster has answered."""
        if self._sent or self.fault():
            return
        self._sent = True
        self._do.setEnabled(False)
        self.submitted.emit(self.asked())

    def refused(self, reason: str) -> None:
        """Show why the command failed, and let the user correct the fields."""
        self._sent = False
        self.check()
        self._fault.setText(reason)
        self._fault.show()


class LinkFaultDialog(CommandDialog):
    """Asks for the ends of a link and for the fault's figures.

    :param kind: one of ``isolate``, ``cut``, ``delay``, ``lose``, ``slow``.
    :param parties: ids and names of the nodes; clients are added here.
    """

    def __init__(self, parent: QWidget | None, kind: str, parties: Sequence[tuple[int, str]], a: int, b: int = ALL_OTHERS) -> None:
        super().__init__(parent, tr(TITLES[kind]), tr(_BUTTONS[kind], "a fault of a link"), tr(_NOTES[kind]))
        self._kind = kind
        self._parties = [*parties, (CLIENTS, tr("clients"))]
        self._from = chooser(tr("From", "sender") if kind == CUT else tr("Between"))
        self._to = chooser(tr("To", "receiver") if kind == CUT else tr("And"))
        for node_id, name in self._parties:
            self._from.addItem(name, node_id)
        self.form.addRow(tr("&From", "sender") if kind == CUT else tr("&Isolate") if kind == ISOLATE else tr("&Between"), self._from)
        self.form.addRow(tr("&To", "receiver") if kind == CUT else tr("&from") if kind == ISOLATE else tr("&and"), self._to)
        self._figures: dict[str, QDoubleSpinBox] = {}
        if kind == DELAY:
            self._figure("ms", tr("&Delay"), 100, 1, DELAY_MS_MAX, " ms")
            self._figure("jitter", tr("&Jitter"), 0, 0, DELAY_MS_MAX, " ms")
        elif kind == LOSE:
            self._figure("percent", tr("&Probability"), 10, 0.1, 100, " %", decimals=1)
        elif kind == SLOW:
            self._figure("rate", tr("&Limit"), 10_000, 1, RATE_MAX, tr(" bytes/s"))
        self._one_way = QCheckBox(tr("Only data from the first to the second"))
        self._one_way.setVisible(kind in (DELAY, LOSE, SLOW))
        self._one_way.toggled.connect(self.check)
        if kind in (DELAY, LOSE, SLOW):
            self.form.addRow("", self._one_way)
        self._from.setCurrentIndex(max(self._from.findData(a), 0))
        self._fill_others(b)
        self._from.currentIndexChanged.connect(lambda _: self._fill_others(self.b))
        self._to.currentIndexChanged.connect(self.check)
        self.check()

    @property
    def a(self) -> int:
        """The first end: a node id, or -1 for clients."""
        return int(self._from.currentData())

    @property
    def b(self) -> int:
        """The second end; may be :data:`ALL_OTHERS`."""
        data = self._to.currentData()
        return ALL_OTHERS if data is None else int(data)

    def set_values(self, *, a: int | None = None, b: int | None = None, one_way: bool | None = None, **figures: float) -> None:
        """Fill the fields."""
        if a is not None:
            self._from.setCurrentIndex(self._from.findData(a))
        if b is not None:
            self._to.setCurrentIndex(self._to.findData(b))
        if one_way is not None:
            self._one_way.setChecked(one_way)
        for name, value in figures.items():
            self._figures[name].setValue(value)

    def fault(self) -> str:
        """The fields limit the figures, so only the second end can be missing."""
        return "" if self._to.count() else tr("There is no other node.")

    def asked(self) -> Call:
        """The command with the arguments from the fields."""
        a, b, one_way = self.a, self.b, self._one_way.isChecked()
        match self._kind:
            case "cut":
                return call("cut", party(a), party(b))
            case "delay":
                return call("delay", party(a), party(b), self._figures["ms"].value(), self._figures["jitter"].value(), one_way=one_way)
            case "lose":
                return call("lose", party(a), party(b), round(self._figures["percent"].value() / 100, 4), one_way=one_way)
            case "slow":
                return call("slow", party(a), party(b), self._figures["rate"].value(), one_way=one_way)
            case _:
                return call("isolate", party(a)) if b == ALL_OTHERS else call("isolate", party(a), party(b))

    def _figure(self, name: str, title: str, value: float, least: float, most: float, suffix: str, decimals: int = 0) -> None:
        field = _number(title, value, least, most, suffix, decimals)
        field.valueChanged.connect(self.check)
        self._figures[name] = field
        self.form.addRow(title, field)

    def _fill_others(self, wanted: int) -> None:
        """Offer all ends but the first. Clients cannot be isolated from all nodes at once."""
        first = self.a
        with QSignalBlocker(self._to):
            self._to.clear()
            if self._kind == ISOLATE and first != CLIENTS:
                self._to.addItem(tr("all other nodes"), ALL_OTHERS)
            for node_id, name in self._parties:
                if node_id != first:
                    self._to.addItem(name, node_id)
            self._to.setCurrentIndex(max(self._to.findData(wanted), 0))
        self.check()


class JumpClockDialog(CommandDialog):
    """Asks by how much to set a node's wall clock."""

    def __init__(self, parent: QWidget | None, node_id: int, name: str, offset_s: float) -> None:
        note = tr("Only the wall clock jumps. Timers, sessions and timeouts are not affected.")
        super().__init__(parent, tr("Set the clock of {name}").format(name=name), tr("Set the clock"), note)
        self._node_id = node_id
        self._seconds = _number(
            tr("Seconds forward; negative sets the clock back"), -offset_s or 3_600, -JUMP_S_MAX, JUMP_S_MAX, tr(" s"), 1
        )
        self._seconds.valueChanged.connect(self.check)
        self.form.addRow(tr("&Forward by"), self._seconds)
        self.check()

    def set_seconds(self, seconds: float) -> None:
        """Fill the field."""
        self._seconds.setValue(seconds)

    def fault(self) -> str:
        """0 would change nothing."""
        return "" if self._seconds.value() else tr("Enter a number other than 0.")

    def asked(self) -> Call:
        """The command."""
        return call("jump_clock", self._node_id, self._seconds.value())


class DiskDialog(CommandDialog):
    """Asks what fails on a node's disk, and in which log directory."""

    def __init__(self, parent: QWidget | None, node_id: int, name: str) -> None:
        note = tr(
            "A log directory goes offline when a write to it fails. The node stops when none is left. After healing the "
            "disk, restart the node to use the directory again."
        )
        super().__init__(parent, tr("Break the disk of {name}").format(name=name), tr("Break"), note)
        self._node_id = node_id
        self._kind = chooser(tr("Fault"))
        for words, kind in DISK_KINDS:
            self._kind.addItem(tr(words), kind)
        self._directory = chooser(tr("Log directory"))
        self._directory.addItem(tr("all"), 0)
        for number in range(1, DIRECTORIES_MAX + 1):
            self._directory.addItem(str(number), number)
        self.form.addRow(tr("&Fault"), self._kind)
        self.form.addRow(tr("Log &directory"), self._directory)
        self._kind.currentIndexChanged.connect(self.check)
        self._directory.currentIndexChanged.connect(self.check)
        self.check()

    def set_values(self, kind: str, directory: int = 0) -> None:
        """Fill the fields."""
        self._kind.setCurrentIndex(self._kind.findData(kind))
        self._directory.setCurrentIndex(self._directory.findData(directory))

    def fault(self) -> str:
        """Nothing to check here: the cluster refuses a directory that does not exist."""
        return ""

    def asked(self) -> Call:
        """The command with the arguments from the fields."""
        directory = int(self._directory.currentData()) or None
        kind = str(self._kind.currentData())
        if kind == FULL:
            return call("fill_disk", self._node_id, directory)
        return call("break_disk", self._node_id, directory, kind=kind)


class ReassignDialog(CommandDialog):
    """Asks for the brokers of a partition's replicas."""

    def __init__(self, parent: QWidget | None, topic: str, partition: int, replicas: Sequence[int], brokers: Collection[int]) -> None:
        note = tr(
            "Brokers: {brokers}. The first replica is the preferred leader. Old replicas are removed once the new ones are in sync."
        ).format(brokers=", ".join(map(str, sorted(brokers))))
        super().__init__(parent, tr("Move replicas of {topic}-{partition}").format(topic=topic, partition=partition), tr("Move"), note)
        self._topic, self._partition = topic, partition
        self._before = tuple(replicas)
        self._brokers = frozenset(brokers)
        self._field = QLineEdit(", ".join(map(str, replicas)))
        self._field.setAccessibleName(tr("Replicas, the preferred leader first"))
        self._field.textChanged.connect(self.check)
        self.form.addRow(tr("&Replicas"), self._field)
        self._field.setMinimumWidth(FIELD_WIDTH)
        self._field.setFocus()
        self._field.selectAll()
        self.check()

    def set_replicas(self, text: str) -> None:
        """Fill the field."""
        self._field.setText(text)

    def fault(self) -> str:
        """What the controller would refuse."""
        parts = [part for part in self._field.text().replace(",", " ").split() if part]
        if not parts:
            return tr("Enter at least one broker id.")
        wrong = next((part for part in parts if not part.isascii() or not part.isdigit()), None)
        if wrong is not None:
            return tr("{wrong} is not a broker id.").format(wrong=wrong)
        ids = [int(part) for part in parts]
        unknown = next((one for one in ids if one not in self._brokers), None)
        if unknown is not None:
            return tr("There is no broker {id}.").format(id=unknown)
        if len(set(ids)) < len(ids):
            return tr("A broker can hold only one replica.")
        return tr("The replicas are already there.") if tuple(ids) == self._before else ""

    def is_untouched(self) -> bool:
        """Whether the field still has the present replicas."""
        return not self._field.isModified()

    def asked(self) -> Call:
        """The command."""
        ids = [int(part) for part in self._field.text().replace(",", " ").split()]
        return call("reassign", self._topic, self._partition, ids)


def _words(role: str) -> QLabel:
    made = label("", role, wrap=True)
    made.setTextInteractionFlags(Qt.TextInteractionFlag.TextSelectableByMouse)
    return made


def chooser(name: str) -> QComboBox:
    """A combo box as wide as the other fields."""
    made = Chooser(name)
    made.setMinimumWidth(FIELD_WIDTH)
    return made


def _number(name: str, value: float, least: float, most: float, suffix: str, decimals: int) -> QDoubleSpinBox:
    made = QDoubleSpinBox()
    made.setDecimals(decimals)
    made.setRange(least, most)
    made.setValue(value)
    made.setSuffix(suffix)
    made.setStepType(QAbstractSpinBox.StepType.AdaptiveDecimalStepType)
    made.setAlignment(Qt.AlignmentFlag.AlignRight)
    made.setMinimumWidth(FIELD_WIDTH)
    made.setAccessibleName(name.replace("&", ""))
    return made
