"""Handles drag and drop by passing each dropped file to the feature that can open it."""

from functools import partial
from pathlib import Path

from PySide6.QtCore import QMimeData, QPoint, Qt
from PySide6.QtWidgets import QMenu

from kafkalab.ui.language import tr
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.plain_text import caption


def dropped_paths(data: QMimeData) -> list[Path]:
    """The local files and directories being dragged."""
    return [Path(url.toLocalFile()) for url in data.urls() if url.isLocalFile()]


def handle_drop(context: WindowContext, paths: list[Path], position: QPoint) -> None:
    """Handle files or directories that were dropped onto the window. If several handlers apply, let the user choose from a menu at
    ``position``.
    """
    try:
        offers = [(handler, path) for path in paths for handler in context.drop_handlers if handler.accepts(path)]
    except OSError as error:
        context.tell(tr("Could not read the dropped item: {error}").format(error=error), error=True)
        return
    if not offers:
        uses = "; ".join(handler.text for handler in context.drop_handlers)
        context.tell(
            tr("KafkaLab cannot open {file}. Supported drag-and-drop actions: {uses}").format(file=paths[0].name, uses=uses), error=True
        )
    elif len(offers) == 1:
        handler, path = offers[0]
        handler.take(path)
    else:
        menu = QMenu(context.window)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        for handler, path in offers:
            menu.addAction(caption(f"{handler.text}: {path.name}"), partial(handler.take, path))
        menu.popup(position)
