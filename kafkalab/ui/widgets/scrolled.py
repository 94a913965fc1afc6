"""A scrollable painted view whose content may be far larger than the widget. Only the visible part is drawn."""

from PySide6.QtCore import QPointF, QRectF, QSize, QSizeF, Qt
from PySide6.QtGui import QPainter, QResizeEvent, QWheelEvent
from PySide6.QtWidgets import QGridLayout, QScrollBar

from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.changes import ChangeSet
from kafkalab.ui.theme.tokens import ROW_HEIGHT
from kafkalab.ui.widgets.painted_view import PaintedView
from kafkalab.ui.widgets.painting import colour


class ScrolledPicture(PaintedView):
    """A scrollable painted view. Subclasses draw in content coordinates, and the containing tab notifies them when the content changes."""

    def __init__(self, model: ClusterModel, name: str) -> None:
        super().__init__(model)
        self.setAccessibleName(name)
        self.scale = 1.0
        self.across, self.down = QScrollBar(Qt.Orientation.Horizontal), QScrollBar(Qt.Orientation.Vertical)
        self.with_bars = QGridLayout()
        """The view with its scroll bars. Add this to a layout instead of the view itself."""
        self.with_bars.setSpacing(0)
        self.with_bars.addWidget(self, 0, 0)
        self.with_bars.setRowStretch(0, 1)
        for bar, row in ((self.across, 1), (self.down, 0)):
            # Always reserve space for the scroll bar. The content size may depend on the widget size, so the bar could otherwise flicker on
            # and off.
            policy = bar.sizePolicy()
            policy.setRetainSizeWhenHidden(True)
            bar.setSizePolicy(policy)
            bar.setSingleStep(ROW_HEIGHT)
            bar.setAccessibleName(name)
            bar.valueChanged.connect(self.invalidate)
            self.with_bars.addWidget(bar, row, 1 - row)

    def measure(self) -> QSizeF:
        """Return the size of the content. A subclass may also set its own scale factor here."""
        raise NotImplementedError

    def draw_content(self, painter: QPainter, in_sight: QRectF) -> None:
        raise NotImplementedError

    def set_zoom_level(self, level: float) -> None:
        """Scale the content. Unlike a view that lays itself out again, this one scrolls."""
        self.zoom_level = level
        self.content_changed()

    def content_changed(self) -> None:
        self.scale = self.zoom_level
        size = self.measure() * self.scale
        for bar, needed, room in ((self.across, size.width(), self.width()), (self.down, size.height(), self.height())):
            bar.setRange(0, max(int(needed) - room, 0))
            bar.setPageStep(room)
            bar.setVisible(bar.maximum() > 0)
        self.invalidate()

    @property
    def scrolled(self) -> QPointF:
        return QPointF(self.across.value(), self.down.value())

    def on_screen(self, rect: QRectF) -> QRectF:
        """Convert a rectangle from content coordinates to widget coordinates."""
        return QRectF(rect.topLeft() * self.scale - self.scrolled, rect.size() * self.scale)

    def scroll_by(self, step: QPointF) -> None:
        self.across.setValue(round(self.across.value() + step.x()))
        self.down.setValue(round(self.down.value() + step.y()))

    def draw_picture(self, painter: QPainter, ratio: float) -> None:
        painter.fillRect(self.rect(), colour(self.theme.bg))
        painter.save()
        painter.translate(-self.scrolled)
        painter.scale(self.scale, self.scale)
        self.draw_content(painter, QRectF(self.scrolled / self.scale, QSizeF(self.size()) / self.scale))
        painter.restore()

    def apply_change(self, change: ChangeSet) -> None:
        """Ignore model changes. This view is updated only when its tab refreshes."""

    def sizeHint(self) -> QSize:
        return QSize(200, 200)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self.content_changed()

    def wheelEvent(self, event: QWheelEvent) -> None:
        # A mouse wheel reports 120 units per notch, whereas a touchpad reports pixels.
        step = QPointF(event.pixelDelta()) if not event.pixelDelta().isNull() else QPointF(event.angleDelta()) / 2
        is_sideways = event.modifiers() & Qt.KeyboardModifier.ShiftModifier and not step.x()
        self.scroll_by(-QPointF(step.y(), 0) if is_sideways else -step)
