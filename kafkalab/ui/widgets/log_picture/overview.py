"""The overview strip below the log view, which shows the whole log, its segments and the visible range."""

from __future__ import annotations

from math import ceil
from typing import Final

from PySide6.QtCore import QRectF, Qt
from PySide6.QtGui import QMouseEvent, QPainter, QPaintEvent
from PySide6.QtWidgets import QSizePolicy, QWidget

from kafkalab.ui.language import tr
from kafkalab.ui.model.log_view.geometry import Axis
from kafkalab.ui.model.log_view.lanes import RecordKind, segment_words
from kafkalab.ui.theme.fonts import ui_font
from kafkalab.ui.theme.formats import format_offset
from kafkalab.ui.theme.painter import Painter
from kafkalab.ui.theme.plain_text import visible_lines
from kafkalab.ui.theme.tokens import FONT_SECONDARY_PX
from kafkalab.ui.widgets.log_picture.drawing import BAR_WIDTH_MIN, SEGMENT_WIDTH_MIN
from kafkalab.ui.widgets.log_picture.view import LogPicture
from kafkalab.ui.widgets.painting import colour, draw_text, pen, rounded, text_width

HEIGHT: Final = 22
FRAME_WIDTH_MIN: Final = 6.0
TEETH_APART: Final = 3


class Overview(QWidget):
    """An overview bar that shows the entire log for the selected row. The user can scroll the log view by clicking or dragging in the bar,
    or with the navigation keys.
    """

    def __init__(self, picture: LogPicture) -> None:
        super().__init__()
        self._picture = picture
        picture.redrawn.connect(self.update)
        self.setFixedHeight(HEIGHT)
        self.setMinimumWidth(60)
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Fixed)
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        self.setAccessibleName(tr("Log overview"))
        self.setToolTip(visible_lines(tr("Overview of the log and its segments. Click or drag to scroll the log view.")))

    def _axis(self) -> Axis | None:
        if (placement := self._picture.current) is None:
            return None
        log = self._picture.scene.logs[placement.lane.partition]
        return Axis(log.start, max(1, log.stop - log.start), 0.0, self.width())

    def paintEvent(self, event: QPaintEvent) -> None:
        placement, axis, theme, font = self._picture.current, self._axis(), self._picture.theme, ui_font(FONT_SECONDARY_PX)
        if placement is None or axis is None:
            return
        with Painter(self) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            rounded(painter, QRectF(self.rect()), 3, theme.raised, pen(theme.line))
            width = max(FRAME_WIDTH_MIN, axis.x_of(placement.axis.end) - axis.x_of(placement.axis.first))
            frame = QRectF(min(axis.x_of(placement.axis.first), axis.right - width), 0, width, HEIGHT)
            rounded(painter, frame, 3, theme.selection, None)
            wide = placement.lane.wide_segments(axis.first, axis.end, ceil(SEGMENT_WIDTH_MIN / axis.step))
            # If the segments are too narrow for their boundaries to be drawn individually, draw evenly spaced ticks instead.
            for tooth in {axis.x_of(segment.base_offset) // TEETH_APART for segment in set(placement.lane.segments).difference(wide)}:
                painter.fillRect(QRectF(tooth * TEETH_APART, 1, 1, HEIGHT / 2), colour(theme.off))
            for segment in wide:
                left = round(axis.x_of(segment.base_offset))
                room = QRectF(left + 6, 0, axis.x_of(segment.end_offset) - left - 8, HEIGHT)
                if left:
                    painter.fillRect(QRectF(left, 1, 1, HEIGHT - 2), colour(theme.off))
                if room.width() > HEIGHT:
                    # Do not show the active segment's size. It is updated later than the log size on the same page, so the two would appear
                    # inconsistent.
                    choices = (tr("active segment") if segment.is_active else segment_words(segment), format_offset(segment.base_offset))
                    draw_text(
                        painter,
                        room,
                        next((choice for choice in choices if text_width(choice, font) <= room.width()), ""),
                        font,
                        theme.muted,
                    )
            if placement.lane.omitted:
                draw_text(
                    painter,
                    QRectF(6, 0, axis.x_of(placement.lane.segments[0].base_offset) - 8, HEIGHT),
                    placement.lane.omitted,
                    font,
                    theme.muted,
                )
            for span in (
                span for other in self._picture.lanes if other.lane.partition == placement.lane.partition for span in other.lane.spans
            ):
                if span.kind in (RecordKind.LOST, RecordKind.DOUBLED):
                    width = max(BAR_WIDTH_MIN, axis.x_of(span.end) - axis.x_of(span.first))
                    painter.fillRect(QRectF(min(axis.x_of(span.first), axis.right - width), HEIGHT - 5, width, 4), colour(theme.error))
            rounded(painter, frame, 3, None, pen(theme.accent, 1.5))

    def mousePressEvent(self, event: QMouseEvent) -> None:
        self.mouseMoveEvent(event)

    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        placement, axis = self._picture.current, self._axis()
        if placement is not None and axis is not None and event.buttons() & Qt.MouseButton.LeftButton:
            x = event.position().x()
            # One pixel can represent millions of offsets, so snap the last pixel to the end of the log.
            middle = axis.end if x >= axis.right - 1 else axis.offset_at(x)
            self._picture.move_by(middle - placement.axis.span // 2 - placement.axis.first)
