"""Dialogs for injecting network, disk and clock faults."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Final

from PySide6.QtCore import QSignalBlocker, Qt
from PySide6.QtWidgets import QAbstractSpinBox, QCheckBox, QDoubleSpinBox

from kafkalab.ui.bridge.calls import Call, Several, call, party
from kafkalab.ui.features.faults.isolations import isolations_from_kinds
from kafkalab.ui.language import tr, translatable
from kafkalab.ui.model.core.entities import Node
from kafkalab.ui.model.core.faults import CLIENTS
from kafkalab.ui.model.core.links import Link, LinkKind
from kafkalab.ui.shell.changes.change_dialog import ChangeDialog
from kafkalab.ui.shell.changes.parts import FIELD_WIDTH, chooser
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.widgets.form import FormDialog

WIDTH: Final = 460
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


class JumpClockDialog(ChangeDialog):
    """Asks how far to shift a node's wall clock."""

    def __init__(self, context: WindowContext, node: Node) -> None:
        note = tr("Only the wall clock changes. Timers, sessions and timeouts are not affected.")
        super().__init__(context, tr("Set the clock on {name}").format(name=node.name), tr("Set the clock"), note, width=WIDTH)
        self._node_id = node.node_id
        self.seconds = _number(
            tr("Seconds to move the clock forward (negative to move it back)"),
            -node.clock_offset_s or 3_600,
            -JUMP_S_MAX,
            JUMP_S_MAX,
            tr(" s"),
            1,
        )
        self.add_field(tr("Move &forward by"), self.seconds)

    def read(self) -> Call:
        if not self.seconds.value():
            raise ValueError(tr("Enter a number other than 0."))
        return call("jump_clock", self._node_id, self.seconds.value())


class DiskDialog(ChangeDialog):
    """Asks which disk fault to inject on a node, and in which log directory."""

    def __init__(self, context: WindowContext, node: Node) -> None:
        note = tr(
            "A log directory goes offline when a write to it fails. The node stops when all its log directories are offline. After "
            "clearing the disk fault, restart the node to bring the directory back online."
        )
        super().__init__(context, tr("Inject a disk fault on {name}").format(name=node.name), tr("Inject"), note, width=WIDTH)
        self._node_id = node.node_id
        self.kind = chooser(tr("Fault"))
        for words, kind in DISK_KINDS:
            self.kind.addItem(tr(words), kind)
        self.directory = chooser(tr("Log directory"))
        self.directory.addItem(tr("all"), 0)
        for number in range(1, DIRECTORIES_MAX + 1):
            self.directory.addItem(str(number), number)
        self.add_field(tr("&Fault"), self.kind)
        self.add_field(tr("Log &directory"), self.directory)

    def read(self) -> Call:
        # The directory is not validated here, because the cluster rejects a directory that does not exist.
        directory = int(self.directory.currentData()) or None
        kind = str(self.kind.currentData())
        if kind == FULL:
            return call("fill_disk", self._node_id, directory)
        return call("break_disk", self._node_id, directory, kind=kind)


class NodeDialog(FormDialog):
    """Asks the user to pick a node. The result is a ``Link`` to that node."""

    def __init__(self, context: WindowContext, title: str, nodes: Sequence[Node]) -> None:
        super().__init__(context.window, title, tr("Continue"), width=320)
        self.node = self.add_field(tr("Node"), chooser(tr("Node")))
        for node in nodes:
            self.node.addItem(node.name, node.node_id)

    def submit(self) -> None:
        self.succeed(Link.node(self.node.currentData()))


def dialog_for(context: WindowContext, command: str, node: Node, link: Link) -> ChangeDialog:
    """Create the dialog for a fault command that targets a node or one of its network links."""
    if command in TITLES:
        return LinkFaultDialog(context, command, node.node_id, link.other_id if link.kind is LinkKind.LINK else None)
    return JumpClockDialog(context, node) if command == "jump_clock" else DiskDialog(context, node)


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
