"""A grid with a cell for each partition and broker. Each replica is shown as a small badge, which can be dragged to another broker."""

from collections.abc import Callable, Sequence
from functools import partial
from typing import Final

from PySide6.QtCore import QModelIndex, QPoint, QRectF, Qt
from PySide6.QtGui import QColor, QKeyEvent, QMouseEvent, QPainter, QPaintEvent, QPen
from PySide6.QtWidgets import QMenu

from kafkalab.ui.features.topics.move_dialogs import MoveDialog
from kafkalab.ui.itemmodels.tables import Column
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.entities import Partition
from kafkalab.ui.model.core.states import REPLICA_SIGNS, Tone
from kafkalab.ui.model.log_view.records import main_replica
from kafkalab.ui.shell.changes.parts import PlainTable
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.formats import UNKNOWN, format_bytes, format_offset
from kafkalab.ui.theme.painter import Painter
from kafkalab.ui.theme.plain_text import caption
from kafkalab.ui.theme.tokens import RADIUS_CHIP, STROKE_HAIRLINE, STROKE_RING, topic_colour
from kafkalab.ui.widgets.actions import disable_item
from kafkalab.ui.widgets.basic import set_role

BROKER_WIDTH: Final = 116


def copied_share(partition: Partition, broker: int) -> float:
    """Return the fraction of the leader's log that a new replica has copied, from 0 to 1."""
    leader, replica = partition.leader_replica, partition.replicas.get(broker)
    if broker in partition.isr:
        return 1.0
    if leader is None or replica is None or leader.size_bytes <= 0:
        return 0.0
    return min(1.0, max(0, replica.size_bytes) / leader.size_bytes)


def _chip(broker: int, partition: Partition) -> str:
    if (replica := partition.replicas.get(broker)) is None:
        return ""
    if broker in partition.adding:
        return f" + {int(100 * copied_share(partition, broker))} %"
    sign = REPLICA_SIGNS[replica.role]
    return f" {sign.glyph} {tr('leaving') if broker in partition.removing else sign.word}"


def _chip_tone(broker: int, partition: Partition) -> Tone:
    replica = partition.replicas.get(broker)
    return Tone.ACCENT if replica is None or broker in partition.adding else REPLICA_SIGNS[replica.role].tone


def _preferred(partition: Partition) -> str:
    return "".join(
        str(broker_id) if broker_id == partition.leader else "▲ " + tr("{broker} (not the leader)").format(broker=broker_id)
        for broker_id in partition.replica_ids[:1]
    )


def _size_bytes(partition: Partition) -> int:
    return -1 if (replica := main_replica(partition)) is None else replica.size_bytes


def _size(partition: Partition) -> str:
    return UNKNOWN if (size_bytes := _size_bytes(partition)) < 0 else format_bytes(size_bytes)


def _number_column(title: str, number: Callable[[Partition], int]) -> Column[Partition]:
    return Column(title, lambda row: format_offset(number(row)), number, mono=True)


class ReplicaGrid(PlainTable[Partition]):
    """The replica grid. For keyboard users, each cell's context menu offers the same moves as drag and drop."""

    def __init__(self, context: WindowContext, brokers: Sequence[int]) -> None:
        columns: list[Column[Partition]] = [
            Column(tr("Partition"), lambda row: str(row.topic_partition), lambda row: row.partition, name=True, width=170),
            *(
                Column(
                    context.cluster.node_name(broker_id), partial(_chip, broker_id), tone=partial(_chip_tone, broker_id), width=BROKER_WIDTH
                )
                for broker_id in brokers
            ),
            _number_column(tr("High watermark"), lambda row: row.high_watermark),
            Column(tr("Size"), _size, _size_bytes, mono=True),
            _number_column(tr("Segments"), lambda row: -1 if (replica := main_replica(row)) is None else replica.segments),
            Column(tr("Preferred leader"), _preferred, tone=lambda _: Tone.MUTED),
        ]
        super().__init__(tr("Replicas"), columns, lambda row: row.topic_partition)
        self._context = context
        self.brokers = brokers
        self._dragged: tuple[Partition, int] | None = None
        self._over: int | None = None
        self.setMouseTracking(True)
        self.setMinimumHeight(1)
        set_role(self, "")
        self.menu_opening.connect(self._fill_menu)

    def show_partitions(self, partitions: Sequence[Partition], current: Partition | None) -> None:
        """Replace the rows, and make ``current`` the current row."""
        self.source.set_rows(partitions)
        row = next((row for row, partition in enumerate(self.shown.rows) if partition is current), -1)
        if row != self.currentIndex().row():
            self.setCurrentIndex(self.shown.index(row, 0))

    def _broker_in(self, column: int) -> int | None:
        return self.brokers[column - 1] if 1 <= column <= len(self.brokers) else None

    def _can_move(self, partition: Partition) -> bool:
        return not partition.is_moving and self._context.cluster.can("change")

    def _chip_at(self, position: QPoint) -> tuple[Partition, int] | None:
        index = self.indexAt(position)
        if (broker := self._broker_in(index.column())) is None:
            return None
        partition = self.shown.rows[index.row()]
        return (partition, broker) if broker in partition.replica_ids and self._can_move(partition) else None

    def _targets(self, partition: Partition) -> list[int]:
        return [node.node_id for node in self._context.cluster.brokers if not node.is_down and node.node_id not in partition.replica_ids]

    def _target_at(self, position: QPoint) -> int | None:
        broker = self._broker_in(self.indexAt(position).column())
        return broker if self._dragged is not None and broker in self._targets(self._dragged[0]) else None

    def _request(self, partition: Partition, replicas: Sequence[int]) -> None:
        MoveDialog(self._context, {partition.topic_partition: replicas}).open()

    def _move(self, partition: Partition, source: int, target: int) -> None:
        self._request(partition, [target if broker_id == source else broker_id for broker_id in partition.replica_ids])

    def _fill_menu(self, menu: QMenu, index: QModelIndex) -> None:
        partition, broker = self.shown.rows[index.row()], self._broker_in(index.column())
        if broker is None or partition.is_moving:
            return

        def add(text: str, run: Callable[[], None]) -> None:
            disable_item(menu, menu.addAction(caption(text), run), self._context.cluster.why_read_only)

        others = [broker_id for broker_id in partition.replica_ids if broker_id != broker]
        if broker in self._targets(partition):
            add(tr("Add a replica here…"), partial(self._request, partition, [*others, broker]))
        elif broker in partition.replica_ids:
            for target in self._targets(partition):
                add(tr("Move to broker {broker}…").format(broker=target), partial(self._move, partition, broker, target))
            if broker != partition.replica_ids[0]:
                add(tr("Set as preferred leader…"), partial(self._request, partition, [broker, *others]))
            if others:
                add(tr("Remove this replica…"), partial(self._request, partition, others))

    def _end_drag(self) -> None:
        self._dragged = self._over = None
        self.viewport().unsetCursor()
        self.viewport().update()

    def mousePressEvent(self, event: QMouseEvent) -> None:
        super().mousePressEvent(event)
        if event.button() is Qt.MouseButton.LeftButton:
            self._dragged = self._chip_at(event.position().toPoint())

    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        position = event.position().toPoint()
        if self._dragged is None:
            super().mouseMoveEvent(event)
            self.viewport().setCursor(Qt.CursorShape.OpenHandCursor if self._chip_at(position) else Qt.CursorShape.ArrowCursor)
        else:
            self._over = self._target_at(position)
            self.viewport().setCursor(Qt.CursorShape.ClosedHandCursor)
            self.viewport().update()

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        super().mouseReleaseEvent(event)
        dragged, target = self._dragged, self._target_at(event.position().toPoint())
        self._end_drag()
        if dragged is not None and target is not None:
            self._move(*dragged, target)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        self._end_drag()
        super().keyPressEvent(event)

    def paintEvent(self, event: QPaintEvent) -> None:
        super().paintEvent(event)
        first, last = max(0, self.rowAt(0)), self.rowAt(self.viewport().height())
        with Painter(self.viewport()) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            for row in range(first, last + 1 if last >= 0 else self.shown.rowCount()):
                for column, broker in enumerate(self.brokers, 1):
                    if not (cell := self.visualRect(self.shown.index(row, column))).isEmpty():
                        self._paint_chip(painter, QRectF(cell).adjusted(3.5, 2.5, -3.5, -2.5), self.shown.rows[row], broker)

    def _paint_chip(self, painter: QPainter, area: QRectF, partition: Partition, broker: int) -> None:
        theme, topic = self._context.theme, self._context.cluster.topics.get(partition.topic)
        colour = QColor(topic_colour(-1 if topic is None else topic.colour, theme))
        if broker in partition.replica_ids:
            is_moving = broker in partition.adding + partition.removing
            pen = QPen(colour, STROKE_HAIRLINE, Qt.PenStyle.DashLine if is_moving else Qt.PenStyle.SolidLine)
            filled = copied_share(partition, broker) if broker in partition.adding else broker == partition.serving_leader
        elif self._dragged is not None and self._dragged[0] is partition and broker in self._targets(partition):
            pen, filled = QPen(QColor(theme.accent), STROKE_RING, Qt.PenStyle.DotLine), broker == self._over
        else:
            return
        colour.setAlphaF(0.2)
        painter.setPen(Qt.PenStyle.NoPen)
        painter.setBrush(colour)
        painter.drawRoundedRect(QRectF(area.left(), area.top(), area.width() * filled, area.height()), RADIUS_CHIP, RADIUS_CHIP)
        painter.setPen(pen)
        painter.setBrush(Qt.BrushStyle.NoBrush)
        painter.drawRoundedRect(area, RADIUS_CHIP, RADIUS_CHIP)
