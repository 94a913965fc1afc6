"""Draws one frame of the log view. The cost depends on the visible area, not on the length of the logs."""

from collections.abc import Sequence
from typing import Final, NamedTuple

from PySide6.QtCore import QPointF, QRectF
from PySide6.QtGui import QPainter

from kafkalab.analysis.log_cells import Cells, RecordCell
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.log_view.geometry import Axis, LabelRows
from kafkalab.ui.model.log_view.lanes import KIND_TONES, RANK, GroupOffset, LogLane, OffsetMark, RecordKind, Scene, range_words
from kafkalab.ui.theme.fonts import mono_font, ui_font
from kafkalab.ui.theme.formats import format_offset
from kafkalab.ui.theme.tokens import DOCK_PADDING, FONT_SECONDARY_PX, Theme
from kafkalab.ui.widgets.figures.painting import measure_text, paint
from kafkalab.ui.widgets.figures.shapes import Box
from kafkalab.ui.widgets.log_picture.group_pins import GroupPins, pins_height
from kafkalab.ui.widgets.log_picture.legend import LEGEND_HEIGHT, Legend
from kafkalab.ui.widgets.log_strip.axis import Stretch, StripAxis
from kafkalab.ui.widgets.log_strip.looks import record_looks
from kafkalab.ui.widgets.log_strip.strip import GAP, LogStrip, range_box
from kafkalab.ui.widgets.painting import CENTRE, colour, draw_name_among, draw_text, elided, line_rect, pen, rounded, text_width

CELL_HEIGHT: Final = 34
LINE_HEIGHT: Final = 16
NOTES_HEIGHT: Final = 25
AXIS_HEIGHT: Final = 62
MARKS_RISE: Final = LINE_HEIGHT // 2 + 4
"""How far the middle of the markers' labels is above the records."""
TICKS_APART_MIN: Final = 70


def strip_axis(axis: Axis) -> StripAxis:
    """Return the visible offsets as an axis for a strip."""
    return StripAxis((Stretch(axis.first, axis.end, axis.left, axis.right, axis.has_cells),))


class Placed(NamedTuple):
    """A visible row of the log view, together with its position on screen."""

    row: int
    lane: LogLane
    axis: Axis
    top: float  # top edge of the records
    cells: dict[int, RecordCell]  # keyed by offset
    read: range  # the offsets that ``cells`` covers

    @property
    def line(self) -> Box:
        """The area of the records."""
        return Box(self.axis.left, self.top, self.axis.width, CELL_HEIGHT)

    def box(self, first: int, end: int) -> QRectF:
        """Return the rectangle for an offset range. A minimum width ensures that even a tiny range is visible as a thin line."""
        return QRectF(*range_box(strip_axis(self.axis), self.line, first, end))

    def strip(self) -> LogStrip:
        """Lay out the visible part of the log."""
        return LogStrip(self.lane, strip_axis(self.axis), self.line, measure_text, self.cells, read=self.read)

    def kind_at(self, offset: int) -> RecordKind | None:
        """Return the display state of the record at an offset, such as replicated or aborted."""
        return self.lane.kind_at(offset, self.cells.get(offset), is_read=offset in self.read)


class OffsetsLabel(NamedTuple):
    """A clickable label that navigates to an offset range."""

    rect: QRectF
    partition: TopicPartition
    offsets: range
    tip: str


def placed(row: int, lane: LogLane, axis: Axis, top: float, cells: Cells | None) -> Placed:
    """Compute the position of a row in the log view, and attach the record contents that were loaded for that row."""
    if cells is None:
        return Placed(row, lane, axis, top, {}, range(0))
    return Placed(row, lane, axis, top, {cell.offset: cell for cell in cells.cells}, range(cells.first_offset, cells.end_offset))


def heights(scene: Scene) -> tuple[int, int, int]:
    """Return the log view's vertical dimensions: the space above the records in the first row, the height of each row including spacing,
    and the total height not taken up by rows.
    """
    if scene.is_one_partition:
        return AXIS_HEIGHT, CELL_HEIGHT + NOTES_HEIGHT, AXIS_HEIGHT + pins_height(scene.pins) + LEGEND_HEIGHT
    return MARKS_RISE + 12, MARKS_RISE + 9 + CELL_HEIGHT + NOTES_HEIGHT, LEGEND_HEIGHT


class Drawing:
    """Draws one frame of the log view. After drawing, ``labels`` holds the clickable labels."""

    def __init__(self, painter: QPainter, theme: Theme, scene: Scene, area: QRectF, names_width: float) -> None:
        self._painter, self._theme, self._scene, self._area, self._names_width = painter, theme, scene, area, names_width
        self._font = ui_font(FONT_SECONDARY_PX)
        self._legend = Legend()
        self.labels: list[OffsetsLabel] = []

    def draw(self, lanes: Sequence[Placed]) -> None:
        """Draw the rows of the log view and their annotations."""
        self._painter.fillRect(self._area, colour(self._theme.panel))
        for placement in lanes:
            self._draw_lane(placement)
        if lanes and self._scene.is_one_partition:
            room = self._label_rows(2)
            self._draw_marks(self._scene.marks, lanes, room)
            self._draw_axis(lanes[0].axis, room)
            self._draw_pins(self._scene.pins, lanes[-1], lanes[-1].line.bottom + NOTES_HEIGHT, pins_height(self._scene.pins))
        if lanes and lanes[0].axis.left < self._names_width:
            # Paint over cells that have scrolled into the area reserved for row names.
            self._painter.fillRect(QRectF(0, 0, self._names_width - 2, self._area.height()), colour(self._theme.panel))
        if lanes and self._scene.is_one_partition:
            self._draw_label(DOCK_PADDING, AXIS_HEIGHT - MARKS_RISE - LINE_HEIGHT, tr("offset"), self._theme.muted)
        titles = tuple(placement.lane.title for placement in lanes)
        for placement in lanes:
            self._draw_names(placement, titles)
        self._legend.draw(self._painter, self._theme, self._area, self._names_width)

    def _label_rows(self, rows: int) -> LabelRows:
        return LabelRows(self._names_width - 2, self._area.right() - 4, rows)

    def _draw_label(self, left: float, middle: float, words: str, tone: str) -> QRectF:
        rect = line_rect(left, middle, text_width(words, self._font), LINE_HEIGHT)
        draw_text(self._painter, rect, words, self._font, tone, elide=False)
        return rect

    def _draw_names(self, placement: Placed, titles: tuple[str, ...]) -> None:
        lane, theme, width = placement.lane, self._theme, self._names_width - DOCK_PADDING - 8
        title, title_font = line_rect(DOCK_PADDING, placement.top + 7, width), ui_font(semibold=True)
        if lane.is_in_isr:
            badge_width = text_width(tr("ISR"), self._font) + 10
            title.setWidth(min(text_width(lane.title, title_font) + 2, width - badge_width - 4))
            badge = QRectF(title.right() + 4, placement.top - 1, badge_width, LINE_HEIGHT)
            rounded(self._painter, badge, 3, theme.panel, pen(theme.accent))
            self._draw_label(badge.left() + 5, badge.center().y(), tr("ISR"), theme.accent)
        draw_name_among(self._painter, title, lane.title, titles, title_font, theme.text)
        draw_text(self._painter, line_rect(DOCK_PADDING, placement.top + 22, width), lane.detail, self._font, theme.tone(lane.tone))
        draw_text(self._painter, line_rect(DOCK_PADDING, placement.top + 37, width), lane.figures, self._font, theme.muted)

    # --- records -------------------------------------------------------------------------------

    def _draw_lane(self, placement: Placed) -> None:
        lane = placement.lane
        strip = placement.strip()
        paint(self._painter, strip.figures, self._theme)
        self._legend.add_strip(strip, lane.colour)
        if lane.is_reported and not lane.log and lane.log.start == placement.axis.first:
            self._draw_label(placement.axis.left + 8, placement.line.middle, tr("no records"), self._theme.muted)
        self._draw_removed(placement)
        self._draw_marks(lane.marks, [placement], self._label_rows(1))
        self._draw_notes(placement, self._label_rows(1))

    def _draw_removed(self, placement: Placed) -> None:
        """Draw a line below a replica's row for the records that are no longer in its log."""
        gone = sorted((span for span in placement.lane.spans if span.is_gone), key=lambda span: RANK[span.kind])
        visible = {(span.first, span.end): span for span in gone if span.first < placement.axis.end and placement.axis.first < span.end}
        for span in visible.values():
            box = placement.box(span.first, span.end)
            look = record_looks(placement.lane.colour)[span.kind]
            paint(self._painter, [look.panel(Box(box.left(), box.bottom() + 2, box.width(), 6), 1)], self._theme)
            self._legend.add_kind(span.kind, placement.lane.colour)

    def _draw_pins(self, offsets: Sequence[GroupOffset], placement: Placed, top: float, height: float) -> None:
        area = Box(self._names_width, top, placement.axis.right - self._names_width, height)
        pins = GroupPins(offsets, placement.axis, area, measure_text)
        paint(self._painter, pins.figures, self._theme)
        self._legend.add_pins(offsets)
        for box, each in pins.targets:
            self.labels.append(OffsetsLabel(QRectF(*box), placement.lane.partition, range(each.offset, each.offset + 1), each.words))

    # --- words ---------------------------------------------------------------------------------

    def _draw_notes(self, placement: Placed, room: LabelRows) -> None:
        """Draw a labeled bracket below each range of records that has a note."""
        painter, axis, top = self._painter, placement.axis, placement.top + CELL_HEIGHT + 2
        for span in sorted((span for span in placement.lane.spans if span.note), key=lambda span: (-RANK[span.kind], -span.first)):
            is_in_sight = span.first < axis.end and axis.first < span.end
            if span.kind not in KIND_TONES and not (is_in_sight and (span.end - span.first) * axis.step >= 1):
                continue
            if not is_in_sight and span.is_gone and span.kind is not RecordKind.LOST:
                continue
            box, words, tone = placement.box(span.first, span.end), span.note, self._theme.tone(KIND_TONES.get(span.kind, Tone.MUTED))
            if not is_in_sight:
                words = "◂ " + words if span.end <= axis.first else words + " ▸"
            words = elided(words, self._font, axis.width)
            width = text_width(words, self._font)
            if (found := room.take(width, min(max(box.left(), self._names_width), axis.right - width), box.right() - width)) is None:
                continue
            if is_in_sight and not span.is_gone:
                painter.setPen(pen(tone))
                corners = ((box.left() + 0.5, 0), (box.left() + 0.5, 4.5), (box.right() - 0.5, 4.5), (box.right() - 0.5, 0))
                painter.drawPolyline([QPointF(x, top + y) for x, y in corners])
            rect, tip = self._draw_label(found[0], top + 13, words, tone), f"{span.note}\n{range_words(span.first, span.end)}"
            self.labels.append(OffsetsLabel(rect, placement.lane.partition, range(span.first, span.end), tip))

    def _draw_marks(self, marks: Sequence[OffsetMark], lanes: Sequence[Placed], room: LabelRows) -> None:
        """Draw offset markers, such as the high watermark, as vertical lines across the rows, with their labels above."""
        axis = lanes[0].axis
        for mark in marks:
            is_in_sight = axis.first <= mark.offset <= axis.end
            if not (is_in_sight or mark.is_urgent):
                continue
            words = mark.words if is_in_sight else "◂ " + mark.words if mark.offset < axis.first else mark.words + " ▸"
            x = round(axis.x_of(mark.offset)) - 1
            width = text_width(words, self._font)
            found = room.take(width, *([self._names_width] if mark.offset < axis.first else [x + 7, x - width - 5]))
            y = lanes[0].top - MARKS_RISE - (found[1] if found else 0) * LINE_HEIGHT
            if is_in_sight:
                self._draw_line(mark, lanes, x, y)
            if found is not None:
                rect = self._draw_label(found[0], y, words, self._theme.tone(mark.tone))
                self.labels.append(OffsetsLabel(rect, lanes[0].lane.partition, range(mark.offset, mark.offset + 1), mark.words))

    def _draw_line(self, mark: OffsetMark, lanes: Sequence[Placed], x: float, words_y: float) -> None:
        """Draw a marker's line. It does not cross labels, or replicas whose logs diverged before this offset."""
        ink = colour(self._theme.tone(mark.tone))
        for placement in lanes:
            if not 0 <= placement.lane.diverges_at < mark.offset:
                self._painter.fillRect(QRectF(x, placement.top - 3, 2, CELL_HEIGHT + 3), ink)
        stem = QRectF(x, words_y - 6, 2, lanes[0].top - words_y + 3)
        if not any(label.rect.intersects(stem) for label in self.labels):
            self._painter.fillRect(stem, ink)

    def _draw_axis(self, axis: Axis, room: LabelRows) -> None:
        painter, theme, font = self._painter, self._theme, mono_font(10)
        for epoch in self._scene.epochs:
            left, right = axis.x_of(epoch.first) + GAP, axis.x_of(epoch.end) - GAP
            if right > left:
                rounded(painter, QRectF(left, 8, right - left, 17), 3, theme.raised, None)
                choices = (tr("leader epoch {epoch}").format(epoch=epoch.number), tr("epoch {epoch}").format(epoch=epoch.number))
                words = next((choice for choice in (*choices, str(epoch.number)) if text_width(choice, self._font) + 10 < right - left), "")
                self._draw_label(left + 7, 16.5, words, theme.muted)
        middle, width = AXIS_HEIGHT - MARKS_RISE - LINE_HEIGHT + 1, text_width(format_offset(axis.end), font)
        for offset in axis.ticks(width if axis.has_cells else max(width, TICKS_APART_MIN)):
            x = axis.x_of(offset) + (axis.step / 2 if axis.has_cells else 0)
            if x + width / 2 < self._area.right() and room.is_free(1, x - width / 2, width):
                draw_text(painter, line_rect(x - width / 2, middle, width), format_offset(offset), font, theme.muted, CENTRE, elide=False)
                if not axis.has_cells and room.is_free(0, x, 1):
                    painter.fillRect(QRectF(round(x), middle + 8, 1, MARKS_RISE + 4), colour(theme.line))
