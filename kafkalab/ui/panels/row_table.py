"""The table widget that all panels use."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import QAbstractItemModel, Qt
from PySide6.QtWidgets import QAbstractItemView, QHeaderView, QStyleOptionHeader, QTableView

from kafkalab.ui.panels.delegates import RowDelegate
from kafkalab.ui.panels.settings import WindowSettings
from kafkalab.ui.theme.tokens import ROW_HEIGHT, Theme


class SortHeader(QHeaderView):
    """Column headers with the sort arrow as part of the text. The style would draw it over the text."""

    def __init__(self) -> None:
        super().__init__(Qt.Orientation.Horizontal)
        # The default for the header that QTableView makes itself, not for others.
        self.setSectionsClickable(True)

    def initStyleOptionForIndex(self, option: QStyleOptionHeader, logicalIndex: int) -> None:
        super().initStyleOptionForIndex(option, logicalIndex)
        if not self.isSortIndicatorShown() or logicalIndex != self.sortIndicatorSection():
            return
        arrow = "↑" if self.sortIndicatorOrder() is Qt.SortOrder.AscendingOrder else "↓"
        # On the ragged side of the text.
        at_right = option.textAlignment & Qt.AlignmentFlag.AlignRight
        option.text = f"{arrow} {option.text}" if at_right else f"{option.text} {arrow}"
        option.sortIndicator = QStyleOptionHeader.SortIndicator.None_


class RowTable(QTableView):
    """Rows of equal height without a grid, one of them selected. The ``role`` property picks the style."""

    def __init__(
        self,
        model: QAbstractItemModel,
        name: str,
        *,
        widths: Sequence[int] = (),
        role: str = "stage",
        padding: int = 8,
        edge: int | None = None,
    ) -> None:
        super().__init__()
        self.setHorizontalHeader(SortHeader())
        self.setModel(model)
        self._delegate = RowDelegate(self, padding=padding, edge=edge)
        self.setItemDelegate(self._delegate)
        self.setProperty("role", role)
        self.setAccessibleName(name)
        self.setShowGrid(False)
        self.setWordWrap(False)
        self.setTabKeyNavigation(False)
        self.setSelectionBehavior(QAbstractItemView.SelectionBehavior.SelectRows)
        self.setSelectionMode(QAbstractItemView.SelectionMode.SingleSelection)
        self.setEditTriggers(QAbstractItemView.EditTrigger.NoEditTriggers)
        self.verticalHeader().hide()
        self.verticalHeader().setSectionResizeMode(QHeaderView.ResizeMode.Fixed)
        self.verticalHeader().setDefaultSectionSize(ROW_HEIGHT)
        self.horizontalHeader().setHighlightSections(False)
        for column, width in enumerate(widths):
            self.setColumnWidth(column, width)

    def set_theme(self, theme: Theme) -> None:
        """Apply a theme."""
        self._delegate.set_theme(theme)
        self.viewport().update()

    def keep_columns(self, settings: WindowSettings, key: str) -> None:
        """Restore the columns and the sort order that were saved under ``key``, and save them when they change."""
        header = self.horizontalHeader()
        header.restoreState(settings.blob(f"layout/{key}"))
        for signal in (header.sectionResized, header.sectionMoved, header.sortIndicatorChanged):
            signal.connect(lambda *_: settings.put(f"layout/{key}", header.saveState()))
