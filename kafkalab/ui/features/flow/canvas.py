"""The widget that displays a diagram. It repaints only the shapes that have changed."""

from collections.abc import Callable, Iterable
from functools import lru_cache, partial
from itertools import compress
from time import perf_counter
from typing import Final

from PySide6.QtCore import QRect, QRectF, QSizeF, Qt
from PySide6.QtGui import QFocusEvent, QKeyEvent, QMouseEvent, QPainter, QPaintEvent, QPixmap, QRegion, QResizeEvent, QShowEvent

from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.theme import tokens
from kafkalab.ui.theme.painter import Painter
from kafkalab.ui.widgets.figures.painting import paint, paint_moving
from kafkalab.ui.widgets.figures.shapes import Box, Drawing, Figure, Panel
from kafkalab.ui.widgets.painting import colour, pen, ring, rounded
from kafkalab.ui.widgets.regions import HitRegion, HitRegions, Shape
from kafkalab.ui.widgets.zoomable import ZoomablePicture

CLIP_RECTS_MAX: Final = 60
"""The maximum number of rectangles in a clip region. Beyond this limit, it is faster to repaint the region's whole bounding rectangle."""
CARD_HEIGHT_MIN: Final = 60
BLEED: Final = 2
"""Antialiasing and glyph overhang extend this many pixels beyond a shape's box."""


@lru_cache(maxsize=1_024)
def _pixels(box: Box, scale: float, scrolled_x: int, scrolled_y: int) -> QRect:
    """Return the pixels that a shape can touch. Cached, because most shapes stay in place."""
    extra = 2 * BLEED + 2  # Add 2 pixels, because converting the position and the size to integers can lose one pixel each.
    left = int(box.x * scale - scrolled_x - BLEED)
    top = int(box.y * scale - scrolled_y - BLEED)
    return QRect(left, top, int(box.width * scale) + extra, int(box.height * scale) + extra)


class Canvas(ZoomablePicture):
    """The base class of the Flow diagram widgets. Subclasses build the shapes to display in :meth:`refresh`."""

    def __init__(self, model: ClusterModel, name: str) -> None:
        super().__init__(model, name)
        self._uses_keyboard = False
        self.drawing = Drawing()
        self.moving: list[Figure] = []
        """The animated shapes, which are painted on top of the cached image."""

    @property
    def regions(self) -> HitRegions:
        """The hit regions. While nothing is hovered or focused, they are rebuilt only when they are needed."""
        if self._are_regions_stale:
            self._add_regions()
        return self._regions

    @regions.setter
    def regions(self, regions: HitRegions) -> None:
        self._regions, self._are_regions_stale = regions, False

    @property
    def is_displayed(self) -> bool:
        return self.isVisible() and not self.window().isMinimized()

    def refresh(self) -> None:
        """Show the current state of the model."""
        raise NotImplementedError

    def request_refresh(self) -> None:
        """Refresh now or, if a subclass has a lot to build, after the pending input has been handled."""
        self.refresh()

    def measure(self) -> QSizeF:
        self.scale = self.scale_for(self.drawing.width)
        return QSizeF(self.drawing.width, self.drawing.height)

    def set_drawing(self, drawing: Drawing) -> None:
        before, self.drawing = self.drawing, drawing
        if (before.width, before.height) != (drawing.width, drawing.height):
            self.content_changed()
        elif self._picture is not None:
            self._repaint(self._picture, self._area_of(set(before.figures) ^ set(drawing.figures)))
            if self._hover is None and self._focus is None:
                self._are_regions_stale = True
            elif self._are_regions_stale or before.targets != drawing.targets:
                rings = self._rings()
                self._add_regions()
                self._find_again()
                if rings != self._rings():
                    self.update()

    def set_moving(self, figures: list[Figure]) -> None:
        if figures != self.moving:
            # Qt merges the rectangles faster than a region that is built here.
            for rect in self._pixels_of({figure.box for figure in (*self.moving, *figures)}):
                self.update(rect)
            self.moving = figures

    def _pixels_of(self, boxes: Iterable[Box]) -> list[QRect]:
        scale = self.scale
        left = self.across.value()
        top = self.down.value()
        return [_pixels(box, scale, left, top) for box in boxes]

    def _area_of(self, figures: Iterable[Figure]) -> QRegion:
        area, visible = QRegion(), self.rect()
        for rect in self._pixels_of({figure.box for figure in figures}):
            if rect.intersects(visible):
                area = area.united(rect)
        return area

    def _figures_in(self, area: QRegion) -> list[Figure]:
        # Most shapes are far above or below the area. Rule them out with plain numbers, which is much faster than asking Qt.
        bounds, margin = area.boundingRect(), BLEED + 2
        top, bottom = ((edge + self.down.value()) / self.scale for edge in (bounds.top() - margin, bounds.bottom() + margin))
        figures = [figure for figure in self.drawing.figures if (box := figure.box).y <= bottom and box.y + box.height >= top]
        return list(compress(figures, map(area.intersects, self._pixels_of(figure.box for figure in figures))))

    def _repaint(self, picture: QPixmap, area: QRegion) -> None:
        if area.isEmpty():
            return
        if area.rectCount() > CLIP_RECTS_MAX:
            area = QRegion(area.boundingRect())
        with Painter(picture) as painter:
            painter.setClipRegion(area)
            painter.fillRect(self.rect(), colour(self.theme.bg))
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            self._paint_scrolled(painter, paint, [self._simplified(figure, area) for figure in self._figures_in(area)])
        self.update(area)

    def _simplified(self, figure: Figure, area: QRegion) -> Figure:
        """Drop a card's outline and corners if the area is clear of them. They are slow to draw, even when they are clipped."""
        if not isinstance(figure, Panel) or figure.box.height < CARD_HEIGHT_MIN:
            return figure
        margin = max(figure.radius / 2, figure.thickness) + 2 * (BLEED + 1) / self.scale
        outer, inner = self._pixels_of((figure.box, figure.box.inset(margin, margin)))
        return figure._replace(outline="", radius=0) if inner.contains(area.intersected(outer).boundingRect()) else figure

    def _paint_scrolled(
        self, painter: QPainter, draw: Callable[[QPainter, list[Figure], tokens.Theme], None], figures: list[Figure]
    ) -> None:
        painter.save()
        painter.translate(-self.scrolled)
        painter.scale(self.scale, self.scale)
        draw(painter, figures, self.theme)
        painter.restore()

    def draw_content(self, painter: QPainter, in_sight: QRectF) -> None:
        paint(painter, self._figures_in(QRegion(self.rect())), self.theme)
        self._add_regions()

    def _add_regions(self) -> None:
        self.regions = HitRegions()
        scale, left, top = self.scale, self.across.value(), self.down.value()
        for (x, y, width, height), link, description, action, is_enabled in self.drawing.targets:
            rect = QRectF(x * scale - left, y * scale - top, width * scale, height * scale)
            self.regions.add(HitRegion(rect, link, Shape.CARD, description, partial(str, description), action, is_enabled))

    def _find_again(self) -> None:
        """Keep the keyboard focus at the same position when the focused item is replaced. This happens, for example, when the Kill button
        turns into Restart or a record scrolls out of view.
        """
        before = self._focus
        super()._find_again()
        if before is not None:
            in_place = self.regions.at(before.rect.center())
            if self._focus is None or (in_place is not None and (in_place.link, in_place.action) == (before.link, before.action)):
                self._focus = in_place

    def _rings(self) -> tuple[QRectF | None, QRectF | None]:
        """Return two rectangles to highlight: one for the button under the mouse, and one for the item with keyboard focus."""
        hover, focus = self._hover, self._focus
        uses_keyboard = self.hasFocus() and focus is not None and self._uses_keyboard
        return (
            hover.rect if hover is not None and hover.action is not None and hover.is_enabled else None,
            focus.rect if focus is not None and (uses_keyboard or (focus.action is None and focus.link == self.selection)) else None,
        )

    def draw_overlay(self, painter: QPainter) -> None:
        self._paint_scrolled(painter, partial(paint_moving, ratio=self.ratio * self.scale), self.moving)
        hovered, focused = self._rings()
        if hovered is not None:
            rounded(painter, hovered, self.radius_of(hovered), None, pen(self.theme.accent, tokens.STROKE_CARD))
        if focused is not None:
            ring(painter, focused.adjusted(1, 1, -1, -1), tokens.RADIUS_FIELD, self.theme)

    def radius_of(self, button: QRectF) -> float:
        """Return the corner radius of the outline that is drawn around a button on hover."""
        return tokens.RADIUS_CHIP

    def focusInEvent(self, event: QFocusEvent) -> None:
        if event.reason() in (Qt.FocusReason.TabFocusReason, Qt.FocusReason.BacktabFocusReason):
            self._uses_keyboard = True
            self._focus = self._focus or self.regions.next_to(None, 0, 0)
        super().focusInEvent(event)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        self._uses_keyboard = True
        super().keyPressEvent(event)

    def mousePressEvent(self, event: QMouseEvent) -> None:
        self._uses_keyboard = False
        super().mousePressEvent(event)
        self.update()

    def paintEvent(self, event: QPaintEvent) -> None:
        started = perf_counter()
        super().paintEvent(event)
        self.painted.emit((perf_counter() - started) * 1000)

    def showEvent(self, event: QShowEvent) -> None:
        super().showEvent(event)
        self.request_refresh()

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        if self.isVisible():
            self.request_refresh()
