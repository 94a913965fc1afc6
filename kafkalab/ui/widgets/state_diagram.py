"""Draws a state machine from the engine's transition table, and highlights the current state."""

import math
from collections.abc import Mapping, Set
from typing import Final

from PySide6.QtCore import QPointF, QRectF, QSize, Qt
from PySide6.QtGui import QColor, QPainter, QPainterPath, QPaintEvent, QPen, QPolygonF, QTransform
from PySide6.QtWidgets import QSizePolicy, QWidget

from kafkalab.ui.language import tr, translatable
from kafkalab.ui.theme.fonts import ui_font
from kafkalab.ui.theme.painter import Painter
from kafkalab.ui.theme.style import applied_theme

BOX_WIDTH: Final = 152
BOX_HEIGHT: Final = 30
GAP: Final = 52
TOP: Final = 30
LOW_ROW: Final = 60
MARGIN: Final = 16
VERTICAL_STEP: Final = 50
FINAL_WIDTH: Final = 52
ARROW: Final = 6.0
APART: Final = 6.0  # distance between the forward and backward arrows that connect adjacent states

_LABELS: Final = {
    "Empty": translatable("Empty", "state"),
    "PreparingRebalance": translatable("Preparing rebalance", "state"),
    "CompletingRebalance": translatable("Completing rebalance", "state"),
    "NotReady": translatable("Not ready", "state"),
    "Assigning": translatable("Assigning", "state"),
    "Reconciling": translatable("Reconciling", "state"),
    "Stable": translatable("Stable", "state"),
    "Dead": translatable("Dead", "state"),
    "Ongoing": translatable("Ongoing", "state"),
    "PrepareCommit": translatable("Prepare commit", "state"),
    "PrepareAbort": translatable("Prepare abort", "state"),
    "CompleteCommit": translatable("Complete commit", "state"),
    "CompleteAbort": translatable("Complete abort", "state"),
}

Table = Mapping[str, Set[str]]
"""Maps each state to its valid previous states."""


def in_order(table: Table) -> tuple[list[str], list[str]]:
    """Split the states into two rows. The upper row has the non-terminal states, in the same order as the transition table, and the lower
    row has the terminal states.
    """
    finals = [state for state in table if not any(state in entered_from for other, entered_from in table.items() if other != state)]
    return [state for state in table if state not in finals], finals


def spaced(state: str) -> str:
    """Split a CamelCase state name into words: PreparingRebalance → Preparing rebalance."""
    words = "".join(f" {letter}" if letter.isupper() and place else letter for place, letter in enumerate(state)).replace("_", " ")
    return words[:1].upper() + words[1:].lower()


def state_label(state: str) -> str:
    """Return the translated label for a Kafka state name."""
    return tr(_LABELS[state]) if state in _LABELS else spaced(state)


class StateDiagram(QWidget):
    """A box-and-arrow state diagram. The current state is drawn as a filled box, and its name is exposed to screen readers.

    :param lower: the states to draw in the lower row, and the column for each. Defaults to the terminal states.
    :param is_vertical: turn the rows into columns, for a narrow panel.
    """

    def __init__(
        self, table: Table, parent: QWidget | None = None, *, lower: Mapping[str, int] | None = None, is_vertical: bool = False
    ) -> None:
        super().__init__(parent)
        self._table = table
        self._upper, self._finals = in_order(table)
        self._lower = dict(lower or {})
        self._upper = [state for state in self._upper if state not in self._lower]
        self._state = ""
        self._is_vertical = is_vertical
        if is_vertical:
            self.setFixedHeight(len(self._upper) * VERTICAL_STEP - VERTICAL_STEP + BOX_HEIGHT + 2)
        else:
            self.setFixedHeight(TOP + BOX_HEIGHT + (LOW_ROW if self._finals or self._lower else 0) + 24)
            self.setMinimumWidth(len(self._upper) * 96 + MARGIN * 2)
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Fixed)
        self.set_state("")

    def set_state(self, state: str) -> None:
        """Highlight a state."""
        if state != self._state or not self.accessibleName():
            self._state = state
            self.setAccessibleName(
                tr("State diagram (current state: {state})").format(state=state_label(state)) if state else tr("State diagram")
            )
            self.update()

    def state(self) -> str:
        """The highlighted state."""
        return self._state

    def sizeHint(self) -> QSize:
        return QSize(len(self._upper) * (BOX_WIDTH + GAP), self.height())

    def boxes(self) -> dict[str, QRectF]:
        """The rectangle for each state, keyed by state name."""
        count = max(1, len(self._upper))
        if self._is_vertical:
            width = min(BOX_WIDTH, self.width() - FINAL_WIDTH - 2 * TOP)
            column = {state: QRectF(TOP, 1 + place * VERTICAL_STEP, width, BOX_HEIGHT) for place, state in enumerate(self._upper)}
            final = QRectF(2 * TOP + width - 1, (self.height() - BOX_HEIGHT) / 2, FINAL_WIDTH, BOX_HEIGHT)
            return column | {state: final.translated(0, place * VERTICAL_STEP) for place, state in enumerate(self._finals)}
        room = self.width() - 2 * MARGIN
        box_width = min(BOX_WIDTH, (room - (count - 1) * 24) / count)
        gap = min(GAP * 1.5, (room - count * box_width) / max(1, count - 1))
        placed = {state: QRectF(MARGIN + place * (box_width + gap), TOP, box_width, BOX_HEIGHT) for place, state in enumerate(self._upper)}
        for state, place in self._lower.items():
            placed[state] = QRectF(MARGIN + place * (box_width + gap), TOP + LOW_ROW, box_width, BOX_HEIGHT)
        for place, state in enumerate(self._finals):
            x = MARGIN + (count / 2 - 0.5) * (box_width + gap) + place * (box_width + gap)
            placed[state] = QRectF(x, TOP + LOW_ROW, box_width, BOX_HEIGHT)
        return placed

    def paintEvent(self, event: QPaintEvent) -> None:
        painter = Painter(self)
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        boxes = self.boxes()
        # Arrows are computed for rows. Swapping x and y turns columns into rows and back.
        turn = QTransform(0, 1, 1, 0, 0, 0) if self._is_vertical else QTransform()
        in_rows = {state: turn.mapRect(box) for state, box in boxes.items()}
        painter.save()
        painter.setTransform(turn, combine=True)
        for target, sources in self._table.items():
            for source in sources:
                if source != target and source in boxes:
                    self._paint_arrow(painter, source, target, in_rows)
        painter.restore()
        for state, box in boxes.items():
            self._paint_box(painter, state, box)

    def _column(self, state: str) -> int:
        return self._lower[state] if state in self._lower else self._upper.index(state)

    def _paint_box(self, painter: QPainter, state: str, box: QRectF) -> None:
        theme = applied_theme()
        lit = state == self._state
        painter.setBrush(QColor(theme.accent if lit else theme.panel))
        painter.setPen(QPen(QColor(theme.accent if lit else theme.line), 1.5))
        painter.drawRoundedRect(box, 6, 6)
        painter.setFont(ui_font(12, semibold=lit))
        painter.setPen(QColor(theme.bg if lit else theme.muted))
        text = painter.fontMetrics().elidedText(state_label(state), Qt.TextElideMode.ElideRight, int(box.width()) - 10)
        painter.drawText(box, Qt.AlignmentFlag.AlignCenter, text)

    def _paint_arrow(self, painter: QPainter, source: str, target: str, boxes: Mapping[str, QRectF]) -> None:
        theme = applied_theme()
        # Transitions from the current state are highlighted.
        colour = QColor(theme.accent if source == self._state else theme.off)
        painter.setPen(QPen(colour, 1.4))
        painter.setBrush(Qt.BrushStyle.NoBrush)
        start, end = boxes[source], boxes[target]
        path = QPainterPath()
        if target in self._finals:
            begin = QPointF(start.center().x(), start.bottom())
            goal = QPointF(end.center().x() + (start.center().x() - end.center().x()) * 0.12, end.top())
            path.moveTo(begin)
            path.cubicTo(begin + QPointF(0, 22), goal - QPointF(0, 22), goal)
            before = goal - QPointF((goal.x() - begin.x()) * 0.05, 6)
        elif start.top() != end.top():
            down = QPointF(0, 1 if start.top() < end.top() else -1)
            # Offset the arrows that connect the two rows, so that they do not end at the same point.
            aside = QPointF((start.center().x() - end.center().x()) * 0.12, 0)
            begin = start.center() + down * BOX_HEIGHT / 2 - aside
            goal = end.center() - down * BOX_HEIGHT / 2 + aside
            path.moveTo(begin)
            path.cubicTo(begin + down * 20, goal - down * 20, goal)
            before = goal - down * 6
        elif abs(self._column(source) - self._column(target)) == 1:
            forward = start.x() < end.x()
            shift = -APART if forward else APART
            begin = QPointF(start.right() if forward else start.left(), start.center().y() + shift)
            goal = QPointF(end.left() if forward else end.right(), end.center().y() + shift)
            path.moveTo(begin)
            path.lineTo(goal)
            before = begin
        else:
            begin = QPointF(start.center().x(), start.top())
            goal = QPointF(end.center().x(), end.top())
            # Shift each arrow's endpoint off center, so that arrows from the left and from the right do not overlap.
            goal += QPointF(14 if begin.x() > goal.x() else -14, 0)
            rise = QPointF(0, -TOP * 0.9)
            path.moveTo(begin)
            path.cubicTo(begin + rise, goal + rise, goal)
            before = goal + QPointF(math.copysign(4, begin.x() - goal.x()), -8)
        painter.drawPath(path)
        painter.setPen(Qt.PenStyle.NoPen)
        painter.setBrush(colour)
        painter.drawPolygon(_arrow_head(before, goal))


def _arrow_head(before: QPointF, tip: QPointF) -> QPolygonF:
    angle = math.atan2(tip.y() - before.y(), tip.x() - before.x())
    corners = [tip]
    for turn in (2.6, -2.6):
        corners.append(tip + QPointF(math.cos(angle + turn) * ARROW, math.sin(angle + turn) * ARROW))
    return QPolygonF(corners)
