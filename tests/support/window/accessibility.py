"""Checks a window or dialog for screen reader and keyboard accessibility."""

from PySide6.QtCore import Qt
from PySide6.QtGui import QAccessible
from PySide6.QtWidgets import (
    QAbstractButton,
    QAbstractItemView,
    QAbstractSpinBox,
    QComboBox,
    QHeaderView,
    QKeySequenceEdit,
    QLabel,
    QLineEdit,
    QPlainTextEdit,
    QTabBar,
    QWidget,
)

_CONTROLS = (QAbstractButton, QAbstractItemView, QAbstractSpinBox, QComboBox, QLineEdit, QPlainTextEdit)
_COMPOSITES = (QAbstractItemView, QAbstractSpinBox, QComboBox, QKeySequenceEdit, QLineEdit, QTabBar)


def obstacles(top: QWidget) -> set[str]:
    """Return the visible controls that have no accessible name, cannot be reached with Tab, or trap the keyboard focus."""
    found = set()
    labelled = [label.buddy() for label in top.findChildren(QLabel) if label.text()]
    for widget in top.findChildren(QWidget):
        if not widget.isVisible():
            continue
        is_part = isinstance(widget, QHeaderView) or isinstance(widget.parent(), _COMPOSITES) or widget.focusProxy() is not None
        if is_part or widget.window() is not top.window():
            continue
        # A combo box gives its value as its name.
        name = (
            widget.accessibleName()
            if isinstance(widget, QComboBox)
            else QAccessible.queryAccessibleInterface(widget).text(QAccessible.Text.Name)
        )
        where = f"{type(widget).__name__} {name!r} in {type(widget.parent()).__name__}"
        if widget.focusPolicy() & Qt.FocusPolicy.TabFocus:
            if not any(map(str.isalnum, name)) and widget not in labelled and not isinstance(widget, QLabel):
                found.add(f"{where} has no name")
            if _keeps_tab(widget):
                found.add(f"{where} keeps the Tab key")
        elif isinstance(widget, _CONTROLS) and not _is_reached_by_arrows(widget):
            found.add(f"{where} is not reached by Tab")
    return found


def _keeps_tab(widget: QWidget) -> bool:
    if isinstance(widget, QPlainTextEdit):
        return not widget.isReadOnly() and not widget.tabChangesFocus()
    return isinstance(widget, QAbstractItemView) and widget.tabKeyNavigation()


def _is_reached_by_arrows(widget: QWidget) -> bool:
    return isinstance(widget, QAbstractButton) and (widget.autoExclusive() or widget.group() is not None)
