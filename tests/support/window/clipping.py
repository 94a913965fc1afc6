"""Finds labels, buttons, tabs and column headings whose text is cut off."""

from collections.abc import Iterator

from PySide6.QtCore import QPoint, Qt
from PySide6.QtWidgets import QAbstractButton, QHeaderView, QLabel, QTabBar, QWidget

from kafkalab.ui.widgets.basic import ElidedLabel

HEADING_PADDING = 16


def clipped_texts(root: QWidget) -> Iterator[str]:
    """Yield a description of each piece of visible text that is clipped. Elided labels are not reported if their tooltip shows the full
    text.
    """
    for widget in root.findChildren(QWidget):
        if not widget.isVisible():
            continue
        if isinstance(widget, QHeaderView):
            yield from _clipped_headings(widget)
        elif isinstance(widget, QTabBar):
            yield from (
                f"tab {widget.tabText(index)!r}" for index in range(widget.count()) if widget.tabRect(index).right() > widget.width()
            )
        elif isinstance(widget, QLabel | QAbstractButton) and widget.text() and (_is_too_small(widget) or _sticks_out(widget)):
            yield f"{type(widget).__name__} {widget.text()!r}"


def _is_too_small(widget: QLabel | QAbstractButton) -> bool:
    if isinstance(widget, ElidedLabel):
        return widget.text() != widget.whole_text() and isinstance(widget.parent(), QAbstractButton)
    if isinstance(widget, QLabel) and widget.wordWrap():
        return widget.heightForWidth(widget.width()) > widget.height()
    return widget.sizeHint().width() > widget.width() or widget.fontMetrics().height() > widget.height()


def _sticks_out(widget: QWidget) -> bool:
    """Whether an ancestor cuts off the widget's right edge. Pages may scroll vertically, but not horizontally."""
    ancestor = widget.parentWidget()
    while ancestor is not None:
        if widget.mapTo(ancestor, QPoint(widget.width(), 0)).x() > ancestor.width():
            return True
        ancestor = ancestor.parentWidget()
    return False


def _clipped_headings(header: QHeaderView) -> Iterator[str]:
    for column in range(header.count()) if header.orientation() is Qt.Orientation.Horizontal else ():
        title = header.model().headerData(column, Qt.Orientation.Horizontal)
        if not title or header.isSectionHidden(column):
            continue
        if header.isSortIndicatorShown() and header.sortIndicatorSection() == column:
            title = f"{title} ↑"
        if header.fontMetrics().horizontalAdvance(title) + HEADING_PADDING > header.sectionSize(column):
            yield f"heading {title!r}"
        elif (excess := header.sectionPosition(column) + header.sectionSize(column) - header.width()) > 0:
            yield f"heading {title!r}, {excess} px beyond the table's edge"
