"""Dialogs for injecting node, network, disk and clock faults."""

from collections.abc import Mapping, Sequence
from typing import Any, Final

from PySide6.QtCore import QSignalBlocker, Qt
from PySide6.QtWidgets import QAbstractSpinBox, QCheckBox, QComboBox, QDoubleSpinBox

from kafkalab.ui.bridge.calls import COMMANDS, Call, Several, call, party
from kafkalab.ui.features.faults.active import DISK_KINDS
from kafkalab.ui.features.faults.isolations import isolations_from_kinds
from kafkalab.ui.features.faults.rules.adding import FAULTS
from kafkalab.ui.language import tr, translatable
from kafkalab.ui.model.core.entities import Node
from kafkalab.ui.model.core.faults import CLIENTS
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import NodeState
from kafkalab.ui.shell.changes.change_dialog import ChangeDialog
from kafkalab.ui.shell.changes.parts import FIELD_WIDTH, chooser
from kafkalab.ui.shell.context import WindowContext

WIDTH: Final = 460
DELAY_MS_MAX: Final = 600_000
RATE_MAX: Final = 1_000_000_000
JUMP_S_MAX: Final = 10 * 365 * 86_400
DIRECTORIES_MAX: Final = 8
ISOLATE, CUT, DELAY, LOSE, SLOW = "isolate", "cut", "delay", "lose", "slow"
TITLES: Final[Mapping[str, str]] = {
    ISOLATE: translatable("Isolate"),
    CUT: translatable("Cut one direction"),
    DELAY: translatable("Delay a link"),
    LOSE: translatable("Drop packets on a link"),
    SLOW: translatable("Slow down a link"),
}
_BUTTONS: Final[Mapping[str, str]] = {
    ISOLATE: translatable("Isolate", "network fault"),
    CUT: translatable("Cut", "network fault"),
    DELAY: translatable("Delay", "network fault"),
    LOSE: translatable("Drop packets", "network fault"),
    SLOW: translatable("Slow down", "network fault"),
}
_NOTES: Final[Mapping[str, str]] = {
    ISOLATE: translatable(
        "Connections stay open, but all packets are dropped, including TCP FIN and RST packets. Both sides eventually time out."
    ),
    CUT: translatable("Drops all packets in one direction only. Requests get no response, so both sides eventually time out."),
    DELAY: translatable("Adds the given delay ± jitter to all traffic. Data still arrives in order."),
    LOSE: translatable(
        "As in TCP, a dropped packet is retransmitted after 200 ms, then after another 400 ms, and so on. This delays later data "
        "on the same connection."
    ),
    SLOW: translatable("Limits the bandwidth of each connection."),
    "jump_clock": translatable("Only the wall clock changes. Timers, sessions and timeouts are not affected."),
    "break_disk": translatable(
        "A log directory goes offline when a write to it fails. The node stops when all its log directories are offline. After "
        "clearing the disk fault, restart the node to bring the directory back online."
    ),
}


class LinkFaultDialog(ChangeDialog):
    """A dialog for choosing a network link and configuring the fault to inject on it.

    :param kind: one of ``isolate``, ``cut``, ``delay``, ``lose``, ``slow``.
    :param b: the second endpoint. If None, the dialog preselects "all other nodes", or the first option if that choice is not offered.
    """

    def __init__(self, context: WindowContext, kind: str, a: int, b: int | None = None) -> None:
        super().__init__(context, tr(TITLES[kind]), tr(_BUTTONS[kind], "network fault"), tr(_NOTES[kind]), width=WIDTH)
        self._kind = kind
        self._kinds: dict[str, Call | Several] = {}
        cluster = context.cluster
        self._parties = {node.node_id: node.name for node in [*cluster.zookeepers, *cluster.controllers, *cluster.brokers]} | {
            CLIENTS: tr("clients")
        }
        self.first = chooser(tr("From", "sender") if kind == CUT else tr("Between"))
        self.second = chooser(tr("To", "receiver") if kind == CUT else tr("And"))
        for node_id, name in self._parties.items():
            self.first.addItem(name, node_id)
        self.first.setCurrentIndex(max(self.first.findData(a), 0))
        self._fill_others(b)
        self.first.currentIndexChanged.connect(lambda _: self._fill_others(self.second.currentData()))
        self.add_field(tr("&From", "sender") if kind == CUT else tr("&Isolate") if kind == ISOLATE else tr("&Between"), self.first)
        self.add_field(tr("&To", "receiver") if kind == CUT else tr("&from") if kind == ISOLATE else tr("&and"), self.second)
        self.figures: list[QDoubleSpinBox] = []
        if kind == DELAY:
            self._add_number_field(tr("&Delay"), 100, 1, DELAY_MS_MAX, " ms")
            self._add_number_field(tr("&Jitter"), 0, 0, DELAY_MS_MAX, " ms")
        elif kind == LOSE:
            self._add_number_field(tr("&Probability"), 10, 0.1, 100, " %", decimals=1)
        elif kind == SLOW:
            self._add_number_field(tr("&Limit"), 10_000, 1, RATE_MAX, tr(" bytes/s"))
        self.one_way = QCheckBox(tr("One direction only (first to second)"))
        if self.figures:
            self.add_field("", self.one_way)

    def read(self) -> Call | Several:
        if not self.second.count():
            raise ValueError(tr("There is no other node."))
        if (several := self._kinds.get(self.second.currentText())) is not None:
            return several
        ends = [party(end) for end in (self.first.currentData(), self.second.currentData()) if end is not None]
        if not self.figures:
            return call(self._kind, *ends)
        figures = [round(field.value() / 100, 4) if self._kind == LOSE else field.value() for field in self.figures]
        return call(self._kind, *ends, *figures, one_way=self.one_way.isChecked())

    def _add_number_field(self, title: str, value: float, least: float, most: float, suffix: str, decimals: int = 0) -> None:
        self.figures.append(self.add_field(title, _number(title, value, least, most, suffix, decimals)))

    def _fill_others(self, wanted: int | None) -> None:
        """List the choices for the second endpoint of the network link, omitting the first endpoint. If the first endpoint is "clients",
        also omit "all other nodes".
        """
        first = self.first.currentData()
        with QSignalBlocker(self.second):
            self.second.clear()
            self._kinds = {}
            if self._kind == ISOLATE and first != CLIENTS:
                self._kinds = isolations_from_kinds(self._context.cluster, first)
                self.second.addItem(tr("all other nodes"), None)
                for name in self._kinds:
                    self.second.addItem(name, name)
            for node_id, name in self._parties.items():
                if node_id != first:
                    self.second.addItem(name, node_id)
            self.second.setCurrentIndex(max(self.second.findData(wanted), 0))


class NodeDialog(ChangeDialog):
    """Asks for the node that a command applies to, and for the details of a disk or clock fault."""

    def __init__(self, context: WindowContext, command: str, nodes: Sequence[Node], node_id: int, title: str = "") -> None:
        marks = COMMANDS[command].marks
        super().__init__(context, title or tr(marks.title), tr(marks.title), tr(_NOTES.get(command, marks.tip)), width=WIDTH)
        self._command = command
        self._nodes = {node.node_id: node for node in nodes}
        self.node = self._add_chooser(tr("Node"), {node.node_id: node.name for node in nodes}, node_id)
        if command == "jump_clock":
            name = tr("Seconds to move the clock forward (negative to move it back)")
            seconds = -self._nodes[node_id].clock_offset_s or 3_600
            self.seconds = self.add_field(tr("Move &forward by"), _number(name, seconds, -JUMP_S_MAX, JUMP_S_MAX, tr(" s"), 1))
        elif command == "break_disk":
            self.kind = self._add_chooser(tr("Fault"), {kind: tr(words) for kind, words in DISK_KINDS.items()}, "full")
            numbers = {number: str(number) for number in range(1, DIRECTORIES_MAX + 1)}
            self.directory = self._add_chooser(tr("Log directory"), {0: tr("all"), **numbers}, 0)

    def _add_chooser(self, title: str, choices: Mapping[Any, str], chosen: object) -> QComboBox:
        field = chooser(title)
        for value, words in choices.items():
            field.addItem(words, value)
        field.setCurrentIndex(field.findData(chosen))
        return self.add_field(title, field)

    def read(self) -> Call:
        node_id = self.node.currentData()
        if self._command == "jump_clock":
            if not self.seconds.value():
                raise ValueError(tr("Enter a number other than 0."))
            return call("jump_clock", node_id, self.seconds.value())
        if self._command == "break_disk":
            # The directory is not validated here, because the cluster rejects a directory that does not exist.
            directory = self.directory.currentData() or None
            kind = self.kind.currentData()
            return call("fill_disk", node_id, directory) if kind == "full" else call("break_disk", node_id, directory, kind=kind)
        is_resumed = self._command == "pause" and self._nodes[node_id].state is NodeState.PAUSED
        return call("resume" if is_resumed else self._command, node_id)

    def check(self) -> None:
        super().check()
        if self._command == "pause":
            self.submit_button.setText(tr(self.read().command.marks.title))

    def execute(self, asked: Call) -> None:
        if self._command in ("jump_clock", "break_disk"):
            super().execute(asked)
            return
        # Do not wait for a slow stop or restart, because the user wants to watch it.
        self.accept()
        if self._context.stage.current != FAULTS:
            self._context.selection.select(Link.node(self.node.currentData()))
        self._context.gateway.do(asked)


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
