"""Draws the records of a trace and their readers next to a time axis. The ledger's ranges are unrelated, so they get no axis."""

from bisect import bisect_right
from collections.abc import Callable, Sequence
from itertools import accumulate, starmap, zip_longest
from typing import Final, cast

from PySide6.QtCore import QPoint, QPointF, QRectF, QSizeF, Qt, Signal
from PySide6.QtGui import QContextMenuEvent, QKeyEvent, QMouseEvent, QPainter

from kafkalab.analysis.trace.previews import PreviewField
from kafkalab.analysis.trace.results import TracedRecord
from kafkalab.ui.features.trace.axis import Axis
from kafkalab.ui.features.trace.ledger_rows import ledger_table
from kafkalab.ui.features.trace.preview import draw_preview
from kafkalab.ui.features.trace.rows import Row, table_of
from kafkalab.ui.itemmodels.traced_records import ShownReader
from kafkalab.ui.language import tr
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.diagnoses.notice import NoticeAction
from kafkalab.ui.theme.fonts import ui_font
from kafkalab.ui.theme.tokens import DOCK_PADDING, FONT_PROSE_PX, FONT_SECONDARY_PX, RADIUS_CARD, STROKE_CARD
from kafkalab.ui.widgets.basic import announce
from kafkalab.ui.widgets.painting import CENTRE, colour, draw_name, draw_text, line_rect, pen, rounded, text_width
from kafkalab.ui.widgets.regions import HitRegion, Shape
from kafkalab.ui.widgets.scrolled import ScrolledPicture

AXIS_HEIGHT, RECORD_HEIGHT, READER_HEIGHT, GAP = 28, 46, 24, 12
LEFT: Final = DOCK_PADDING + 12
READER_LEFT: Final = LEFT + 28
NAME_WIDTH_MAX: Final = 220
TEXT_SHARE_MAX: Final = 0.66
"""The part of the width that the texts may take from the time axis."""
TITLE_SHARE_MAX: Final = 0.3
"""The part of the width up to which the previews are aligned behind the longest title."""
DOT_RADIUS: Final = 5
CHOOSE: Final = "trace.choose"


def _band_height(row: Row) -> int:
    return READER_HEIGHT if row.is_nested else RECORD_HEIGHT


def _height(row: Row, following: Row | None) -> int:
    gap = 0 if following is not None and following.is_nested else GAP
    return _band_height(row) + READER_HEIGHT * (len(row.readers) or bool(row.no_readers)) + gap


class TracePicture(ScrolledPicture):
    """The arrow keys select a record, and Return opens it.

    :param columns_of: returns the columns of a record that is on the screen.
    """

    record_chosen = Signal()
    record_opened = Signal()
    menu_requested = Signal(QPoint)

    def __init__(self, model: ClusterModel, columns_of: Callable[[TracedRecord], Sequence[PreviewField]] = lambda record: ()) -> None:
        super().__init__(model, tr("Traced records"))
        self._columns_of = columns_of
        self.rows: Sequence[Row] = ()
        self._index: int | None = None
        self._has_axis = True
        self._tops = [AXIS_HEIGHT]
        self._name_width = self._text_right = 0.0
        self._preview_left = 0.0
        self._axis = Axis(0, 1, 0, 1)

    @property
    def chosen(self) -> Row | None:
        """The selected record."""
        return None if self._index is None else self.rows[self._index]

    def show_rows(self, rows: Sequence[Row]) -> None:
        if rows == self.rows:
            return
        key = None if self.chosen is None else self.chosen.key
        self.rows = rows
        self._index = None if key is None else next((index for index, row in enumerate(rows) if row.key == key), None)
        self._has_axis = not rows or rows[0].entry is None
        self._tops = list(accumulate(starmap(_height, zip_longest(rows, rows[1:])), initial=AXIS_HEIGHT if self._has_axis else GAP))
        self.content_changed()
        if key is not None and self._index is None:
            self.choose(None)

    def choose(self, index: int | None) -> None:
        """Select a record and scroll to it, or clear the selection."""
        self._index = index
        self.setAccessibleDescription("" if index is None else self.shown_row(index).description)
        if index is not None:
            announce(self, self.accessibleDescription())
            top, bottom = (self._tops[index] - AXIS_HEIGHT) * self.scale, self._tops[index + 1] * self.scale
            self.down.setValue(round(min(max(self.down.value(), bottom - self.height()), top)))
        self.invalidate()
        self.record_chosen.emit()

    def shown_row(self, index: int) -> Row:
        """Return a row as it is drawn."""
        row = self.rows[index]
        if row.entry is not None:
            return row
        return row.with_columns(self._columns_of(row.record) if row.is_in_log else ())

    def facts(self) -> tuple[list[str], list[list[str]]]:
        return table_of(self.rows) if self._has_axis else ledger_table(self.rows)

    # --- drawing -------------------------------------------------------------------------------

    def measure(self) -> QSizeF:
        width, small, strong = self.width() / self.scale, ui_font(FONT_SECONDARY_PX), ui_font(FONT_PROSE_PX, semibold=True)
        if not self._has_axis:
            self._text_right = width - GAP
            return QSizeF(0, self._tops[-1])
        readers, text_max = [shown for row in self.rows for shown in row.readers], width * TEXT_SHARE_MAX
        names = max((text_width(shown.label, ui_font()) for shown in readers), default=0)
        self._name_width = min(names + 1, NAME_WIDTH_MAX, text_max / 3)
        rights = [self._words_left + text_width(shown.words, ui_font()) for shown in readers]
        for row in self.rows:
            title = text_width(row.record.topic, strong) + GAP + text_width(row.mark, ui_font())
            rights += (
                LEFT + title,
                LEFT + text_width(row.with_columns(()).place, small),
                READER_LEFT + text_width(row.no_readers, ui_font()),
            )
        topics = max((text_width(row.record.topic, strong) for row in self.rows), default=0)
        self._preview_left = LEFT + min(topics, width * TITLE_SHARE_MAX) + 2 * GAP
        self._text_right = min(max(rights, default=0) + 2, text_max)
        self._axis = Axis.of((row.timed for row in self.rows), self._text_right + 2 * GAP, width - 3 * GAP)
        return QSizeF(0, self._tops[-1])

    @property
    def _words_left(self) -> float:
        return READER_LEFT + self._name_width + GAP

    def draw_content(self, painter: QPainter, in_sight: QRectF) -> None:
        theme = self.theme
        ticks = self._axis.ticks() if self._has_axis else []
        painter.setPen(pen(theme.line))
        for x, _ in ticks:
            painter.drawLine(
                QPointF(round(x) + 0.5, in_sight.top()), QPointF(round(x) + 0.5, min(in_sight.bottom(), self._tops[-1] - GAP / 2))
            )
        first = max(bisect_right(self._tops, in_sight.top()) - 1, 0)
        for index in range(first, min(bisect_right(self._tops, in_sight.bottom()), len(self.rows))):
            self._draw_row(painter, index, in_sight.width())
        if not self._has_axis:
            return
        painter.fillRect(QRectF(0, in_sight.top(), in_sight.width(), AXIS_HEIGHT - 2), colour(theme.bg))
        for x, text in ticks:
            draw_text(painter, line_rect(x - 40, in_sight.top() + 14, 80), text, ui_font(FONT_SECONDARY_PX), theme.muted, CENTRE)
        self._draw_legend(painter, in_sight.top() + 14)

    def _draw_legend(self, painter: QPainter, y: float) -> None:
        font, tone, x = ui_font(FONT_SECONDARY_PX), self.theme.muted, float(LEFT)
        words = tr("written", "a legend"), tr("fetched", "a legend"), tr("committed", "a legend")
        widths = [text_width(word, font) + 2 * GAP for word in words]
        if x + sum(widths) > self._axis.left - GAP:
            return
        self._draw_dot(painter, QPointF(x + 4, y), 4, tone, is_hollow=False)
        rounded(painter, QRectF(x + widths[0], y - 4, 8, 8), 2, tone, None)
        self._draw_dot(painter, QPointF(x + widths[0] + widths[1] + 4, y), 3, tone, is_hollow=True)
        for word, width in zip(words, widths, strict=True):
            draw_text(painter, line_rect(x + GAP, y, width), word, font, tone)
            x += width

    def _draw_row(self, painter: QPainter, index: int, width: float) -> None:
        theme = self.theme
        row = self.shown_row(index)
        top = self._tops[index]
        band = QRectF(DOCK_PADDING, top, width - DOCK_PADDING, _band_height(row))
        if index == self._index:
            rounded(painter, band, RADIUS_CARD, theme.selection, None)
        elif self._has_axis:
            # The preview runs across the time axis, whose lines would strike through it.
            painter.fillRect(QRectF(0, top - GAP / 2 + 1, width, 24 + GAP / 2), colour(theme.bg))
        if row.is_nested:
            fields = PreviewField(tr("offset"), row.offsets), *row.preview
            draw_preview(painter, line_rect(READER_LEFT, band.center().y(), self._text_right - READER_LEFT), fields, theme)
        else:
            self._draw_head(painter, row, top, width)
        link = Link.topic(row.record.topic)
        choose = NoticeAction(row.record.topic, CHOOSE, link, row.key)
        whole = QRectF(band.topLeft(), QSizeF(band.width(), self._tops[index + 1] - top))
        self.regions.add(HitRegion(self.on_screen(whole), link, Shape.CARD, row.description, lambda: row.tip, choose))
        y = band.bottom() + READER_HEIGHT / 2
        if row.no_readers:
            draw_text(painter, line_rect(READER_LEFT, y, self._text_right - READER_LEFT), row.no_readers, ui_font(), theme.muted)
        for number, shown in enumerate(row.readers):
            self._draw_reader(painter, row, shown, y + number * READER_HEIGHT, choose)
        if index + 1 < len(self.rows) and self.rows[index + 1].is_nested:
            return
        painter.setPen(pen(theme.line))
        bottom = self._tops[index + 1] - GAP / 2 + 0.5
        painter.drawLine(QPointF(DOCK_PADDING, bottom), QPointF(width, bottom))

    def _draw_head(self, painter: QPainter, row: Row, top: float, width: float) -> None:
        theme = self.theme
        room = self._text_right - LEFT
        record, tone, strong = row.record, theme.tone(row.tone), ui_font(FONT_PROSE_PX, semibold=True)
        mark_width = min(text_width(row.mark, ui_font()) + GAP, room * 0.6) if row.mark else 0
        title_width = min(text_width(record.topic, strong) + 1, room - mark_width)
        draw_name(painter, line_rect(LEFT, top + 15, title_width), record.topic, strong, theme.text)
        draw_text(painter, line_rect(LEFT + title_width + GAP, top + 15, room - title_width - GAP), row.mark, ui_font(), tone)
        left = max(self._preview_left, LEFT + title_width + mark_width + GAP)
        draw_preview(painter, line_rect(left, top + 15, width - GAP - left), row.preview, theme)
        draw_text(painter, line_rect(LEFT, top + 33, room), row.place, ui_font(FONT_SECONDARY_PX), theme.muted)
        if self._has_axis and record.at_ms >= 0:
            is_gone = record.is_lost or record.transaction == "aborted"
            self._draw_dot(painter, QPointF(self._axis.x(record.at_ms), top + 35), DOT_RADIUS, tone, is_hollow=is_gone)

    def _draw_reader(self, painter: QPainter, row: Row, shown: ShownReader, y: float, choose: NoticeAction) -> None:
        theme, tone = self.theme, self.theme.tone(shown.tone)
        painter.setPen(pen(theme.muted))
        painter.drawPolyline([QPointF(LEFT + 10.5, y - 6), QPointF(LEFT + 10.5, y + 0.5), QPointF(LEFT + 20, y + 0.5)])
        name = line_rect(READER_LEFT, y, self._name_width)
        draw_name(painter, name, shown.label, ui_font(), theme.text)
        draw_text(painter, line_rect(self._words_left, y, self._text_right - self._words_left), shown.words, ui_font(), tone)
        self._draw_bar(painter, row, shown, y)
        line = line_rect(DOCK_PADDING, y, self._axis.right, READER_HEIGHT)
        tip = "\n".join(filter(None, (shown.label, shown.words, shown.tip)))
        self.regions.add(HitRegion(self.on_screen(line), choose.link, Shape.TEXT, shown.label, lambda: tip, choose))
        if shown.link is not None:
            show = NoticeAction(shown.label, "show", shown.link)
            self.regions.add(HitRegion(self.on_screen(name), shown.link, Shape.TEXT, shown.label, lambda: tip, show))

    def _draw_bar(self, painter: QPainter, row: Row, shown: ShownReader, y: float) -> None:
        """Draw a dotted line for the wait until the fetch, a bar from the fetch to a failure, and a line with a ring for the commit."""
        axis, reader, tone = self._axis, shown.reader, self.theme.tone(shown.tone)
        if (start_ms := reader.failed_ms if reader.fetched_ms is None else reader.fetched_ms) is None:
            return
        start = axis.x(start_ms)
        end = start if reader.failed_ms is None else max(axis.x(reader.failed_ms), start)
        if row.record.at_ms >= 0:
            painter.setPen(pen(self.theme.muted, 1.0, (2.0, 3.0)))
            painter.drawLine(QPointF(axis.x(row.record.at_ms), y), QPointF(start, y))
        if start_ms > axis.end_ms:
            self._draw_beyond(painter, start, y, tone)
            return
        if reader.failed_ms is None and reader.committed_ms is not None and axis.covers(reader.committed_ms):
            commit = QPointF(axis.x(reader.committed_ms), y)
            painter.setPen(pen(tone))
            painter.drawLine(QPointF(end, y), commit)
            self._draw_dot(painter, commit, 3, tone, is_hollow=True)
        elif reader.failed_ms is None and reader.late_commit_ms is not None:
            painter.setPen(pen(tone))
            painter.drawLine(QPointF(end, y), QPointF(axis.right, y))
            self._draw_beyond(painter, axis.right, y, tone)
        rounded(painter, QRectF(start - 4, y - 4, end - start + 8, 8), 2, tone, None)

    def _draw_beyond(self, painter: QPainter, x: float, y: float, tone: str) -> None:
        """Draw the arrowhead for a time after the end of the axis."""
        painter.setPen(pen(tone, STROKE_CARD))
        painter.drawPolyline([QPointF(x + 6, y - 4), QPointF(x + 11, y), QPointF(x + 6, y + 4)])

    def _draw_dot(self, painter: QPainter, center: QPointF, radius: float, tone: str, *, is_hollow: bool) -> None:
        painter.setPen(pen(tone, STROKE_CARD))
        painter.setBrush(colour(self.theme.bg if is_hollow else tone))
        painter.drawEllipse(center, radius - 0.5, radius - 0.5)

    def draw_overlay(self, painter: QPainter) -> None:
        if self.hasFocus() and (index := self._index) is not None:
            height = _band_height(self.rows[index])
            band = self.on_screen(QRectF(DOCK_PADDING, self._tops[index], self.width() / self.scale - DOCK_PADDING, height))
            painter.setClipRect(QRectF(0, (self._tops[0] - 2) * self.scale, self.width(), self.height()))
            rounded(painter, band, RADIUS_CARD, None, pen(self.theme.accent))

    # --- input ---------------------------------------------------------------------------------

    def _act(self, action: NoticeAction) -> None:
        if action.action != CHOOSE:
            super()._act(action)
        elif action.subject in (keys := [row.key for row in self.rows]):
            self.choose(keys.index(cast("tuple[object, ...]", action.subject)))

    def mouseDoubleClickEvent(self, event: QMouseEvent) -> None:
        if self._pressed is not None and self.chosen is not None:
            self.record_opened.emit()

    def contextMenuEvent(self, event: QContextMenuEvent) -> None:
        if event.reason() is not QContextMenuEvent.Reason.Keyboard:
            index = bisect_right(self._tops, (event.pos().y() + self.down.value()) / self.scale) - 1
            if not 0 <= index < len(self.rows):
                return
            self.choose(index)
        if self.chosen is not None:
            self.menu_requested.emit(event.globalPos())

    def keyPressEvent(self, event: QKeyEvent) -> None:
        key, index, count = Qt.Key(event.key()), self._index, len(self.rows)
        page = max(int(self.height() / self.scale * count / self._tops[-1]), 1)
        steps = {Qt.Key.Key_Down: 1, Qt.Key.Key_Up: -1, Qt.Key.Key_PageDown: page, Qt.Key.Key_PageUp: -page, Qt.Key.Key_Space: 0}
        steps |= {Qt.Key.Key_End: count, Qt.Key.Key_Home: -count}
        if key in steps and count:
            start = (-1 if steps[key] else 0) if index is None else index
            self.choose(min(max(start + steps[key], 0), count - 1))
        elif key in (Qt.Key.Key_Return, Qt.Key.Key_Enter) and index is not None:
            self.record_opened.emit()
        else:
            event.ignore()
