"""Buttons at the edges of the project graph that point to the unhealthy applications outside the visible area."""

from collections import defaultdict
from collections.abc import Sequence
from typing import Final

from PySide6.QtCore import QPointF, QRectF, Qt
from PySide6.QtGui import QPainter, QPaintEvent
from PySide6.QtWidgets import QAbstractButton

from kafkalab.ui.features.flow.canvas import Canvas
from kafkalab.ui.features.flow.project_scene import ProjectNode
from kafkalab.ui.model.core.states import MARKS, Tone
from kafkalab.ui.theme.painter import Painter
from kafkalab.ui.widgets.figures.painting import measure_text, paint
from kafkalab.ui.widgets.figures.shapes import PADDING, SMALL_STRONG, Box, Panel, Text

HEIGHT, WIDTH_MAX, INSET = 24, 300, 4
ARROWS: Final = "←→↑↓"


class Marker(QAbstractButton):
    """Names the worst application in one direction, and scrolls to it when clicked."""

    def __init__(self, view: Canvas, arrow: str) -> None:
        super().__init__(view)
        self._view, self._arrow = view, arrow
        self._target = QRectF()
        self._tone = Tone.WARN
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        self.setFocusPolicy(Qt.FocusPolicy.TabFocus)
        self.clicked.connect(self._reveal)
        self.hide()

    def point_to(self, nodes: Sequence[tuple[ProjectNode, QRectF]]) -> None:
        """Show the marker for nodes and their rectangles in the view, or hide it if there are none."""
        self.setVisible(bool(nodes))
        if not nodes:
            return
        node, self._target = max(nodes, key=lambda item: item[0].tone is Tone.ERROR)
        words = f"{MARKS[node.tone]} {node.title}{f' +{len(nodes) - 1}' if len(nodes) > 1 else ''} {self._arrow}"
        if words != self.accessibleName():
            self._tone = node.tone
            self.setAccessibleName(words)
            self.update()
        width = min(round(measure_text(words, SMALL_STRONG)) + 2 * PADDING, WIDTH_MAX)
        center = self._target.center()
        # A marker at the left or right edge stays clear of the rows in which the other two can appear.
        clearance = INSET + (HEIGHT + INSET if self._arrow in "←→" else 0)
        x = max(min(round(center.x() - width / 2), self._view.width() - width - INSET), INSET)
        y = max(min(round(center.y() - HEIGHT / 2), self._view.height() - HEIGHT - clearance), clearance)
        self.setGeometry(x, y, width, HEIGHT)

    def _reveal(self) -> None:
        self._view.setFocus()
        self._view.scroll_by(self._target.center() - QPointF(self._view.rect().center()))

    def paintEvent(self, event: QPaintEvent) -> None:
        box = Box(0, 0, self.width(), self.height())
        panel = Panel(box.inset(1, 1), self._tone, "text" if self.hasFocus() else "", HEIGHT / 2, 2.0)
        with Painter(self) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            paint(painter, (panel, Text(box.inset(4), self.accessibleName(), SMALL_STRONG, "bg", "center", True)), self._view.theme)


class Markers:
    def __init__(self, view: Canvas) -> None:
        self._view = view
        self.buttons = {arrow: Marker(view, arrow) for arrow in ARROWS}

    def point_to(self, unhealthy: Sequence[tuple[ProjectNode, Box]]) -> None:
        """Mark those nodes that are not entirely visible."""
        view, outside = self._view, defaultdict(list)
        for node, box in unhealthy:
            rect = view.on_screen(QRectF(*box))
            distances = (-rect.left(), rect.right() - view.width(), -rect.top(), rect.bottom() - view.height())
            distance, arrow = max(zip(distances, ARROWS, strict=True))
            if distance > 1:
                outside[arrow].append((node, rect))
        for arrow, button in self.buttons.items():
            button.point_to(outside[arrow])
