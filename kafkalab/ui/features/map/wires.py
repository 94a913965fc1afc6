"""Draws the connection lines in the cluster view, and the animated dots that move along them to show traffic."""

from dataclasses import dataclass
from functools import lru_cache
from math import log10
from typing import Final

from PySide6.QtCore import QLineF, QPointF, QRectF, Qt
from PySide6.QtGui import QPainter, QPainterPath, QPen, QPolygonF

from kafkalab.ui.theme.fonts import symbol_font
from kafkalab.ui.theme.tokens import Theme
from kafkalab.ui.widgets.painting import CENTRE, colour, pen

DOT_PX: Final = 6.0
DOT_SPACING_PX: Final = 72.0
ARROW_PX: Final = 10.0
RATE_BASE: Final = 10_000.0
WIDTH_MAX: Final = 6.0
SPEED_MIN: Final = 24.0
SPEED_MAX: Final = 150.0
CROSS_AT: Final = 0.56
PATHS_KEPT_MAX: Final = 512


def wire_width(rate: float) -> float:
    """Return the width of a connection line in pixels: 1 + log10(bytes per second / 10⁴), capped at 6. The width is rounded to half pixels
    to avoid flicker.
    """
    if rate <= RATE_BASE:
        return 1.0
    return min(round((1.0 + log10(rate / RATE_BASE)) * 2) / 2, WIDTH_MAX)


Point = tuple[float, float]


@dataclass(frozen=True, slots=True)
class Course:
    """A cubic Bézier curve, defined by its four control points."""

    start: Point
    bend_start: Point
    bend_end: Point
    end: Point

    def path(self) -> QPainterPath:
        """The curve as a painter path."""
        return _path(self)

    def at(self, share: float) -> Point:
        """Return the point on the curve at parameter ``share``, which ranges from 0 to 1."""
        point = self.path().pointAtPercent(share)
        return point.x(), point.y()


@lru_cache(maxsize=PATHS_KEPT_MAX)
def _path(course: Course) -> QPainterPath:
    """Build the painter path for a curve. The result is cached, because the same curve is drawn in every frame."""
    path = QPainterPath(QPointF(*course.start))
    path.cubicTo(QPointF(*course.bend_start), QPointF(*course.bend_end), QPointF(*course.end))
    return path


def curve(start: Point, end: Point) -> Course:
    """Return a curve whose tangent is vertical at both endpoints."""
    bend = (end[1] - start[1]) * 0.62
    return Course(start, (start[0], start[1] + bend), (end[0], end[1] - bend), end)


def straight(start: Point, end: Point) -> Course:
    """A straight line."""
    return Course(start, start, end, end)


@dataclass(slots=True)
class Wire:
    """A line that represents traffic in one direction. Dots move from the start of the curve to its end."""

    kind: str  # "produce", "fetch", "idle", "broken", "peer"
    course: Course
    rate: float = 0.0  # bytes per second
    phase: float = 0.0  # the distance from the start to the first dot

    @property
    def speed(self) -> float:
        """The speed of the dots, in pixels per second."""
        if self.rate <= 0:
            return 0.0
        return min(max(SPEED_MIN * log10(max(self.rate, 10.0)) / 1.6, SPEED_MIN), SPEED_MAX)

    @property
    def moves(self) -> bool:
        """Whether this connection line has animated traffic dots."""
        return self.rate > 0


def wire_colour(kind: str, theme: Theme) -> str:
    """Return the color for the given kind of connection line."""
    return {"produce": theme.accent, "fetch": theme.ok, "broken": theme.error}.get(kind, theme.muted)


def draw_wire(painter: QPainter, wire: Wire, theme: Theme) -> None:
    """Draw a connection line without its animated dots."""
    painter.setBrush(Qt.BrushStyle.NoBrush)
    if wire.kind == "broken":
        painter.setPen(pen(theme.error, 1.2, (4.0, 3.0)))
        painter.drawPath(wire.course.path())
        middle = QPointF(*wire.course.at(CROSS_AT))
        painter.setFont(symbol_font(12))
        painter.setPen(colour(theme.error))
        painter.drawText(QRectF(middle.x() - 10, middle.y() - 10, 20, 20), CENTRE, "✕")
        return
    if wire.kind in ("idle", "peer"):
        width = 1.0 if wire.kind == "idle" or not wire.rate else min(wire_width(wire.rate), 2.0)
        painter.setPen(pen(theme.muted, width, alpha=110))
        painter.drawPath(wire.course.path())
        return
    painter.setPen(pen(wire_colour(wire.kind, theme), max(wire_width(wire.rate), 1.5 if wire.rate else 1.0), alpha=215))
    painter.drawPath(wire.course.path())


def draw_dots(painter: QPainter, wire: Wire, theme: Theme) -> None:
    """Draw a line's moving dots, as very short dashes with round caps."""
    size = DOT_PX - 2.0 if wire.kind == "peer" else DOT_PX
    dotted = QPen(pen(wire_colour(wire.kind, theme), size, (0.01, DOT_SPACING_PX), round_cap=True))
    dotted.setDashOffset(-wire.phase / size)
    painter.strokePath(wire.course.path(), dotted)


def draw_arrow(painter: QPainter, wire: Wire, theme: Theme) -> None:
    """Draw an arrowhead in the middle of a line. In reduced motion mode, it replaces the dots."""
    middle = QPointF(*wire.course.at(0.5))
    along = QLineF.fromPolar(ARROW_PX / 2, wire.course.path().angleAtPercent(0.5))
    back = middle - along.p2()
    side = along.normalVector().p2()
    painter.setPen(Qt.PenStyle.NoPen)
    painter.setBrush(colour(wire_colour(wire.kind, theme)))
    painter.drawPolygon(QPolygonF([middle + along.p2(), back + side, back - side]))
