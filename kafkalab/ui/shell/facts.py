"""The facts of a page as a table, for export and for screen readers."""

from __future__ import annotations

from PySide6.QtCore import QAbstractItemModel
from PySide6.QtWidgets import QTableView

from kafkalab.ui.itemmodels.facts import text_table
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.stage_view import StageView


def facts_of(context: WindowContext, key: str) -> QAbstractItemModel:
    """The facts on show in a view as a table: those of the page with the focus, or else of its current tab."""
    view = context.stage.views[key]
    focus = context.window.focusWidget()
    focused = [page for page in view.pages.values() if focus is not None and page.isAncestorOf(focus)]
    for page in (*focused, view.current, *view.pages.values()):
        if page.why_not():
            continue
        content = page.content()
        if isinstance(content, StageView) and not content.isVisible():
            content.refresh()
        if (facts := page.facts or getattr(content, "facts_table", None)) is not None:
            return facts()
        if (table := content.findChild(QTableView)) is not None:
            return table.model()
    return text_table((), ())
