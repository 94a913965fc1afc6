"""Visits every view and dialog in a window and collects the displayed text."""

from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from unittest.mock import patch

from PySide6.QtCore import Qt
from PySide6.QtGui import QAction, QPainter
from PySide6.QtWidgets import QApplication, QComboBox, QDialog, QFileDialog, QHeaderView, QLineEdit, QTabBar, QWidget

from kafkalab.ui.model.core.links import Link
from tests.support.window.live_window import LiveWindow

PROPERTIES = ("text", "title", "windowTitle", "toolTip", "statusTip", "placeholderText", "accessibleName", "specialValueText")


def tour(live: LiveWindow, links: Iterable[Link]) -> Iterator[tuple[str, QWidget]]:
    """Visit each link's target, every dialog that the target's actions open, and every tab of every view. Yields (name, window or dialog)
    pairs.
    """
    opened = {"go.palette"}  # Skip the palette, which is not a dialog and would stay on top of the views.
    for link in links:
        live.context.show_link(link)
        yield f"link-{link.kind.value}", live.window
        live.context.registry.refresh()
        for action in list(live.context.registry):
            if (
                action.id not in opened
                and live.context.registry[action.id].isEnabled()
                and live.context.registry[action.id].text().endswith("…")
            ):
                opened.add(action.id)
                live.context.registry[action.id].trigger()
                for dialog in live.window.findChildren(QDialog):
                    if dialog.isVisible():
                        if not isinstance(dialog, QFileDialog):
                            yield f"dialog-{action.id}", dialog
                        dialog.reject()
    for page, tabs in live.window.stage.tabs.items():
        for tab in tabs:
            live.context.show_page(page, tab)
            yield f"view-{page}-{tab}", live.window


def _parts(root: QWidget) -> list[QWidget | QAction]:
    return [*root.findChildren(QWidget), *root.findChildren(QAction)]


def written_texts(root: QWidget) -> set[str]:
    """Return a window's labels, tooltips, headers, choices and accessible names, excluding text typed into fields."""
    QApplication.processEvents()
    texts = []
    # Qt's file dialog is only partly translated, and the missing strings vary between Qt versions.
    of_qt = {part for dialog in root.findChildren(QFileDialog) for part in _parts(dialog)}
    for widget in {root, *_parts(root)} - of_qt:
        texts += [widget.property(name) for name in PROPERTIES if not (name == "text" and isinstance(widget, QLineEdit))]
        if isinstance(widget, QComboBox):
            texts += map(widget.itemText, range(widget.count()))
        elif isinstance(widget, QTabBar):
            texts += map(widget.tabText, range(widget.count()))
        elif isinstance(widget, QHeaderView) and widget.orientation() is Qt.Orientation.Horizontal:
            for role in (Qt.ItemDataRole.DisplayRole, Qt.ItemDataRole.ToolTipRole):
                texts += (widget.model().headerData(section, widget.orientation(), role) for section in range(widget.count()))
    return {text for text in texts if isinstance(text, str)}


@contextmanager
def painted_texts() -> Iterator[set[str]]:
    """Collect the text drawn by custom painting code while the ``with`` block runs, including text drawn into cached images."""
    texts: set[str] = set()
    draw = QPainter.drawText

    def record(painter: QPainter, *arguments: object) -> object:
        texts.update(argument for argument in arguments if isinstance(argument, str))
        return draw(painter, *arguments)

    with patch.object(QPainter, "drawText", record):
        yield texts
