"""Draws the connection lines in the cluster view, and the animated dots that move along them to show traffic.

During layout, each line is converted to a list of points. Drawing an animation frame then only requires picking points from that list. All
dots of the same color are painted in one call.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from functools import lru_cache
from itertools import pairwise, starmap
from math import hypot, log10
from typing import Final

from PySide6.QtCore import QPointF, QRectF, Qt
from PySide6.QtGui import QPainter, QPainterPath, QPolygonF

from kafkalab.ui.theme.fonts import symbol_font
from kafkalab.ui.theme.tokens import Theme
from kafkalab.ui.widgets.painting import CENTRE, colour, pen

DOT_PX: Final = 6.0
DOT_SPACING_PX: Final = 72.0
POINT_STEP_PX: Final = 1.0
RATE_BASE: Final = 10_000.0
WIDTH_MAX: Final = 6.0
SPEED_MIN: Final = 24.0
SPEED_MAX: Final = 150.0
CROSS_AT: Final = 0.56
CURVE_PIECES: Final = 48
PATHS_KEPT_MAX: Final = 512
SAMPLED_KEPT_MAX: Final = 64
MOVING_KINDS: Final = frozenset({"produce", "fetch", "peer"})


def wire_width(rate: float) -> float:
    """Return the width of a connection line in pixels: 1 + log10(bytes per second / 10⁴), capped at 6. The width is rounded to half pixels
    to avoid flicker.
    """
    if rate <= RATE_BASE:
        return 1.0
    return min(round((1.0 + log10(rate / RATE_BASE)) * 2) / 2, WIDTH_MAX)


def dot_speed(rate: float) -> float:
    """Convert a traffic rate (bytes per second) to the speed of the animated dots (pixels per second)."""
    if rate <= 0:
        return 0.0
    return min(max(SPEED_MIN * log10(max(rate, 10.0)) / 1.6, SPEED_MIN), SPEED_MAX)


Point = tuple[float, float]
Cover = tuple[float, float, float, float]
"""The left, top, right and bottom coordinates of a box in the diagram."""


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
        rest = 1.0 - share
        w0, w1, w2, w3 = rest**3, 3 * rest * rest * share, 3 * rest * share * share, share**3
        return (
            w0 * self.start[0] + w1 * self.bend_start[0] + w2 * self.bend_end[0] + w3 * self.end[0],
            w0 * self.start[1] + w1 * self.bend_start[1] + w2 * self.bend_end[1] + w3 * self.end[1],
        )

    def walk(self, step_px: float) -> list[Point]:
        """Return evenly spaced points along the curve. They are computed in Python, because querying Qt for each point is 100
        times slower.
        """
        corners = [self.at(at / CURVE_PIECES) for at in range(CURVE_PIECES + 1)]
        points: list[Point] = []
        left = 0.0
        for (x, y), (next_x, next_y) in pairwise(corners):
            piece = hypot(next_x - x, next_y - y)
            while left < piece:
                share = left / piece
                points.append((x + (next_x - x) * share, y + (next_y - y) * share))
                left += step_px
            left -= piece
        return points


@lru_cache(maxsize=PATHS_KEPT_MAX)
def _path(course: Course) -> QPainterPath:
    """Build the painter path for a curve. The result is cached, because the same curve is redrawn whenever its line width changes."""
    path = QPainterPath(QPointF(*course.start))
    path.cubicTo(QPointF(*course.bend_start), QPointF(*course.bend_end), QPointF(*course.end))
    return path


@lru_cache(maxsize=SAMPLED_KEPT_MAX)
def _visible_points(course: Course, covers: tuple[Cover, ...]) -> list[QPointF]:
    """Return the points of a curve that are not hidden behind a box on the map.

    The result is cached, because many curves stay the same when the layout is recomputed. When a client connects or disconnects, the lines
    between brokers do not move, and other lines often return to earlier positions.
    """
    points = course.walk(POINT_STEP_PX)
    for left, top, right, bottom in covers:
        points = [point for point in points if not (left <= point[0] <= right and top <= point[1] <= bottom)]
    return list(starmap(QPointF, points))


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
    phase: float = 0.0
    points: list[QPointF] = field(default_factory=list)
    speed: float = field(init=False)  # the speed of the animated dots, in pixels per second

    def __post_init__(self) -> None:
        self.speed = dot_speed(self.rate) if self.kind in MOVING_KINDS else 0.0

    def sample(self, covers: Sequence[Cover]) -> None:
        """Compute the positions that the animated dots can take along this line. Positions that are hidden behind a node or client are
        skipped.
        """
        if self.kind not in MOVING_KINDS:
            return
        box = self.course.path().controlPointRect()
        left, top, right, bottom = box.left(), box.top(), box.right(), box.bottom()
        near = tuple(cover for cover in covers if cover[0] <= right and left <= cover[2] and cover[1] <= bottom and top <= cover[3])
        self.points = _visible_points(self.course, near)

    @property
    def moves(self) -> bool:
        """Whether this connection line has animated traffic dots."""
        return self.speed > 0

    def dots(self) -> list[QPointF]:
        """The current positions of the animated traffic dots on this line."""
        step = int(DOT_SPACING_PX / POINT_STEP_PX)
        return self.points[int(self.phase / POINT_STEP_PX) % step :: step]

    def advance(self, span_s: float) -> None:
        """Advance the animated traffic dots by ``span_s`` seconds."""
        self.phase = (self.phase + self.speed * span_s) % DOT_SPACING_PX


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


def draw_dots(painter: QPainter, wires: list[Wire], theme: Theme) -> None:
    """Draw the animated dots on all connection lines, using one call per color."""
    by_kind: dict[str, list[QPointF]] = {}
    for wire in wires:
        if wire.speed:
            by_kind.setdefault(wire.kind, []).extend(wire.dots())
    for kind, points in by_kind.items():
        if points:
            size = DOT_PX if kind != "peer" else DOT_PX - 2.0
            painter.setPen(pen(wire_colour(kind, theme), size, round_cap=True))
            painter.drawPoints(points)


def draw_arrows(painter: QPainter, wires: list[Wire], theme: Theme) -> None:
    """Draw an arrowhead in the middle of each connection line. In reduced motion mode, the arrowheads replace the animated dots."""
    painter.setPen(Qt.PenStyle.NoPen)
    for wire in wires:
        if not wire.moves or len(wire.points) < 12:
            continue
        at = len(wire.points) // 2
        tip, back = wire.points[at + 5], wire.points[at - 5]
        along = tip - back
        length = max((along.x() ** 2 + along.y() ** 2) ** 0.5, 0.001)
        side = QPointF(-along.y() / length * 4.5, along.x() / length * 4.5)
        painter.setBrush(colour(wire_colour(wire.kind, theme)))
        painter.drawPolygon(QPolygonF([tip, back + side, back - side]))
