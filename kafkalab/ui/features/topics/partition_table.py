"""The card at the top of the Partitions tab, with replica placement and reassignment progress."""

from functools import partial
from typing import Final

from PySide6.QtCore import QModelIndex, Qt, Signal
from PySide6.QtWidgets import QFrame, QWidget

from kafkalab.client.configs import topic_values
from kafkalab.client.reassignments import THROTTLED_REPLICAS
from kafkalab.ui.features.topics.replica_grid import ReplicaGrid, copied_share
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.core.entities import Partition
from kafkalab.ui.shell.changes.parts import StatusLine
from kafkalab.ui.shell.changes.query import Query
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.formats import format_bytes
from kafkalab.ui.theme.tokens import DOCK_PADDING, ROW_HEIGHT
from kafkalab.ui.widgets.actions import ActionButton
from kafkalab.ui.widgets.basic import LinkLabel
from kafkalab.ui.widgets.boxes import hbox, vbox

MARGIN: Final = 2
ASK_INTERVAL_S: Final = 2.0
IDLE_ASK_INTERVAL_S: Final = 30.0
"""How often to look for a throttle while the topic has neither a throttle nor a reassignment."""


class PartitionTable(QFrame):
    """Lists a topic's partitions, above a line with the actions that move their replicas. Its parent decides how tall it is."""

    chosen = Signal(int)  # emits the partition number

    def __init__(self, context: WindowContext) -> None:
        super().__init__()
        self.setObjectName("partitions.table")
        self.setProperty("role", "card")
        self._context = context
        self._current: Partition | None = None
        self._throttles: dict[str, dict[str, str]] = {}
        self._query = Query(context, self, lambda _: self._throttles.clear())
        self._has_status = False
        self._has_free_broker = False
        self.status = StatusLine()
        self.grid = ReplicaGrid(context, [])
        self.expand = LinkLabel("")
        self.expand.setCheckable(True)
        self._at_rest = self._links(add_partitions=None, plan=None, elect=tr("Elect preferred"))
        self._while_moving = self._links(cancel_moves=None)
        links = (self._at_rest, self._links(throttle=tr("Throttle…")), self._while_moving)
        self._foot = hbox(self.expand, (self.status, 1), *links, margins=(DOCK_PADDING, 0, DOCK_PADDING, 0), spacing=DOCK_PADDING)
        self._column = vbox((self.grid, 1), self._foot, on=self, margins=MARGIN, spacing=0)

    def _links(self, **texts: str | None) -> QWidget:
        row = QWidget()
        buttons = [ActionButton(self._context.registry[f"topics.{name}"], text=text) for name, text in texts.items()]
        for button in buttons:
            button.setProperty("role", "link")
            button.setCursor(Qt.CursorShape.PointingHandCursor)
        hbox(*buttons, on=row, margins=0, spacing=DOCK_PADDING)
        return row

    def show_topic(self, name: str, current: Partition | None) -> None:
        """Show the state of a topic's replicas, and highlight the partition whose log is displayed."""
        cluster = self._context.cluster
        partitions = cluster.topics[name].sorted_partitions if name else []
        brokers = sorted({node.node_id for node in cluster.brokers}.union(*(partition.replica_ids for partition in partitions)))
        if brokers != self.grid.brokers:
            self._replace_grid(brokers)
        self._current = current
        self._has_free_broker = any(len(partition.replica_ids) < len(brokers) for partition in partitions)
        self.grid.show_partitions(partitions, current)
        self._show_moves(name, [partition for partition in partitions if partition.is_moving])

    def fit_height(self, room: int, reserved: int = 0) -> None:
        """Show as many whole rows as fit in ``room``, and offer to show the rest.

        :param reserved: the part of the room that only the first row may use.
        """
        scroll_bar = self.grid.horizontalScrollBar()
        folded = self._foot.sizeHint().height() + 2 * (self.frameWidth() + MARGIN)
        frame = folded + self.grid.horizontalHeader().sizeHint().height() + (scroll_bar.sizeHint().height() if scroll_bar.maximum() else 0)
        count = self.grid.source.rowCount()
        rows = min(count, max(int(room >= frame + ROW_HEIGHT), (room - reserved - frame) // ROW_HEIGHT))
        height = frame + rows * ROW_HEIGHT if rows else folded
        self.grid.setVisible(rows > 0)
        if height != self.maximumHeight():
            self.setFixedHeight(height)
            self._column.activate()
            self.grid.scrollTo(self.grid.currentIndex())
        more = trn("{n} more partition", "{n} more partitions", count - rows) if rows else tr("Show the partition table")
        self.expand.setText(tr("Show the log") if self.expand.isChecked() else more)
        self.expand.setVisible(rows < count or self.expand.isChecked())
        if not self._has_status:
            can_move = rows > 0 and self._has_free_broker and self._context.cluster.can("change")
            self.status.say(tr("Drag or right-click a replica to move it.") if can_move else "")

    def _replace_grid(self, brokers: list[int]) -> None:
        old = self.grid
        self.grid = ReplicaGrid(self._context, brokers)
        self.grid.selectionModel().currentRowChanged.connect(self._choose)
        self.grid.activated.connect(lambda: self.expand.setChecked(False))
        self._column.replaceWidget(old, self.grid)
        old.setParent(None)
        old.deleteLater()

    def _choose(self, index: QModelIndex) -> None:
        if index.isValid() and (partition := self.grid.shown.rows[index.row()]) is not self._current:
            self.chosen.emit(partition.partition)

    def _show_moves(self, name: str, moving: list[Partition]) -> None:
        is_live = not self._context.is_past
        is_throttled = is_live and any(self._throttles.get(name, {}).values())
        is_idle = name in self._throttles and not moving and not is_throttled
        can_ask = is_live and self.isVisible() and bool(self._context.gateway.bootstrap_servers())
        if name and can_ask and self._query.is_due(IDLE_ASK_INTERVAL_S if is_idle else ASK_INTERVAL_S):
            self._query.ask(partial(topic_values, topics=[name], names=THROTTLED_REPLICAS), self._throttles.update)
        self._has_status = bool(moving) or is_throttled
        self._at_rest.setVisible(not moving)
        self._while_moving.setVisible(bool(moving))
        if moving:
            self.status.say(" · ".join([_progress(moving), *([tr("throttled")] if is_throttled else [])]), "strong")
        elif is_throttled:
            self.status.say(tr("No reassignment is in progress, but this topic's replicas are still throttled."), "warn")


def _progress(moving: list[Partition]) -> str:
    copies = [
        (max(0, partition.leader_replica.size_bytes), copied_share(partition, broker))
        for partition in moving
        if partition.leader_replica
        for broker in partition.adding
    ]
    return trn(
        "{n} partition is moving: {done} of {total} copied",
        "{n} partitions are moving: {done} of {total} copied",
        len(moving),
        done=format_bytes(sum(size * share for size, share in copies)),
        total=format_bytes(sum(size for size, _ in copies)),
    )
