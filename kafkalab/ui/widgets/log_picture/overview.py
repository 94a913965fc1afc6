"""The overview strip below the log view, which shows the whole log, its segments and the visible range."""

from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtGui import QMouseEvent, QPainter, QPaintEvent
from PySide6.QtWidgets import QSizePolicy, QWidget

from kafkalab.ui.language import tr
from kafkalab.ui.model.log_view.geometry import Axis
from kafkalab.ui.model.log_view.lanes import RecordKind
from kafkalab.ui.theme.painter import Painter
from kafkalab.ui.theme.plain_text import visible_lines
from kafkalab.ui.widgets.figures.painting import measure_text, paint
from kafkalab.ui.widgets.figures.shapes import Box, Panel
from kafkalab.ui.widgets.log_picture.drawing import strip_axis
from kafkalab.ui.widgets.log_picture.view import LogPicture
from kafkalab.ui.widgets.log_strip.strip import LogStrip

HEIGHT: Final = 22
FRAME_WIDTH_MIN: Final = 6.0
FRAME_OPACITY: Final = 0.16


class Overview(QWidget):
    """An overview bar that shows the entire log for the selected row. The user can scroll the log view by clicking or dragging in the bar,
    or with the navigation keys.
    """

    def __init__(self, picture: LogPicture) -> None:
        super().__init__()
        self._picture = picture
        self._strip: LogStrip | None = None
        self._laid_out: object = None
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
        placement = self._picture.current
        axis = self._axis()
        if placement is None or axis is None:
            return
        line = Box(0, 0, self.width(), HEIGHT)
        if self._strip is None or self._laid_out != (placement.lane, axis):
            self._strip = LogStrip(placement.lane, strip_axis(axis), line, measure_text, {}, is_quiet=True)
            self._laid_out = (placement.lane, axis)
        figures = list(self._strip.figures)
        replicas = [other.lane for other in self._picture.lanes if other.lane.partition == placement.lane.partition]
        for span in (span for lane in replicas for span in lane.spans):
            if span.kind in (RecordKind.LOST, RecordKind.DOUBLED) and (span.is_gone or span not in placement.lane.spans):
                figures.append(Panel(self._strip.box_of(span.first, span.end)._replace(y=HEIGHT - 5, height=4), "error", "", 0))
        width = max(FRAME_WIDTH_MIN, axis.x_of(placement.axis.end) - axis.x_of(placement.axis.first))
        frame = line._replace(x=min(axis.x_of(placement.axis.first), axis.right - width), width=width)
        figures += [Panel(frame, "accent", "", 3, opacity=FRAME_OPACITY), Panel(frame, "", "accent", 3, 1.5)]
        with Painter(self) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            paint(painter, figures, self._picture.theme)

    def mousePressEvent(self, event: QMouseEvent) -> None:
        self.mouseMoveEvent(event)

    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        placement, axis = self._picture.current, self._axis()
        if placement is not None and axis is not None and event.buttons() & Qt.MouseButton.LeftButton:
            x = event.position().x()
            # One pixel can represent millions of offsets, so snap the last pixel to the end of the log.
            middle = axis.end if x >= axis.right - 1 else axis.offset_at(x)
            self._picture.move_by(middle - placement.axis.span // 2 - placement.axis.first)
