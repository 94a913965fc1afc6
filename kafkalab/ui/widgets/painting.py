"""Drawing helpers for custom-painted views: colors, pens, text, selection outlines and replica badges."""

from functools import cache, lru_cache
from typing import Final

from PySide6.QtCore import QPointF, QRectF, Qt
from PySide6.QtGui import QBrush, QColor, QFont, QFontMetricsF, QPainter, QPainterPath, QPen, QPixmap, QPolygonF

from kafkalab.ui.model.core.states import REPLICA_SIGNS, ReplicaRole
from kafkalab.ui.terms import TermedText
from kafkalab.ui.theme import tokens
from kafkalab.ui.theme.eliding import fit_among, fit_name, fit_sentence
from kafkalab.ui.theme.fonts import mono_font, symbol_font
from kafkalab.ui.theme.painter import Painter, is_vector
from kafkalab.ui.theme.plain_text import visible
from kafkalab.ui.theme.tokens import Theme, ink_on, topic_colour
from kafkalab.ui.widgets.term_places import TermPainter

LEFT = Qt.AlignmentFlag.AlignLeft | Qt.AlignmentFlag.AlignVCenter
RIGHT = Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter
CENTRE = Qt.AlignmentFlag.AlignCenter

_SIXTY_DEGREES = ((0.0, -1.0), (0.8660254, -0.5), (0.8660254, 0.5), (0.0, 1.0), (-0.8660254, 0.5), (-0.8660254, -0.5))


@cache
def colour(name: str, alpha: int = 255) -> QColor:
    """A ``QColor`` for ``#rrggbb``."""
    value = QColor(name)
    value.setAlpha(alpha)
    return value


@cache
def pen(
    name: str, width: float = tokens.STROKE_HAIRLINE, dashes: tuple[float, ...] = (), *, round_cap: bool = False, alpha: int = 255
) -> QPen:
    """Create a pen. Dash lengths are in pixels."""
    value = QPen(colour(name, alpha), width)
    value.setCapStyle(Qt.PenCapStyle.RoundCap if round_cap else Qt.PenCapStyle.FlatCap)
    if dashes:
        value.setDashPattern([length / width for length in dashes])
    return value


_metrics: dict[int, tuple[QFont, QFontMetricsF]] = {}


def metrics(font: QFont) -> QFontMetricsF:
    """Return a font's metrics. The cache is keyed by object identity, because ``theme.fonts`` creates each font only once."""
    known = _metrics.get(id(font))
    if known is None or known[0] is not font:
        known = _metrics[id(font)] = (font, QFontMetricsF(font))
    return known[1]


_widths: dict[tuple[str, int], float] = {}
WIDTHS_KEPT_MAX: Final = 4_096


def text_width(text: str, font: QFont) -> float:
    """Return the width of a string. The result is cached, because most strings are drawn repeatedly."""
    measure = metrics(font)
    key = (text, id(font))
    width = _widths.get(key)
    if width is None:
        if len(_widths) >= WIDTHS_KEPT_MAX:
            _widths.clear()
        width = _widths[key] = measure.horizontalAdvance(visible(text))
    return width


def elided(text: str, font: QFont, width: float) -> str:
    """Elide the end of a sentence if it is too wide."""
    return text if text_width(text, font) <= width else fit_sentence(text, metrics(font), width)


def two_lines(text: str, font: QFont, width: float) -> tuple[str, str]:
    """Wrap text into at most two lines. The second line is empty if the text fits on one line. The second line is never elided, so it may
    exceed ``width``.
    """
    if text_width(text, font) <= width:
        return text, ""
    first, _, rest = text.partition(" ")
    while rest:
        word, _, others = rest.partition(" ")
        if text_width(f"{first} {word}", font) > width:
            break
        first, rest = f"{first} {word}", others
    return first, rest


@cache
def _unclipped(align: Qt.AlignmentFlag) -> int:
    """Add the no-clipping flag to an alignment. The result is cached, because combining flags is slow in Python."""
    return int(align | Qt.TextFlag.TextDontClip)


def draw_text(
    painter: QPainter, rect: QRectF, text: str, font: QFont, tone: str, align: Qt.AlignmentFlag = LEFT, *, elide: bool = True
) -> None:
    """Draw text in a rectangle. ``tone`` is a color in ``#rrggbb`` format."""
    painter.setFont(font)
    painter.setPen(colour(tone))
    # Do not clip. Glyphs may extend beyond their advance width, and overlong text is elided anyway.
    shown = elided(text, font, rect.width()) if elide else text
    painter.drawText(rect, _unclipped(align), shown)
    if isinstance(text, TermedText) and isinstance(painter, TermPainter):
        painter.places.underline(painter, rect, align, text, visible(shown))


def draw_name(painter: QPainter, rect: QRectF, name: str, font: QFont, tone: str, align: Qt.AlignmentFlag = LEFT) -> None:
    """Draw a name in a rectangle, eliding the middle if the name is too wide."""
    shown = name if text_width(name, font) <= rect.width() else fit_name(name, metrics(font), rect.width())
    draw_text(painter, rect, shown, font, tone, align, elide=False)


def draw_name_among(painter: QPainter, rect: QRectF, name: str, others: tuple[str, ...], font: QFont, tone: str) -> None:
    """Draw a name in a rectangle. If the name must be shortened, keep the words that distinguish it from ``others``."""
    shown = name if text_width(name, font) <= rect.width() else _fitted_among(name, others, font, rect.width())
    draw_text(painter, rect, shown, font, tone, elide=False)


@lru_cache(maxsize=256)
def _fitted_among(name: str, others: tuple[str, ...], font: QFont, width: float) -> str:
    return fit_among(name, others, metrics(font), width) if len(others) > 1 else fit_name(name, metrics(font), width)


def line_rect(left: float, centre_y: float, width: float, height: float = 20.0) -> QRectF:
    """Return a rectangle for one line of text, vertically centered on ``centre_y``."""
    return QRectF(left, centre_y - height / 2, width, height)


def rounded(painter: QPainter, rect: QRectF, radius: float, fill: str | None, stroke: QPen | None) -> None:
    """Draw a rounded rectangle, keeping its outline within the given bounds."""
    painter.setBrush(colour(fill) if fill is not None else QBrush(Qt.BrushStyle.NoBrush))
    if stroke is None:
        painter.setPen(Qt.PenStyle.NoPen)
        painter.drawRoundedRect(rect, radius, radius)
        return
    painter.setPen(stroke)
    half = stroke.widthF() / 2
    painter.drawRoundedRect(rect.adjusted(half, half, -half, -half), radius - half, radius - half)


def hexagon(centre: QPointF, radius: float) -> QPolygonF:
    """A hexagon with a corner at the top."""
    return QPolygonF([QPointF(centre.x() + radius * x, centre.y() + radius * y) for x, y in _SIXTY_DEGREES])


def ring(painter: QPainter, rect: QRectF, radius: float, theme: Theme) -> None:
    """Draw the selection ring around a rectangle."""
    outer = rect.adjusted(-tokens.RING_GAP, -tokens.RING_GAP, tokens.RING_GAP, tokens.RING_GAP)
    painter.setBrush(Qt.BrushStyle.NoBrush)
    painter.setPen(pen(theme.accent, tokens.STROKE_RING))
    painter.drawRoundedRect(outer, radius + tokens.RING_GAP, radius + tokens.RING_GAP)


class ChipPainter:
    """Draws the small badges (chips) that represent replicas. Each variant is rendered once and then reused."""

    def __init__(self, theme: Theme, ratio: float) -> None:
        self.theme = theme
        self.ratio = ratio
        self._pixmaps: dict[tuple[ReplicaRole, int, int, int, int, str], QPixmap] = {}

    def chip(self, painter: QPainter, rect: QRectF, role: ReplicaRole, topic: int, number: int, tag: str = "") -> None:
        """Draw the badge of a replica, given its role, topic color index and partition number. ``tag`` is a letter in the corner."""
        width = rect.width()
        height = rect.height()
        if is_vector(painter):
            painter.save()
            painter.translate(rect.topLeft())
            self._draw(painter, role, topic, number, width, height, tag)
            painter.restore()
            return
        key = (role, topic, number, int(width), int(height), tag)
        pixmap = self._pixmaps.get(key)
        if pixmap is None:
            pixmap = self._pixmaps[key] = QPixmap(int(width * self.ratio + 0.5), int(height * self.ratio + 0.5))
            pixmap.setDevicePixelRatio(self.ratio)
            pixmap.fill(Qt.GlobalColor.transparent)
            with Painter(pixmap) as cached:
                self._draw(cached, role, topic, number, width, height, tag)
        painter.drawPixmap(rect.topLeft(), pixmap)

    def _draw(self, painter: QPainter, role: ReplicaRole, topic: int, number: int, width: float, height: float, tag: str) -> None:
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        theme = self.theme
        base = topic_colour(topic, theme)
        rect = QRectF(0, 0, width, height)
        small = height < tokens.ROW_HEIGHT
        if role is ReplicaRole.LEADER:
            rounded(painter, rect, tokens.RADIUS_CHIP, base, None)
            ink = ink_on(base)
        elif role is ReplicaRole.OFFLINE:
            rounded(painter, rect, tokens.RADIUS_CHIP, None, pen(theme.off, tokens.STROKE_CARD, (3.0, 3.0)))
            # Use the muted color, because theme.off is too faint for text.
            ink = theme.muted
        else:
            rounded(painter, rect, tokens.RADIUS_CHIP, theme.panel, pen(base, tokens.STROKE_CARD))
            ink = theme.text
        glyph_size = 8 if small else 12
        middle = height / 2
        glyph_x, number_x = (width * 0.27, width * 0.7) if small else (width * 0.26, width * 0.71)
        painter.setFont(symbol_font(glyph_size))
        painter.setPen(colour(ink))
        glyph = REPLICA_SIGNS[role].glyph
        painter.drawText(QRectF(glyph_x - 10, middle - 10, 20, 20), CENTRE, glyph)
        painter.setFont(mono_font((9 if number < 100 else 7) if small else (12 if number < 100 else 10), bold=role is ReplicaRole.LEADER))
        painter.drawText(QRectF(number_x - 16, middle - 10, 32, 20), CENTRE, str(number))
        if tag:
            self._draw_tag(painter, tag, width, height, small=small)

    def _draw_tag(self, painter: QPainter, tag: str, width: float, height: float, *, small: bool) -> None:
        """Draw the symbol that shows that a replica is in the ELR, is being added or is being removed."""
        theme = self.theme
        size = 8.0 if small else 11.0
        box = QRectF(width - size, 0, size, min(size, height))
        tone = theme.accent if tag in "+−" else theme.warn
        rounded(painter, box, 3, tone, None)
        painter.setFont(mono_font(7 if small else 8, bold=True))
        painter.setPen(colour(ink_on(tone)))
        painter.drawText(box.adjusted(-4, -4, 4, 4), CENTRE, tag)

    def squares(self, painter: QPainter, groups: dict[tuple[ReplicaRole, int], list[QRectF]]) -> None:
        """Draw many replicas as squares, using one draw call per style."""
        painter.setRenderHint(QPainter.RenderHint.Antialiasing, False)
        for (role, topic), rects in groups.items():
            base = topic_colour(topic, self.theme)
            if role is ReplicaRole.LEADER:
                painter.setPen(Qt.PenStyle.NoPen)
                painter.setBrush(colour(base))
                painter.drawRects(rects)
                continue
            inner = [rect.adjusted(0.5, 0.5, -0.5, -0.5) for rect in rects]
            painter.setBrush(Qt.BrushStyle.NoBrush)
            if role is ReplicaRole.OFFLINE:
                painter.setPen(pen(self.theme.off, 1.0))
                path = QPainterPath()
                for rect in inner:
                    path.moveTo(rect.topLeft())
                    path.lineTo(rect.bottomRight())
                    path.moveTo(rect.topRight())
                    path.lineTo(rect.bottomLeft())
                painter.drawPath(path)
                continue
            painter.setPen(pen(base, 1.0))
            painter.drawRects(inner)
            if role is ReplicaRole.IN_SYNC:
                painter.setPen(Qt.PenStyle.NoPen)
                painter.setBrush(colour(base))
                painter.drawRects([rect.adjusted(2.5, 2.5, -2.5, -2.5) for rect in rects])
        painter.setRenderHint(QPainter.RenderHint.Antialiasing, True)
