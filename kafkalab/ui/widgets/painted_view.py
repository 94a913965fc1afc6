"""The base class for custom-painted views: a cached image, hit regions, and mouse and keyboard handling.

On each frame, the view paints the cached image and draws animations on top of it. When the model reports a relevant change, the image is
redrawn. Where possible, only the affected area is updated.
"""

from PySide6.QtCore import QEvent, QPoint, QPointF, QRect, QRectF, QSize, QSizeF, Qt, Signal
from PySide6.QtGui import (
    QAccessible,
    QContextMenuEvent,
    QCursor,
    QFocusEvent,
    QHelpEvent,
    QKeyEvent,
    QMouseEvent,
    QNativeGestureEvent,
    QPainter,
    QPaintEvent,
    QPixmap,
    QResizeEvent,
)
from PySide6.QtWidgets import QWidget

from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.changes import ChangeSet
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.diagnoses.notice import NoticeAction
from kafkalab.ui.theme.painter import Painter, is_vector, show_tip
from kafkalab.ui.theme.tokens import DARK, Theme
from kafkalab.ui.widgets.accessible_roles import set_accessible_role
from kafkalab.ui.widgets.regions import HitRegion, HitRegions
from kafkalab.ui.widgets.term_places import TermPainter, TermPlaces

GROWTH_STEP, GROWTH_MAX = 0.125, 1.75
MAGNIFICATION_MIN = 0.5
_ARROWS = {
    Qt.Key.Key_Left: (-1, 0),
    Qt.Key.Key_Right: (1, 0),
    Qt.Key.Key_Up: (0, -1),
    Qt.Key.Key_Down: (0, 1),
}


class PaintedView(QWidget):
    """A custom-painted view that handles repainting and input. Subclasses draw the static content, which is cached, and the overlay on top
    of it.
    """

    selected = Signal(object)  # emits the selected Link
    activated = Signal(object)  # emits the Link on double-click or Return
    context_requested = Signal(object, QPoint)  # emits the Link and the global position
    action_requested = Signal(object)  # emits a NoticeAction
    hovered = Signal(object)  # emits the hovered Link, or None
    painted = Signal(float)  # frame time in milliseconds

    def __init__(self, model: ClusterModel, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        set_accessible_role(self, QAccessible.Role.Chart)
        self.model = model
        self.theme: Theme = DARK
        self.regions = HitRegions()
        self.terms = TermPlaces(self)
        self.selection: Link | None = None
        self.reduce_motion = False
        self.is_resting = False
        """Whether nobody is watching. The view then follows the model, but does not animate."""
        self.zoom_level = 1.0
        """The user's zoom level for all diagrams."""
        self.magnification = 1.0
        """Widget pixels per unit of the canvas. Subclasses draw, and place their hit regions, in units of the canvas."""
        self._hover: HitRegion | None = None
        self._focus: HitRegion | None = None
        self._pressed: HitRegion | None = None
        self._picture: QPixmap | None = None
        self.setMouseTracking(True)
        self.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        self.setAttribute(Qt.WidgetAttribute.WA_OpaquePaintEvent)

    # --- for the window ------------------------------------------------------------------------

    def set_theme(self, theme: Theme) -> None:
        """Apply a theme."""
        self.theme = theme
        self.invalidate()

    def set_selection(self, link: Link | None) -> None:
        """Highlight the entity that is currently selected in the app."""
        if link != self.selection:
            self.selection = link
            self.selection_changed()
            self.update()

    def set_reduce_motion(self, reduce: bool) -> None:
        """Switch animation off or on."""
        self.reduce_motion = reduce
        self.update()

    def set_resting(self, is_resting: bool) -> None:
        """Suspend or resume animation."""
        self.is_resting = is_resting

    def set_zoom_level(self, level: float) -> None:
        """Apply the user's zoom level."""
        self.zoom_level = level
        self.invalidate()

    def apply_change(self, change: ChangeSet) -> None:
        """Update the view after a model change."""
        raise NotImplementedError

    def facts(self) -> tuple[list[str], list[list[str]]]:
        """The displayed data as a table: headings and rows."""
        raise NotImplementedError

    def render_to(self, painter: QPainter) -> None:
        """Draw the view with another painter, for example for SVG export."""
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        self._magnify()
        painter.scale(self.magnification, self.magnification)
        self.draw_picture(painter, self.ratio)
        self.draw_overlay(painter)
        # Invalidate the cached image. Subclasses assume that the cache holds the output of the last draw_picture call, but that output went
        # to the exported file.
        self.invalidate()

    def invalidate(self) -> None:
        """Redraw the whole cached image on the next frame."""
        self._picture = None
        self.update()

    def sizeHint(self) -> QSize:
        """Return the size that the views were designed for."""
        return QSize(927, 605)

    # --- for subclasses ------------------------------------------------------------------------

    @property
    def ratio(self) -> float:
        """Device pixels per unit of the canvas."""
        return self.devicePixelRatioF() * self.magnification

    @property
    def canvas(self) -> QRectF:
        """The area to draw in."""
        return QRectF(QPointF(), QSizeF(self.size()) / self.magnification)

    def to_canvas(self, position: QPointF | QPoint) -> QPointF:
        """Convert a position in the widget to a position on the canvas."""
        return QPointF(position) / self.magnification

    def to_widget(self, rect: QRectF | QRect) -> QRect:
        """Return the widget's pixels that cover an area of the canvas."""
        area = QRectF(rect)
        return QRectF(area.topLeft() * self.magnification, area.size() * self.magnification).toAlignedRect()

    def wanted_magnification(self) -> float:
        """How much to enlarge the next picture. A view that lays itself out on :attr:`canvas` returns :meth:`magnification_for`."""
        return 1.0

    def magnification_for(self, natural: QSizeF, least: QSizeF) -> float:
        """Enlarge a diagram of the ``natural`` size to fill the view, and apply the zoom level, but keep a canvas of the ``least`` size."""

        def filling(size: QSizeF) -> float:
            return min(self.width() / size.width(), self.height() / size.height())

        # Grow in steps, so that a small change in the content does not resize everything.
        grown = min(max(filling(natural) // GROWTH_STEP * GROWTH_STEP, 1.0), GROWTH_MAX)
        return max(min(grown * self.zoom_level, filling(least)), MAGNIFICATION_MIN)

    def _magnify(self) -> None:
        self.magnification = self.terms.magnification = self.wanted_magnification()

    def draw_picture(self, painter: QPainter, ratio: float) -> None:
        """Draw the static content, and add its hit regions."""
        raise NotImplementedError

    def draw_overlay(self, painter: QPainter) -> None:
        """Draw the animated content and the outlines around selected items."""

    def selection_changed(self) -> None:
        """Called after the selection has changed."""

    def focused_region(self) -> HitRegion | None:
        """Return the region that has keyboard focus."""
        return self._focus

    # --- Qt ------------------------------------------------------------------------------------

    def paintEvent(self, event: QPaintEvent) -> None:
        """Paint the cached image, and draw the overlay on top of it. An SVG export gets the shapes themselves."""
        with Painter(self) as painter:
            if is_vector(painter):
                self.render_to(painter)
            else:
                self._paint_cached(painter, event.rect())

    def _cached_picture(self) -> QPixmap:
        picture = self._picture
        if picture is None:
            self._magnify()
        ratio, pixels = self.ratio, self.devicePixelRatioF()
        if picture is None or picture.devicePixelRatio() != ratio:
            picture = QPixmap(QSize(max(int(self.width() * pixels), 1), max(int(self.height() * pixels), 1)))
            picture.setDevicePixelRatio(ratio)
            self._picture = picture
            self.regions.clear()
            self.terms.clear()
            with TermPainter(picture, self.terms) as painter:
                painter.setRenderHint(QPainter.RenderHint.Antialiasing)
                self.draw_picture(painter, ratio)
            self._find_again()
        return picture

    def _paint_cached(self, painter: QPainter, rect: QRect) -> None:
        pixels = self.devicePixelRatioF()
        source = QRectF(rect.x() * pixels, rect.y() * pixels, rect.width() * pixels, rect.height() * pixels)
        painter.drawPixmap(QRectF(rect), self._cached_picture(), source)
        painter.scale(self.magnification, self.magnification)
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        self.draw_overlay(painter)

    def _find_again(self) -> None:
        """Restore the hover state and keyboard focus after the clickable regions have been rebuilt."""
        hover, focus = self._hover, self._focus
        if hover is not None:
            self._hover = self.regions.at(self.to_canvas(self.mapFromGlobal(QCursor.pos())))
        if focus is not None:
            self._focus = next((region for region in self.regions if region.link == focus.link and region.action == focus.action), None)

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Redraw the cached image, because the layout depends on the widget's size."""
        self._picture = None
        super().resizeEvent(event)

    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        """Highlight the region under the pointer."""
        self._set_hover(self.regions.at(self.to_canvas(event.position())))

    def leaveEvent(self, event: QEvent) -> None:
        """Remove the highlight."""
        self._set_hover(None)
        super().leaveEvent(event)

    def _set_hover(self, region: HitRegion | None) -> None:
        before = self._hover
        if region is before:
            return
        self._hover = region
        self.setCursor(Qt.CursorShape.PointingHandCursor if region is not None and region.is_enabled else Qt.CursorShape.ArrowCursor)
        self.hovered.emit(None if region is None else region.link)
        self.update()

    def mousePressEvent(self, event: QMouseEvent) -> None:
        """Handle a mouse press. Pressing on an entity selects it, and pressing on a link or button runs its action."""
        region = self._pressed = self.regions.at(self.to_canvas(event.position()))
        if region is None or event.button() not in (Qt.MouseButton.LeftButton, Qt.MouseButton.RightButton):
            super().mousePressEvent(event)
            return
        self._focus = region
        if region.action is not None:
            if event.button() is Qt.MouseButton.LeftButton:
                self._act(region.action)
            return
        # Only a left click changes the selection here. For a right click, the selection changes when the context menu opens, which on
        # Windows happens when the button is released. Selecting earlier would open the inspector and shift the view under the pointer.
        if event.button() is Qt.MouseButton.LeftButton:
            self._choose(region)

    def mouseDoubleClickEvent(self, event: QMouseEvent) -> None:
        """Open the item that the first click selected. That item may no longer be under the pointer, because the first click can open the
        inspector and shift the view.
        """
        region, self._pressed = self._pressed or self.regions.at(self.to_canvas(event.position())), None
        if region is not None and region.action is None:
            self.activated.emit(region.link)

    def contextMenuEvent(self, event: QContextMenuEvent) -> None:
        """Request the context menu for the entity that is under the pointer or has keyboard focus."""
        by_key = event.reason() is QContextMenuEvent.Reason.Keyboard
        region = self.focused_region() if by_key else self.regions.at(self.to_canvas(event.pos()))
        if region is None or region.action is not None:
            return
        place = self.mapToGlobal(self.to_widget(region.rect).center()) if by_key else event.globalPos()
        self.context_requested.emit(region.link, place)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Handle keyboard input. The arrow keys move the focus between items, Return opens the focused item, and Space selects it."""
        arrow = _ARROWS.get(Qt.Key(event.key()))
        if arrow is not None:
            origin = self._focus
            if origin is None and self.selection is not None:
                origin = self.regions.of(self.selection)
            region = self.regions.next_to(origin, *arrow)
            if region is not None:
                self._focus = region
                if region.action is None:
                    self._choose(region)
                self.setAccessibleDescription(region.name)
                self.update()
            return
        region = self._focus
        if region is not None and event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter, Qt.Key.Key_Space):
            if region.action is not None:
                self._act(region.action)
            elif event.key() == Qt.Key.Key_Space:
                self._choose(region)
            else:
                self.activated.emit(region.link)
            return
        super().keyPressEvent(event)

    def focusInEvent(self, event: QFocusEvent) -> None:
        """Show the keyboard focus indicator."""
        super().focusInEvent(event)
        self.update()

    def focusOutEvent(self, event: QFocusEvent) -> None:
        """Hide the keyboard focus indicator."""
        super().focusOutEvent(event)
        self.update()

    def _act(self, action: NoticeAction) -> None:
        """Run the action for a link that the user clicked. By default, the action is forwarded to the main window. Subclasses can handle it
        themselves.
        """
        self.action_requested.emit(action)

    def _choose(self, region: HitRegion) -> None:
        self.set_selection(region.link)
        self.selected.emit(region.link)

    def pinch(self, factor: float, around: QPointF) -> None:
        """Magnify by a factor, in a view that can zoom. ``around`` is the position of the pinch, in widget coordinates."""

    def event(self, event: QEvent) -> bool:
        """Show the tooltip of the region under the pointer, and zoom on a pinch."""
        if isinstance(event, QNativeGestureEvent) and event.gestureType() == Qt.NativeGestureType.ZoomNativeGesture and event.value() > -1:
            self.pinch(1 + event.value(), event.position())
            return True
        if event.type() == QEvent.Type.ToolTip and isinstance(event, QHelpEvent):
            region = self.regions.at(self.to_canvas(event.pos()))
            text = region.tip() if region is not None and region.tip is not None else ""
            show_tip(event.globalPos(), text, self, None if region is None else self.to_widget(region.rect))
            return True
        return super().event(event)
