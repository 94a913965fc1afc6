"""Presents a page's details as a table, for export and for screen readers."""

from PySide6.QtCore import QAbstractItemModel
from PySide6.QtWidgets import QTableView

from kafkalab.ui.itemmodels.tables import text_table
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage_view import StageView


def facts_of(context: WindowContext, page: str) -> QAbstractItemModel:
    """Return the content of a page's current tab as a table."""
    tab = context.stage.tab_of(page)
    if not tab.why_not():
        content = tab.content()
        if isinstance(content, StageView) and not content.isVisible():
            content.refresh()
        if (facts := tab.facts or getattr(content, "facts_table", None)) is not None:
            return facts()
        if (table := content.findChild(QTableView)) is not None:
            return table.model()
    return text_table((), ())
