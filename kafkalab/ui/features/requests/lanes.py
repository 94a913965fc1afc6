"""Draws requests as a sequence diagram. Each client and node has a vertical lifeline, called a lane. Requests and responses are drawn as
arrows between the lanes, in time order.
"""

from collections.abc import Sequence
from operator import attrgetter
from typing import Final, NamedTuple

from PySide6.QtCore import QLineF, QPointF, QRectF, Qt
from PySide6.QtGui import QPainter, QPaintEvent, QPolygonF
from PySide6.QtWidgets import QWidget

from kafkalab.analysis.requests.row import Row
from kafkalab.engine.capture.packing import ZOOKEEPER_EVENT
from kafkalab.engine.telemetry.ring import Delivery
from kafkalab.ui.features.requests.wording import RowWording
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.theme.fonts import mono_font, symbol_font, ui_font
from kafkalab.ui.theme.formats import format_clock
from kafkalab.ui.theme.painter import Painter
from kafkalab.ui.theme.style import applied_theme
from kafkalab.ui.theme.tokens import FONT_SECONDARY_PX, RADIUS_CHIP
from kafkalab.ui.widgets.painting import CENTRE, colour, draw_name, draw_text, pen, rounded, text_width

LINE_HEIGHT: Final = 26
HEAD_HEIGHT: Final = 32
TIME_WIDTH: Final = 100
LANE_WIDTH_MIN: Final = 100
LOST_GAP: Final = 40
"""In the sequence diagram, the arrow of an undelivered response stops this many pixels short of the client."""
LOOK_BACK_ROWS: Final = 2_000
"""How many rows above the visible area to search for requests. A visible response may belong to a request that has scrolled out of view. If
the request is further back than this, its response is not drawn.
"""
_WITHOUT_ANSWER_LINE: Final = frozenset({Delivery.QUEUED, Delivery.WAITING, Delivery.NOT_EXPECTED})
_DASHES: Final = (4.0, 3.0)


class Lane(NamedTuple):
    """The vertical lifeline of a client or node in the sequence diagram. Clients sort before nodes."""

    node_id: int  # -1 for a client
    name: str


class MessageLine(NamedTuple):
    """One line of the sequence diagram, which shows either a request or a response."""

    at_ms: float  # on the running clock
    place: int  # the row's index in the list
    is_answer: bool


def lines_of_page(rows: Sequence[Row], top: int, count: int, *, is_last: bool, selected: int = -1) -> list[MessageLine]:
    """Return the ``count`` messages for one page of the sequence diagram. The page starts with the request in row ``top``, or ends with the
    last message if ``is_last`` is set. The selected request is always included if its row is on the page.
    """
    if not rows:
        return []
    start_ms, first, end = rows[top].arrived_ms, max(0, top - LOOK_BACK_ROWS), min(len(rows), top + count)
    lines = [_first_line(rows, place) for place in range(top, end)]
    lines += [
        MessageLine(row.ended_ms, place, True)
        for place, row in enumerate(rows[first:end], first)
        if row.ended_ms >= start_ms and row.delivery not in _WITHOUT_ANSWER_LINE and row.api_key != ZOOKEEPER_EVENT
    ]
    lines.sort()
    start = max(0, len(lines) - count) if is_last else 0
    if top <= selected < top + count // 2 and all(line.place != selected for line in lines[start : start + count]):
        at = lines.index(_first_line(rows, selected))
        start = min(at, max(start, at - count + 1))
    return lines[start : start + count]


def _first_line(rows: Sequence[Row], place: int) -> MessageLine:
    """Return the first message to draw for a captured exchange. This is normally the request. A ZooKeeper watch event has no request, so
    the server's notification is returned instead.
    """
    return MessageLine(rows[place].arrived_ms, place, rows[place].api_key == ZOOKEEPER_EVENT)


class LaneHeads(QWidget):
    """The header of the sequence diagram, which shows the name of each client and node. This widget also paints the body of the diagram
    over the table below it.
    """

    def __init__(self, wording: RowWording) -> None:
        super().__init__()
        self.setFixedHeight(HEAD_HEIGHT)
        self.lanes: list[Lane] = []
        self._wording = wording
        self._width = 0

    def ends_of(self, row: Row) -> tuple[Lane, Lane]:
        """Return the sequence diagram lifelines of the request's sender and receiver."""
        return Lane(row.connection.peer_node_id, self._wording.of(row).client), Lane(row.node_id, self._wording.say.node(row.node_id))

    def draw(self, painter: QPainter, area: QRectF, rows: Sequence[Row], lines: Sequence[MessageLine], selected: int) -> None:
        """Draw one page of the sequence diagram."""
        self._arrange({lane for line in lines for lane in self.ends_of(rows[line.place])}, round(area.width()))
        for number, line in enumerate(lines):
            if line.place == selected:
                painter.fillRect(QRectF(0, number * LINE_HEIGHT, area.width(), LINE_HEIGHT), colour(applied_theme().selection))
        painter.setPen(pen(applied_theme().line))
        painter.drawLines([QLineF(self._x(lane), 0, self._x(lane), area.height()) for lane in self.lanes])
        self._draw_waits(painter, area, rows, lines)
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        for number, line in enumerate(lines):
            band = QRectF(0, number * LINE_HEIGHT, area.width(), LINE_HEIGHT)
            self._draw_arrow(painter, band, rows[line.place], line)
            self._draw_label(
                painter, band, rows[line.place], line, applied_theme().selection if line.place == selected else applied_theme().panel
            )

    def _arrange(self, needed: set[Lane], width: int) -> None:
        """Arrange the sequence diagram's lifelines. Existing lifelines are kept while there is room, so that they do not jump during
        scrolling.
        """
        known = needed | set(self.lanes)
        lanes = sorted(known if len(known) * LANE_WIDTH_MIN <= width - TIME_WIDTH else needed)
        if (lanes, width) != (self.lanes, self._width):
            self.lanes, self._width = lanes, width
            self.setAccessibleName(", ".join(map(attrgetter("name"), lanes)))
            self.update()

    def _x(self, lane: Lane) -> float:
        return round(TIME_WIDTH + (self.lanes.index(lane) + 0.5) * (self._width - TIME_WIDTH) / len(self.lanes)) + 0.5

    def _draw_waits(self, painter: QPainter, area: QRectF, rows: Sequence[Row], lines: Sequence[MessageLine]) -> None:
        """Draw a bar on the node's lifeline for the time between each request and its response."""
        heights = {(line.place, line.is_answer): (number + 1) * LINE_HEIGHT - 6.0 for number, line in enumerate(lines)}
        for place in {line.place for line in lines if rows[line.place].delivery is not Delivery.NOT_EXPECTED}:
            if rows[place].api_key == ZOOKEEPER_EVENT:
                continue
            top, bottom = heights.get((place, False), 0.0), heights.get((place, True), area.height())
            painter.fillRect(QRectF(self._x(self.ends_of(rows[place])[1]) - 2.5, top, 5, bottom - top), colour(applied_theme().accent, 90))

    def _line_color(self, row: Row, line: MessageLine) -> str:
        tone = self._wording.of(row).tone
        return applied_theme().tone(tone if line.is_answer or not row.api else Tone.MUTED if row.is_idle else Tone.TEXT)

    def _draw_arrow(self, painter: QPainter, band: QRectF, row: Row, line: MessageLine) -> None:
        start, end = map(self._x, self.ends_of(row)[:: -1 if line.is_answer else 1])
        y, ink, sign = band.bottom() - 5.5, self._line_color(row, line), 1 if end > start else -1
        is_lost = line.is_answer and not row.is_delivered
        # A broker's request to itself is drawn as a short arrow next to the broker's lifeline.
        start += 24 * (start == end)
        end -= sign * (min(LOST_GAP, abs(end - start) / 2) if is_lost else 3)
        painter.setPen(pen(ink, 1.0, _DASHES if line.is_answer else () if row.api else (1.0, 3.0)))
        painter.drawLine(QLineF(start, y, end, y))
        if is_lost:
            draw_text(painter, QRectF(end - 8, y - 8, 16, 16), "✕" if row.is_finished else "…", symbol_font(), ink, CENTRE, elide=False)
        elif row.api:
            painter.setPen(Qt.PenStyle.NoPen)
            painter.setBrush(colour(ink))
            painter.drawPolygon(QPolygonF([QPointF(end, y), QPointF(end - 7 * sign, y - 3.5), QPointF(end - 7 * sign, y + 3.5)]))

    def _draw_label(self, painter: QPainter, band: QRectF, row: Row, line: MessageLine, ground: str) -> None:
        words, font = self._wording.of(row), ui_font(FONT_SECONDARY_PX)
        parts = (words.answered, f"{words.latency} ms") if line.is_answer else (words.api, words.asked)
        text = " · ".join(filter(None, (words.answered, words.asked) if row.api_key == ZOOKEEPER_EVENT else parts))
        width = min(text_width(text, font) + 1, band.width() - TIME_WIDTH - 8)
        box = QRectF(min(min(map(self._x, self.ends_of(row))) + 12, band.width() - width - 8), band.top() + 1, width, 14)
        painter.fillRect(box, colour(ground))
        draw_text(painter, box, text, font, self._line_color(row, line))
        clock = format_clock(line.at_ms + row.connection.wall_offset_ms)
        draw_text(painter, QRectF(8, band.top(), TIME_WIDTH, LINE_HEIGHT), clock, mono_font(FONT_SECONDARY_PX), applied_theme().muted)

    def paintEvent(self, event: QPaintEvent) -> None:
        theme, font = applied_theme(), ui_font(semibold=True)
        with Painter(self) as painter:
            painter.fillRect(self.rect(), colour(theme.panel))
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            for lane in self.lanes:
                width = min(text_width(lane.name, font) + 22, (self._width - TIME_WIDTH) / len(self.lanes) - 4)
                box = QRectF(self._x(lane) - width / 2, 6, width, HEAD_HEIGHT - 7)
                rounded(painter, box, RADIUS_CHIP if lane.node_id >= 0 else box.height() / 2, theme.raised, pen(theme.line))
                draw_name(painter, box.adjusted(4, 0, -4, 0), lane.name, font, theme.text, CENTRE)
