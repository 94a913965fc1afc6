"""Draws a store's windows on an event-time axis. The keys and the axis stay in view while the windows scroll."""

from typing import Final

from PySide6.QtCore import QPointF, QRectF, QSizeF, Qt, Signal
from PySide6.QtGui import QPainter

from kafkalab.records.streams.results import LateRecord, StoreEntry, StorePartition
from kafkalab.records.streams.wording import event_time
from kafkalab.ui.features.streams.store.axis import GAP_WIDTH, TimeAxis
from kafkalab.ui.features.streams.store.layout import LABEL_WIDTH, LANE_HEIGHT, LATE_HEIGHT, KeyRow, WindowLayout, has_times, lay_out
from kafkalab.ui.features.streams.store.words import entry_words, state_words
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.diagnoses.notice import NoticeAction
from kafkalab.ui.theme import tokens
from kafkalab.ui.theme.fonts import ui_font
from kafkalab.ui.theme.plain_text import visible
from kafkalab.ui.widgets.painting import CENTRE, RIGHT, colour, draw_name, draw_text, line_rect, pen, ring, rounded, text_width
from kafkalab.ui.widgets.regions import HitRegion, Shape
from kafkalab.ui.widgets.scrolled import ScrolledPicture

KEYS_WIDTH: Final = 120
MARGIN: Final = 10
END_MARGIN: Final = 34
HEAD: Final = 22
FOOT: Final = 20
DOT_RADIUS: Final = 3.5
PLOT_ORIGIN: Final = QPointF(KEYS_WIDTH + MARGIN, HEAD)


class WindowsPicture(ScrolledPicture):
    chosen = Signal(object)
    """Emits the :class:`StoreEntry` or :class:`LateRecord` that the user has clicked."""

    def __init__(self, model: ClusterModel) -> None:
        super().__init__(model, tr("Windows by key"))
        self.setMinimumHeight(HEAD + LANE_HEIGHT + FOOT)
        self.partition = StorePartition(0)
        self.placed: WindowLayout | None = None
        self.stream_time_label = ""
        self.chosen_late: LateRecord | None = None
        self._size_ms: int | None = None

    def show_partition(self, partition: StorePartition, size_ms: int | None) -> None:
        if partition == self.partition and size_ms == self._size_ms:
            self.invalidate()
            return
        self.partition = partition
        self._size_ms = size_ms
        self.content_changed()

    def content_changed(self) -> None:
        """Keep the latest windows in view, unless the user has scrolled back."""
        was_at_end = self.across.value() == self.across.maximum()
        super().content_changed()
        if was_at_end:
            self.across.setValue(self.across.maximum())

    def measure(self) -> QSizeF:
        if not has_times(self.partition):
            self.placed = None
            return QSizeF(0, 0)
        margins = PLOT_ORIGIN.x() + END_MARGIN
        self.placed = lay_out(self.partition, self._size_ms, self.width() / self.scale - margins)
        return QSizeF(self.placed.width + margins, HEAD + self.placed.rows[-1].bottom + FOOT)

    def draw_content(self, painter: QPainter, in_sight: QRectF) -> None:
        painter.fillRect(in_sight, colour(self.theme.panel))
        if self.placed is None:
            return
        painter.translate(PLOT_ORIGIN)
        plot = in_sight.translated(-PLOT_ORIGIN).adjusted(KEYS_WIDTH, HEAD, 0, -FOOT)
        self._draw_axis(painter, self.placed.axis, plot)
        for row in self.placed.rows:
            if row.top < plot.bottom() and row.bottom > plot.top():
                self._draw_row(painter, row, self.placed.axis, plot)
        self._draw_stream_time(painter, self.placed.axis, plot)

    def draw_overlay(self, painter: QPainter) -> None:
        if self.hasFocus() and (region := self.focused_region()) is not None:
            ring(painter, region.rect, tokens.RADIUS_CHIP, self.theme)

    def _act(self, action: NoticeAction) -> None:
        self.chosen.emit(action.subject)

    def _draw_axis(self, painter: QPainter, axis: TimeAxis, plot: QRectF) -> None:
        font = ui_font(tokens.FONT_SECONDARY_PX)
        muted = self.theme.muted
        middle = plot.bottom() + FOOT / 2
        draw_text(painter, line_rect(plot.left() - KEYS_WIDTH, plot.top() - HEAD / 2, KEYS_WIDTH), tr("Key"), font, muted)
        draw_text(painter, line_rect(plot.left() - KEYS_WIDTH, middle, KEYS_WIDTH), tr("event time"), font, muted)
        shown_day = ""
        for time_ms in axis.ticks(plot.left(), plot.right() - END_MARGIN + 1):
            x = axis.x(time_ms)
            painter.setPen(pen(self.theme.line))
            painter.drawLine(QPointF(x, plot.top()), QPointF(x, plot.bottom()))
            whole = event_time(time_ms)
            day, _, clock = whole.rpartition(" ")
            draw_text(painter, line_rect(x, middle, 0), clock if day == shown_day else whole, font, muted, CENTRE, elide=False)
            shown_day = day
        for stretch in axis.stretches[1:]:
            gap = QRectF(stretch.left - GAP_WIDTH, plot.top(), GAP_WIDTH, plot.height())
            painter.fillRect(gap.intersected(plot), colour(self.theme.bg))
            if plot.contains(gap.center()):
                draw_text(painter, gap, "…", ui_font(tokens.FONT_TITLE_PX), muted, CENTRE)

    def _draw_stream_time(self, painter: QPainter, axis: TimeAxis, plot: QRectF) -> None:
        font = ui_font(tokens.FONT_SECONDARY_PX, semibold=True)
        time_ms = self.partition.stream_time_ms
        x = plot.right() if time_ms is None else axis.x(time_ms)
        tone = self.theme.muted if time_ms is None else self.theme.accent
        if plot.left() <= x < plot.right():
            painter.setPen(pen(tone, tokens.STROKE_RING, alpha=170))
            painter.drawLine(QPointF(x, plot.top() - 4), QPointF(x, plot.bottom()))
        width = text_width(self.stream_time_label, font) + 2
        left = max(plot.left(), min(x - width / 2, plot.right() - width))
        draw_text(painter, line_rect(left, plot.top() - HEAD / 2 - 2, width), self.stream_time_label, font, tone)

    def _draw_row(self, painter: QPainter, row: KeyRow, axis: TimeAxis, plot: QRectF) -> None:
        painter.save()
        painter.setClipRect(plot.adjusted(-KEYS_WIDTH, 0, 0, 0))
        top = max(row.top, min(plot.top(), row.bottom - LANE_HEIGHT))
        name = QRectF(plot.left() - KEYS_WIDTH, top, KEYS_WIDTH - MARGIN, min(LANE_HEIGHT, row.bottom - row.top))
        if row.key is None:
            draw_text(painter, name, tr("key not known"), ui_font(), self.theme.muted)
        else:
            draw_name(painter, name, row.key, ui_font(semibold=True), self.theme.text)
        painter.setClipRect(plot)
        for placed in row.items:
            height = LATE_HEIGHT if isinstance(placed.item, LateRecord) else LANE_HEIGHT - 3
            rect = QRectF(placed.left, placed.top, placed.right - placed.left, height)
            if not rect.intersects(plot):
                continue
            if isinstance(placed.item, LateRecord):
                self._draw_late(painter, placed.item, rect)
            else:
                self._draw_entry(painter, placed.item, rect, axis)
            self._add_region(placed.item, rect.intersected(plot))
        painter.restore()

    def _draw_entry(self, painter: QPainter, entry: StoreEntry, rect: QRectF, axis: TimeAxis) -> None:
        theme = self.theme
        is_held = entry.state == "held"
        width = 0.0 if entry.end_ms is None else axis.x(entry.end_ms) - rect.left()
        dashes = (4.0, 3.0) if is_held else ()
        if width > 2 * DOT_RADIUS:
            box = QRectF(rect.left() + 1, rect.top(), width - 2, rect.height())
            if width < LABEL_WIDTH:
                box.setTop(rect.center().y() + 2)
            rounded(painter, box, tokens.RADIUS_CHIP, theme.panel if is_held else theme.selection, pen(theme.accent, dashes=dashes))
        else:
            painter.setPen(pen(theme.muted, tokens.STROKE_RING, dashes))
            painter.drawLine(rect.topLeft(), rect.bottomLeft())
        self._draw_labels(
            painter, entry, line_rect(rect.left() + 8, rect.top() + 12, rect.width() - 16), axis, has_box=width >= LABEL_WIDTH
        )
        painter.setPen(Qt.PenStyle.NoPen)
        painter.setBrush(colour(theme.accent))
        for time_ms in entry.times_ms:
            painter.drawEllipse(QPointF(axis.x(time_ms), rect.bottom() - 9), DOT_RADIUS, DOT_RADIUS)

    def _draw_labels(self, painter: QPainter, entry: StoreEntry, line: QRectF, axis: TimeAxis, *, has_box: bool) -> None:
        small = ui_font(tokens.FONT_SECONDARY_PX)
        large = ui_font(tokens.FONT_PROSE_PX, semibold=True)
        value = entry.value or ""
        state = state_words(entry)
        value_width = text_width(value, large) + 2
        state_width = text_width(state, small) + 6
        if self.partition.stream_time_ms is not None:
            # Move a value out from under the line of the stream time, if there is room.
            after_line = axis.x(self.partition.stream_time_ms) + 4
            if line.left() < after_line < min(line.left() + value_width + 6, line.right() - value_width - state_width):
                line.setLeft(after_line)
        if not has_box:
            line.setWidth(min(line.width(), value_width + state_width))
        draw_text(painter, line.adjusted(0, 0, -state_width, 0), value, large, self.theme.text)
        draw_text(painter, line, state, small, self.theme.muted if entry.state == "held" else self.theme.ok, RIGHT)

    def _draw_late(self, painter: QPainter, late: LateRecord, rect: QRectF) -> None:
        font = ui_font(tokens.FONT_SECONDARY_PX, semibold=late == self.chosen_late)
        draw_text(painter, line_rect(rect.left(), rect.center().y(), 0), "✕", font, self.theme.warn, CENTRE, elide=False)
        text = tr("offset {offset}: dropped").format(offset=late.record.offset)
        draw_text(painter, rect.adjusted(MARGIN, 0, 0, 0), text, font, self.theme.warn)

    def _add_region(self, item: StoreEntry | LateRecord, rect: QRectF) -> None:
        text = visible(tr_message(item.explanation) if isinstance(item, LateRecord) else entry_words(item))
        action = NoticeAction(text, "record", Link.cluster(), item)
        self.regions.add(HitRegion(self.on_screen(rect.translated(PLOT_ORIGIN)), action.link, Shape.CHIP, text, lambda: text, action))
