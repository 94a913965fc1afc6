"""Convenience functions for creating row and column layouts, scroll areas and page backgrounds."""

from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QBoxLayout, QFrame, QHBoxLayout, QLayout, QScrollArea, QVBoxLayout, QWidget

Part = QWidget | QLayout | tuple[QWidget | QLayout, int] | None
"""A layout item. It is either :data:`STRETCH`, or a widget or layout with an optional stretch factor."""
Margins = int | tuple[int, int, int, int] | None
"""One margin for all sides, or a (left, top, right, bottom) tuple. None uses the style's default margins."""

STRETCH: Final = None
"""Stretchable empty space."""


def vbox(*parts: Part, on: QWidget | None = None, margins: Margins = None, spacing: int = -1) -> QVBoxLayout:
    """Create a vertical layout with the given items. If a widget is passed as ``on``, the layout is set on that widget."""
    return _filled(QVBoxLayout() if on is None else QVBoxLayout(on), parts, margins, spacing)


def hbox(*parts: Part, on: QWidget | None = None, margins: Margins = None, spacing: int = -1) -> QHBoxLayout:
    """Create a horizontal layout with the given items. If a widget is passed as ``on``, the layout is set on that widget."""
    return _filled(QHBoxLayout() if on is None else QHBoxLayout(on), parts, margins, spacing)


def _filled[Box: QBoxLayout](box: Box, parts: tuple[Part, ...], margins: Margins, spacing: int) -> Box:
    if margins is not None:
        box.setContentsMargins(*((margins,) * 4 if isinstance(margins, int) else margins))
    box.setSpacing(spacing)
    for part in parts:
        item, stretch = part if isinstance(part, tuple) else (part, 0)
        if item is None:
            box.addStretch(1)
        elif isinstance(item, QWidget):
            box.addWidget(item, stretch)
        else:
            box.addLayout(item, stretch)
    return box


def scroll_area(content: QWidget, name: str = "") -> QScrollArea:
    """Create a frameless scroll area whose content is resized to fill it. The scroll area accepts focus only if it has an accessible
    name.
    """
    area = QScrollArea(widgetResizable=True)
    area.setFrameShape(QFrame.Shape.NoFrame)
    area.setAccessibleName(name)
    area.setWidget(content)
    if not name:
        area.setFocusPolicy(Qt.FocusPolicy.NoFocus)
    return area


def set_background(widget: QWidget, role: str) -> None:
    """Make a plain widget paint the background that the style sheet defines for ``role``."""
    widget.setProperty("role", role)
    widget.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
