"""Clickable cards, arranged in sections whose column count adapts to the width."""

from collections.abc import Sequence
from typing import Final

from PySide6.QtCore import QSize, Qt
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QGridLayout, QPushButton, QScrollArea, QSizePolicy, QWidget

from kafkalab.ui.theme.tokens import DOCK_PADDING
from kafkalab.ui.widgets.basic import label
from kafkalab.ui.widgets.boxes import STRETCH, Margins, Part, hbox, set_background, vbox

TILE_WIDTH_MIN: Final = 236
GAP: Final = 10


class WrappingButton(QPushButton):
    """A button with word-wrapped labels. It can be activated with either Return or Space."""

    def __init__(self, name: str, *parts: Part, margins: Margins) -> None:
        super().__init__()
        self.setProperty("role", "tile")
        self.setAccessibleName(name)
        self.setAutoDefault(True)
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        self.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Preferred)
        self._column = vbox(*parts, on=self, margins=margins, spacing=4)

    def sizeHint(self) -> QSize:
        return self._column.sizeHint()


class Tile(WrappingButton):
    """A clickable card with a title, a short description and a footer. ``mark`` is displayed next to the title. Screen readers announce the
    footer, but not ``mark``.
    """

    def __init__(self, title: str, text: str, remark: str, mark: str = "", *, tone: str = "muted", picture: QWidget | None = None) -> None:
        head = hbox((label(title, "strong", wrap=True), 1), label(mark, "ok"))
        super().__init__(title, head, label(text, tone, wrap=True), STRETCH, label(remark, "small", wrap=True), margins=(12, 10, 12, 10))
        if picture is not None:
            self._column.insertWidget(0, picture)
            self._column.insertSpacing(1, 4)
        self.setAccessibleDescription(f"{remark}. {text}")


class TileSections(QWidget):
    """Displays tiles in sections with headings. The widgets passed as ``above`` are placed before the first section."""

    def __init__(self, sections: Sequence[tuple[str, Sequence[Tile]]], *above: Part) -> None:
        super().__init__()
        set_background(self, "stage")
        self._columns = 0
        self._grids = [(QGridLayout(), tiles) for _, tiles in sections]
        column = vbox(*above, on=self, margins=DOCK_PADDING, spacing=GAP)
        for (heading, _), (grid, _) in zip(sections, self._grids, strict=True):
            if heading:
                column.addWidget(label(heading, "heading", wrap=True))
            grid.setSpacing(GAP)
            grid.setContentsMargins(0, 0, 0, GAP)
            column.addLayout(grid)
        column.addStretch(1)
        self._arrange(3)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._arrange(max(1, (self._width_beside_scroll_bar() - 2 * DOCK_PADDING + GAP) // (TILE_WIDTH_MIN + GAP)))

    def _width_beside_scroll_bar(self) -> int:
        """Return the width available for tiles, always leaving room for a scroll bar. This avoids a feedback loop: the width determines the
        column count, which in turn determines whether a scroll bar appears.
        """
        viewport = self.parentWidget()
        area = None if viewport is None else viewport.parentWidget()
        if isinstance(area, QScrollArea):
            return area.maximumViewportSize().width() - area.verticalScrollBar().sizeHint().width()
        return self.width()

    def _arrange(self, columns: int) -> None:
        before, self._columns = self._columns, columns
        for grid, tiles in self._grids if columns != before else ():
            for place, tile in enumerate(tiles):
                grid.removeWidget(tile)
                grid.addWidget(tile, *divmod(place, columns))
            for number in range(max(before, columns)):
                grid.setColumnStretch(number, int(number < columns))
