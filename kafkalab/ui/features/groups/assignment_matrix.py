"""Shows a group's assignment as a matrix of members and partitions."""

from bisect import bisect_right
from collections import Counter
from collections.abc import Iterable, Mapping
from itertools import accumulate
from typing import Final

from PySide6.QtCore import QEvent, QPoint, QPointF, QRectF, Qt, Signal
from PySide6.QtGui import QColor, QContextMenuEvent, QHelpEvent, QMouseEvent, QPainter, QPaintEvent, QPen
from PySide6.QtWidgets import QWidget

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry.levels import GroupMemberLevel
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.client_names import instance_words
from kafkalab.ui.model.core.entities import Group, GroupPartition
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.state.groups import offset_lag_words
from kafkalab.ui.shell.parts.selection import Selection
from kafkalab.ui.theme.eliding import fit_among, fit_name
from kafkalab.ui.theme.fonts import ui_font
from kafkalab.ui.theme.formats import format_lag_time
from kafkalab.ui.theme.painter import Painter, show_tip
from kafkalab.ui.theme.style import applied_theme
from kafkalab.ui.theme.tokens import FONT_SECONDARY_PX, TINT_ALPHA, topic_colour
from kafkalab.ui.widgets.painting import rounded

CELL_WIDTH: Final = 44
TOPIC_WIDTH_MIN: Final = 104
"""The minimum width per topic. A topic with only one or two partitions gets wider cells, so that the topic name fits above the cells."""
CELL_HEIGHT: Final = 26
NAME_WIDTH: Final = 250
HEADER_HEIGHT: Final = 42
MARGIN: Final = 16
GIVEN_UP_OPACITY: Final = 0.35


def moves_of(member: GroupMemberLevel) -> tuple[list[tuple[str, int]], list[tuple[str, int]]]:
    """The partitions that a member must revoke, and the partitions that it is waiting for."""
    if member.target is None:
        return [], []
    return sorted({*member.assignment} - {*member.target}), sorted({*member.target} - {*member.assignment})


def _format_partitions(partitions: Iterable[tuple[str, int]]) -> str:
    return ", ".join(f"{topic}-{number}" for topic, number in sorted(partitions))


class AssignmentMatrix(QWidget):
    """Rows are members, columns are partitions. A filled cell is an assignment.

    With the consumer protocol, partitions pending revocation are paler, and partitions pending assignment are outlined.
    """

    context_requested = Signal(object, QPoint)

    def __init__(self, selection: Selection) -> None:
        super().__init__()
        self._selection = selection
        self._names: Mapping[str, str] = {}
        self._colours: Mapping[str, int] = {}
        self._members: tuple[GroupMemberLevel, ...] = ()
        self._columns: list[TopicPartition] = []
        self._edges: list[int] = [MARGIN + NAME_WIDTH]
        """The left edge of each column, and the right edge of the last one."""
        self._owner: dict[TopicPartition, str] = {}
        self._committed: dict[TopicPartition, GroupPartition] = {}
        self._unassigned = ""  # status label for a member without partitions
        self._group_link: Link | None = None
        self.setMouseTracking(True)
        self.setAccessibleName(tr("Partition assignments by member"))
        self.setProperty("role", "panel")
        selection.changed.connect(self._selection_changed)

    def _selection_changed(self) -> None:
        self.update()

    def set_group(self, group: Group | None, colours: Mapping[str, int]) -> None:
        """Show a group. ``colours`` maps each topic to its color index."""
        self._names = {} if group is None else group.member_names
        self._group_link = None if group is None else group.link
        self._colours = colours
        self._members = (
            () if group is None else tuple(sorted(group.members, key=lambda member: (self._names[member.member_id], member.member_id)))
        )
        self._owner = {TopicPartition(*pair): member.member_id for member in self._members for pair in member.assignment}
        known = set(self._owner) | (set() if group is None else set(group.partitions))
        self._columns = sorted(known)
        per_topic = Counter(tp.topic for tp in self._columns)
        widths = (max(CELL_WIDTH, TOPIC_WIDTH_MIN // per_topic[tp.topic]) for tp in self._columns)
        self._edges = list(accumulate(widths, initial=MARGIN + NAME_WIDTH))
        self._unassigned = "" if group is None else group.unassigned_word
        places = {} if group is None else group.partitions
        self._committed = {tp: entry for tp, entry in places.items() if entry.committed >= 0}
        self.setFixedSize(self._edges[-1] + MARGIN, HEADER_HEIGHT + max(1, len(self._members)) * CELL_HEIGHT + MARGIN)
        self.setAccessibleDescription("; ".join(self.describe_member(member) for member in self._members))
        self.update()

    def describe_member(self, member: GroupMemberLevel) -> str:
        """Describe a member's row as text."""
        name = self._names[member.member_id]
        owned = (
            _format_partitions(member.assignment)
            if member.assignment
            else tr("{state}, no partition assigned").format(state=self._unassigned)
        )
        given_up, awaited = moves_of(member)
        moves = ((tr("revoking {partitions}"), given_up), (tr("waiting for {partitions}"), awaited))
        return "; ".join([f"{name}: {owned}", *(words.format(partitions=_format_partitions(moved)) for words, moved in moves if moved)])

    def paintEvent(self, event: QPaintEvent) -> None:
        painter = Painter(self)
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        theme = applied_theme()
        chosen = self._selection.link.topic_partition if self._selection.link is not None else None
        begin = 0
        for place, tp in enumerate(self._columns):
            x, width = self._edges[place], self._edges[place + 1] - self._edges[place]
            if tp == chosen:
                rounded(painter, QRectF(x, HEADER_HEIGHT - 20, width, self.height() - HEADER_HEIGHT + 16), 4, theme.selection, None)
            painter.setFont(ui_font(FONT_SECONDARY_PX))
            unowned = tp not in self._owner
            painter.setPen(QColor(theme.muted))
            header = QRectF(x, HEADER_HEIGHT - 20, width, 18)
            painter.drawText(header, Qt.AlignmentFlag.AlignCenter, f"✕ {tp.partition}" if unowned else str(tp.partition))
            last = place + 1 == len(self._columns) or self._columns[place + 1].topic != tp.topic
            if last:
                painter.setFont(ui_font(11, semibold=True))
                painter.setPen(QColor(theme.text))
                area = QRectF(self._edges[begin] + 4, 2, self._edges[place + 1] - self._edges[begin] - 8, 18)
                text = fit_among(tp.topic, {column.topic for column in self._columns}, painter.fontMetrics(), area.width())
                painter.drawText(area, Qt.AlignmentFlag.AlignVCenter | Qt.AlignmentFlag.AlignLeft, text)
                begin = place + 1
        for row, member in enumerate(self._members):
            self._paint_member(painter, member, HEADER_HEIGHT + row * CELL_HEIGHT)

    def _paint_member(self, painter: QPainter, member: GroupMemberLevel, y: int) -> None:
        theme = applied_theme()
        idle = not member.assignment
        painter.setFont(ui_font(12))
        painter.setPen(QColor(theme.muted if idle else theme.text))
        name = self._names[member.member_id]
        words = f"{name} · {self._unassigned}" if idle else name
        area = QRectF(MARGIN, y, NAME_WIDTH - 12, CELL_HEIGHT)
        origin = instance_words(member.instance) or member.client_host.lstrip("/")
        origin = "" if origin in name else origin
        half = fit_name(words, painter.fontMetrics(), area.width() - (84 if origin else 0))
        painter.drawText(area, Qt.AlignmentFlag.AlignVCenter | Qt.AlignmentFlag.AlignLeft, half)
        painter.setFont(ui_font(FONT_SECONDARY_PX))
        painter.setPen(QColor(theme.muted))
        painter.drawText(area, Qt.AlignmentFlag.AlignVCenter | Qt.AlignmentFlag.AlignRight, origin)
        mine = {TopicPartition(*pair) for pair in member.assignment}
        given_up, awaited = moves_of(member)
        for place, tp in enumerate(self._columns):
            cell = QRectF(self._edges[place] + 3, y + 3, self._edges[place + 1] - self._edges[place] - 6, CELL_HEIGHT - 6)
            colour = topic_colour(self._colours.get(tp.topic, -1), theme)
            if tp in mine:
                painter.setPen(Qt.PenStyle.NoPen)
                painter.setBrush(QColor(colour))
                painter.setOpacity(TINT_ALPHA / 255 * (GIVEN_UP_OPACITY if tp in given_up else 1.0))
                painter.drawRoundedRect(cell, 4, 4)
                painter.setOpacity(1.0)
                painter.setPen(QColor(theme.text))
                painter.drawText(cell, Qt.AlignmentFlag.AlignCenter, "→" if tp in given_up else "●")
            elif tp in awaited:
                painter.setPen(QPen(QColor(colour), 1.5, Qt.PenStyle.DashLine))
                painter.setBrush(Qt.BrushStyle.NoBrush)
                painter.drawRoundedRect(cell, 4, 4)
                painter.setPen(QColor(theme.text))
                painter.drawText(cell, Qt.AlignmentFlag.AlignCenter, "○")
            else:
                painter.setPen(QPen(QColor(theme.line), 1))
                painter.setBrush(Qt.BrushStyle.NoBrush)
                painter.drawLine(cell.center() - QPointF(3, 0), cell.center() + QPointF(3, 0))

    def partition_at(self, x: float) -> TopicPartition | None:
        """The partition whose column is at ``x``."""
        place = bisect_right(self._edges, x) - 1
        return self._columns[place] if 0 <= place < len(self._columns) else None

    def mousePressEvent(self, event: QMouseEvent) -> None:
        tp = self.partition_at(event.position().x())
        if tp is not None:
            self._selection.select(Link.of_partition(tp.topic, tp.partition))
        super().mousePressEvent(event)

    def contextMenuEvent(self, event: QContextMenuEvent) -> None:
        if self._group_link is not None:
            tp = self.partition_at(event.pos().x())
            self.context_requested.emit(self._group_link if tp is None else Link.of_partition(*tp), event.globalPos())

    def event(self, event: QEvent) -> bool:
        if event.type() == QEvent.Type.ToolTip and isinstance(event, QHelpEvent):
            show_tip(event.globalPos(), self._tip(event.pos().x(), event.pos().y()), self)
            return True
        return super().event(event)

    def _tip(self, x: float, y: float) -> str:
        tp = self.partition_at(x)
        row = int((y - HEADER_HEIGHT) // CELL_HEIGHT)
        if tp is None:
            return self.describe_member(self._members[row]) if y >= HEADER_HEIGHT and 0 <= row < len(self._members) else ""
        owner = self._owner.get(tp)
        heirs = [member.member_id for member in self._members if tp in moves_of(member)[1]]
        parts = [tr("assigned to {member}").format(member=owner) if owner else tr("not assigned")]
        parts += [tr("moving to {member}").format(member=heir) for heir in heirs[:1]]
        if (place := self._committed.get(tp)) is None:
            return f"{tp}: {', '.join(parts)} · {tr('no committed offsets')}"
        parts.append(offset_lag_words([place]))
        text = f"{tp}: {', '.join(parts)}"
        return f"{text} · {format_lag_time(place.lag_ms)}" if place.is_lag_known else text
