"""A custom-drawn view that supports scrolling, zooming and dragging."""

import math
from typing import Final

from PySide6.QtCore import QPointF, QRectF, Qt
from PySide6.QtGui import QKeyEvent, QMouseEvent, QWheelEvent

from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.widgets.scrolled import ScrolledPicture

FITTED_MIN: Final = 0.75
"""The minimum scale when fitting a graph to the view width. Text would be unreadable at a smaller scale."""
SCALE_MIN, SCALE_MAX, SCALE_STEP = 0.2, 2.0, 1.15
_ZOOM_KEYS: Final[dict[int, int]] = {Qt.Key.Key_Plus: 1, Qt.Key.Key_Equal: 1, Qt.Key.Key_Minus: -1}


class ZoomablePicture(ScrolledPicture):
    """A zoomable painted view. The user can drag to pan, zoom with +, −, Ctrl+wheel or a pinch, and press 0 to fit the content."""

    def __init__(self, model: ClusterModel, name: str) -> None:
        super().__init__(model, name)
        self.fitted_min = FITTED_MIN
        self._zoom: float | None = None
        self._fitted_level = 1.0  # the zoom level at which the content has its fitted size
        self._dragged_from: QPointF | None = None

    def scale_for(self, content_width: float) -> float:
        """Return the scale that the user chose, or else the scale that fits the content to the view's width."""
        return self._zoom or min(max(self.width() / max(content_width, 1), self.fitted_min), 1.0) * self.zoom_level / self._fitted_level

    def set_zoom_level(self, level: float) -> None:
        """Change the scale in proportion, even if the user has zoomed this view by itself."""
        if self._zoom is not None:
            self._zoom = min(max(self._zoom * level / self.zoom_level, SCALE_MIN), SCALE_MAX)
        super().set_zoom_level(level)

    def fit(self) -> None:
        """Reset the user's zoom level, so that the content is scaled to fit the view."""
        self._zoom = None
        # Without a minimum scale, the user has asked to see everything, whatever the zoom level is.
        self._fitted_level = self.zoom_level if self.fitted_min <= SCALE_MIN else 1.0
        self.content_changed()

    def zoom(self, steps: float, around: QPointF) -> None:
        """Zoom by the given number of steps. ``around`` is the point that stays fixed, in widget coordinates."""
        point = (around + self.scrolled) / self.scale
        self._zoom = min(max(self.scale * SCALE_STEP**steps, SCALE_MIN), SCALE_MAX)
        self.content_changed()
        self.scroll_by(point * self.scale - around - self.scrolled)

    def pinch(self, factor: float, around: QPointF) -> None:
        self.zoom(math.log(factor, SCALE_STEP), around)

    def wheelEvent(self, event: QWheelEvent) -> None:
        if event.modifiers() & Qt.KeyboardModifier.ControlModifier:
            self.zoom(event.angleDelta().y() / 120, event.position())
        else:
            super().wheelEvent(event)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        before, middle = self.focused_region(), QRectF(self.rect()).center()
        if event.key() in _ZOOM_KEYS:
            self.zoom(_ZOOM_KEYS[event.key()], middle)
        elif event.key() == Qt.Key.Key_0:
            self.fit()
        else:
            super().keyPressEvent(event)
        if (region := self.focused_region()) is not None and region is not before and not QRectF(self.rect()).contains(region.rect):
            self.scroll_by(region.rect.center() - middle)

    def mousePressEvent(self, event: QMouseEvent) -> None:
        region = self.regions.at(event.position())
        self._dragged_from = None if region is not None and region.is_enabled else event.position()
        super().mousePressEvent(event)
        event.accept()

    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        if self._dragged_from is not None and event.buttons() & Qt.MouseButton.LeftButton:
            self.scroll_by(self._dragged_from - event.position())
            self._dragged_from = event.position()
        else:
            super().mouseMoveEvent(event)
