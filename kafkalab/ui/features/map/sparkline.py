"""A sparkline widget for the cluster's traffic rates."""

from collections.abc import Sequence

from PySide6.QtCore import QPointF, QSize, Qt
from PySide6.QtGui import QColor, QPainter, QPaintEvent, QPen, QPolygonF
from PySide6.QtWidgets import QWidget

from kafkalab.ui.theme.painter import Painter
from kafkalab.ui.theme.style import applied_theme

WIDTH = 88
HEIGHT = 22
POINTS_MAX = 60
HEADROOM = 1.3


class Sparkline(QWidget):
    """Plots the most recent samples, scaled to the largest displayed value."""

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._values: list[float] = []
        self.setFixedSize(WIDTH, HEIGHT)

    def set_values(self, values: Sequence[float]) -> None:
        """Plot the most recent entries in ``values``."""
        latest = list(values)[-POINTS_MAX:]
        if latest != self._values:
            self._values = latest
            self.update()

    def sizeHint(self) -> QSize:
        return QSize(WIDTH, HEIGHT)

    def paintEvent(self, event: QPaintEvent) -> None:
        if not self._values:
            return
        painter = Painter(self)
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        painter.setPen(QPen(QColor(applied_theme().accent), 1.5, Qt.PenStyle.SolidLine, Qt.PenCapStyle.RoundCap, Qt.PenJoinStyle.BevelJoin))
        top, foot = 3.0, self.height() - 3.0
        highest = max(self._values) * HEADROOM or 1.0
        # The newest sample is at the right edge.
        step = (self.width() - 4) / (POINTS_MAX - 1)
        left = self.width() - 2 - step * (len(self._values) - 1)
        points = [QPointF(left + step * place, foot - (foot - top) * value / highest) for place, value in enumerate(self._values)]
        if len(points) == 1:
            points.insert(0, QPointF(left - step, points[0].y()))
        painter.drawPolyline(QPolygonF(points))
