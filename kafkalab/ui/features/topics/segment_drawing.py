"""Draws one frame of the segment diagram."""

from itertools import pairwise
from typing import Final

from PySide6.QtCore import QLineF, QPointF, QRectF, Qt
from PySide6.QtGui import QPainter

from kafkalab.analysis.log_cells import Cells
from kafkalab.engine.telemetry.levels import SegmentFacts
from kafkalab.engine.telemetry.storage import DeletedSegment
from kafkalab.ui.features.topics.segment_layout import Box
from kafkalab.ui.features.topics.segment_scene import FetchRoute, FileBox, SegmentScene
from kafkalab.ui.language import tr
from kafkalab.ui.model.log_view.geometry import LabelRows
from kafkalab.ui.theme.fonts import ui_font
from kafkalab.ui.theme.tokens import FONT_SECONDARY_PX, RADIUS_FIELD, Theme
from kafkalab.ui.widgets.figures import shapes
from kafkalab.ui.widgets.figures.painting import measure_text, paint
from kafkalab.ui.widgets.log_picture.drawing import CELL_HEIGHT
from kafkalab.ui.widgets.log_strip.axis import Stretch, StripAxis
from kafkalab.ui.widgets.log_strip.looks import DELETED_FILE, EXPIRED, segment_look
from kafkalab.ui.widgets.log_strip.strip import GAP, LogStrip, cell_width_min, fitting_label, range_labels
from kafkalab.ui.widgets.painting import CENTRE, colour, draw_name, draw_text, line_rect, pen, rounded, text_width

BOX_HEIGHT: Final = 98
RECORDS_TOP: Final = 54
TEXT_INSET: Final = 4
STRETCHES_TOP: Final = BOX_HEIGHT + 7
FETCH_MIDDLE: Final = BOX_HEIGHT + 47
HEIGHT: Final = FETCH_MIDDLE + 17
CELL_WIDTH: Final = 76
"""The width of a record in the active segment, if no closed segment gives the scale."""
ACTIVE_SHARE: Final = 0.8
"""Such a segment takes up at most this share of its place, so that it does not look full."""
ARROW_WIDTH: Final = 26


def stretch_of(file: FileBox, scene: SegmentScene) -> Stretch:
    """Return the positions of a file's records. The active segment grows until it is as large as the closed ones."""
    content = file.box.content
    count = content.end_offset - content.base_offset
    cell_width = cell_width_min(content.end_offset - 1, CELL_HEIGHT, measure_text)
    width = file.box.width
    has_cells = isinstance(content, SegmentFacts) and count * cell_width <= width
    if isinstance(content, SegmentFacts) and content.is_active:
        files = [other.box.content for other in scene.files if isinstance(other.box.content, SegmentFacts)]
        full_bytes = max((other.size_bytes for other in files if not other.is_active), default=0)
        to_scale = width * content.size_bytes / full_bytes if full_bytes > 0 else min(count * CELL_WIDTH, width * ACTIVE_SHARE)
        readable = count * (cell_width + 8) if has_cells else cell_width + 16
        width = min(max(to_scale, readable, CELL_WIDTH), width)
    return Stretch(content.base_offset, content.end_offset, file.box.left, file.box.left + width, has_cells)


def rect_of(box: Box) -> QRectF:
    """Return the outline of a box."""
    return QRectF(box.left, 0, box.width, BOX_HEIGHT)


class SegmentDrawing:
    """Draws the files, how durable their records are, and the most recent fetch."""

    def __init__(self, painter: QPainter, theme: Theme, scene: SegmentScene, cells: Cells | None, width: float) -> None:
        self._painter, self._theme, self._scene, self._cells, self._width = painter, theme, scene, cells, width
        self._font = ui_font(FONT_SECONDARY_PX)

    def draw(self) -> None:
        """Draw the whole diagram."""
        for file in self._scene.files:
            self._draw_file(file)
        self._draw_stretches()
        if self._scene.fetch is not None:
            self._draw_fetch(self._scene.fetch)

    def _draw_file(self, file: FileBox) -> None:
        painter, theme, content, rect = self._painter, self._theme, file.box.content, rect_of(file.box)
        is_deleted = isinstance(content, DeletedSegment)
        left = rect.left() + TEXT_INSET
        width = rect.width() - 2 * TEXT_INSET
        name, name_font = file.lines[0], ui_font(FONT_SECONDARY_PX, semibold=True)
        while text_width(name, name_font) > width and name.lstrip("…").startswith("00"):
            name = "…" + name.lstrip("…")[1:]
        draw_name(painter, line_rect(left, 10, width), name, name_font, theme.muted if is_deleted else theme.text)
        for number, words in enumerate(file.lines[1:]):
            draw_text(painter, line_rect(left, 25 + 14 * number, width), words, self._font, theme.warn if file.is_expired else theme.muted)
        if file.filled is not None:
            track = QRectF(left, BOX_HEIGHT - 7, width, 3)
            painter.fillRect(track, colour(theme.line))
            track.setWidth(width * min(file.filled, 1))
            painter.fillRect(track, colour(theme.accent))
        paint(painter, self._records_of(file), theme)

    def _records_of(self, file: FileBox) -> list[shapes.Figure]:
        lane = self._scene.lane
        stretch = stretch_of(file, self._scene)
        axis = StripAxis((stretch,))
        line = shapes.Box(stretch.left, RECORDS_TOP, stretch.right - stretch.left, CELL_HEIGHT)
        box = line.inset(GAP)
        if isinstance(file.box.content, DeletedSegment) or stretch.first == stretch.end:
            is_deleted = isinstance(file.box.content, DeletedSegment)
            look = DELETED_FILE if is_deleted else segment_look(lane.colour, is_quiet=False)
            labels = range_labels(stretch.first, stretch.end) if stretch.first < stretch.end else [tr("no records")]
            return [look.panel(box), *fitting_label(labels, box, look, measure_text)]
        cells = self._cells or Cells((), 0, 0)
        records = {cell.offset: cell for cell in cells.cells}
        figures = LogStrip(lane, axis, line, measure_text, records, read=range(cells.first_offset, cells.end_offset)).figures
        return [*figures, EXPIRED.panel(box.inset(-2, -2))] if file.is_expired else figures

    def _x_of(self, offset: int, *, is_end: bool = False) -> float | None:
        """Return where the record at an offset starts, or where the record before it ends. None if it is not in any box."""
        for file in self._scene.files:
            if file.box.content.base_offset <= offset - is_end < file.box.content.end_offset:
                return stretch_of(file, self._scene).x_of(offset)
        return None

    def _draw_stretches(self) -> None:
        room = LabelRows(0, self._width)
        for stretch in self._scene.stretches:
            left, right = self._x_of(stretch.first), self._x_of(stretch.end, is_end=True)
            if left is None or right is None:
                continue
            tone = self._theme.tone(stretch.tone)
            self._painter.fillRect(QRectF(left, STRETCHES_TOP, max(3, right - left - 2), 3), colour(tone))
            # A label may be wider than its line only if it is the shortest one, or if no other label needs the room.
            for words in stretch.labels:
                width = text_width(words, self._font)
                if width > right - left and words != stretch.labels[-1] and len(self._scene.stretches) > 1:
                    continue
                centred = max(0, min((left + right - width) / 2, self._width - width))
                if (found := room.take(width, centred, left, right - width)) is not None:
                    draw_text(self._painter, line_rect(found[0], STRETCHES_TOP + 13, width), words, self._font, tone, elide=False)
                    break

    def _draw_fetch(self, fetch: FetchRoute) -> None:
        painter, theme, left = self._painter, self._theme, 16.0
        # The same mark is below the first fetched record and at the start of its path.
        if (x := self._x_of(fetch.offset)) is not None:
            self._draw_arrowhead(QPointF(x + 6, BOX_HEIGHT - 2), 0, -1)
        self._draw_arrowhead(QPointF(6, FETCH_MIDDLE - 4), 0, -1)
        stops = []
        for words in fetch.stops:
            stops.append(rect := line_rect(left, FETCH_MIDDLE, text_width(words, self._font) + 16, 22))
            rounded(painter, rect, RADIUS_FIELD, theme.raised, pen(theme.accent))
            draw_text(painter, rect, words, self._font, theme.text, CENTRE)
            left = rect.right() + ARROW_WIDTH
        for before, after in pairwise(stops):
            painter.setPen(pen(theme.accent, 1.5))
            painter.drawLine(QLineF(before.right(), FETCH_MIDDLE, after.left() - 4, FETCH_MIDDLE))
            self._draw_arrowhead(QPointF(after.left(), FETCH_MIDDLE), 1, 0)
        left = stops[-1].right() + 12
        for words, middle, tone in zip(fetch.lines, (FETCH_MIDDLE - 7, FETCH_MIDDLE + 7), (theme.text, theme.muted), strict=True):
            draw_text(painter, line_rect(left, middle, self._width - left), words, self._font, tone)

    def _draw_arrowhead(self, tip: QPointF, dx: int, dy: int) -> None:
        base, side = tip - QPointF(dx, dy) * 7, QPointF(dy, dx) * 4.5
        self._painter.setPen(Qt.PenStyle.NoPen)
        self._painter.setBrush(colour(self._theme.accent))
        self._painter.drawPolygon([tip, base + side, base - side])
