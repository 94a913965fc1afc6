"""Keeps a table's selection in sync with the selection that all views share."""

from collections.abc import Callable

from PySide6.QtCore import QModelIndex, QObject, QPoint, Qt

from kafkalab.ui.itemmodels.roles import LinkRole
from kafkalab.ui.itemmodels.tables import TableModel
from kafkalab.ui.model.core.links import Link, LinkKind
from kafkalab.ui.shell.parts.selection import Selection
from kafkalab.ui.widgets.row_table import RowTable


class TableSelection(QObject):
    """Keeps a table's current row in sync with the selection that all views share.

    :param kind: the kind of entity that each row represents.
    :param open_menu: a callback that opens an entity's context menu at a screen position.
    """

    def __init__(self, table: RowTable, selection: Selection, kind: LinkKind, open_menu: Callable[[Link, QPoint], None]) -> None:
        super().__init__(table)
        self._table = table
        self._selection = selection
        self._kind = kind
        self._open_menu = open_menu
        self._following = False
        table.setContextMenuPolicy(Qt.ContextMenuPolicy.CustomContextMenu)
        table.customContextMenuRequested.connect(self._open_context_menu)
        table.selectionModel().currentRowChanged.connect(self._current_changed)
        # Handle clicks as well as row changes. While a partition is selected, its topic's row is already the current row, so a click on
        # that row does not emit currentRowChanged.
        table.clicked.connect(self._clicked)
        selection.changed.connect(self._sync_selection)
        table.model().layoutChanged.connect(self._find_again)

    def _clicked(self, index: QModelIndex) -> None:
        # Qt also reports a click on a button in a cell, which does not make its row current.
        if index.row() == self._table.currentIndex().row():
            self._current_changed(index)

    def _current_changed(self, current: QModelIndex) -> None:
        link = current.data(LinkRole)
        if isinstance(link, Link) and not self._following:
            self._following = True
            self._selection.select(link)
            self._following = False

    def _sync_selection(self, link: Link | None) -> None:
        if self._following or (self._table.selectionModel().hasSelection() and self._table.currentIndex().data(LinkRole) == link):
            return
        self._following = True
        model = self._table.model()
        if link is not None and link.topic_partition is not None and self._kind is LinkKind.TOPIC:
            link = Link.topic(link.name)
        place = model.place_of(link) if link is not None and link.kind is self._kind and isinstance(model, TableModel) else -1
        if place >= 0:
            self._table.selectRow(place)
        else:
            self._table.selectionModel().clear()
        self._following = False

    def _find_again(self) -> None:
        """Look up the selected entity's row again. The row may have just been added, or a filter change may have revealed it."""
        if not self._table.currentIndex().isValid():
            self._sync_selection(self._selection.link)

    def _open_context_menu(self, position: QPoint) -> None:
        link = self._table.indexAt(position).data(LinkRole)
        if isinstance(link, Link):
            self._open_menu(link, self._table.viewport().mapToGlobal(position))
        else:
            self._table.open_menu(position)
