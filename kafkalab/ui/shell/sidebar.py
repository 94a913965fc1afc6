"""The explorer: a tree of nodes, topics, groups and clients."""

from __future__ import annotations

from typing import Final

from PySide6.QtCore import QModelIndex, QPoint, QRect, QRectF, Qt, Signal
from PySide6.QtGui import QColor, QPainter, QPolygon
from PySide6.QtWidgets import QAbstractItemView, QHBoxLayout, QLineEdit, QStyleOptionViewItem, QTreeView, QVBoxLayout, QWidget

from kafkalab.ui.itemmodels.roles import Index, LinkRole
from kafkalab.ui.itemmodels.sidebar import CLIENTS, TOPICS, ExplorerModel
from kafkalab.ui.language import tr
from kafkalab.ui.model.changes import ChangeSet, Part
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.links import Link
from kafkalab.ui.shell.selection import Selection
from kafkalab.ui.theme.tokens import DARK, RADIUS_FIELD, Theme
from kafkalab.ui.widgets.delegates import EDGE, RowDelegate
from kafkalab.ui.widgets.filter_field import FilterField, type_into

ROW_HEIGHT: Final = 23
INDENT: Final = 16
WIDTH_MIN: Final = 150
EXPANDED_MAX: Final = 50
ARROW: Final = 3
SHIFT: Final = 6
"""Pixels added to Qt's indentation, to align the rows with the dock's title."""


class _Tree(QTreeView):
    """A tree with small arrows and a selection as wide as the view."""

    typed = Signal(str)

    def __init__(self) -> None:
        super().__init__()
        self.theme: Theme = DARK

    def keyboardSearch(self, search: str) -> None:
        if search.strip() and search.isprintable():
            self.typed.emit(search)

    def drawRow(self, painter: QPainter, options: QStyleOptionViewItem, index: Index) -> None:
        if self.selectionModel().isSelected(index):
            painter.save()
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            painter.setPen(Qt.PenStyle.NoPen)
            painter.setBrush(QColor(self.theme.selection))
            band = QRectF(EDGE, options.rect.top(), self.viewport().width() - 2 * EDGE, options.rect.height())
            painter.drawRoundedRect(band, RADIUS_FIELD, RADIUS_FIELD)
            painter.restore()
        super().drawRow(painter, options, index)

    def drawBranches(self, painter: QPainter, rect: QRect, index: Index) -> None:
        model = self.model()
        if model is None or not model.hasChildren(index):
            return
        painter.save()
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        painter.setPen(Qt.PenStyle.NoPen)
        painter.setBrush(QColor(self.theme.text if not index.parent().isValid() else self.theme.muted))
        middle = QPoint(rect.right() - INDENT // 2 + SHIFT + 1, rect.center().y() + 1)
        if self.isExpanded(index):
            corners = [QPoint(-ARROW, -ARROW + 1), QPoint(ARROW, -ARROW + 1), QPoint(0, ARROW)]
        else:
            corners = [QPoint(-ARROW + 1, -ARROW), QPoint(-ARROW + 1, ARROW), QPoint(ARROW, 0)]
        painter.drawPolygon(QPolygon([middle + corner for corner in corners]))
        painter.restore()


class ExplorerPanel(QWidget):
    """The tree and its filter. Selecting a row selects its thing in the whole window."""

    context_requested = Signal(object, QPoint)
    activated = Signal(object)

    def __init__(self, cluster: ClusterModel, selection: Selection, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._selection = selection
        self._following = False
        self._topics_seen = False
        self._model = ExplorerModel(cluster, self)
        self._tree = _Tree()
        # Before the tree connects its own slots.
        self._model.rowsAboutToBeRemoved.connect(self._leave_rows)
        self._tree.setModel(self._model)
        self._delegate = RowDelegate(self._tree, padding=2 + SHIFT, height=ROW_HEIGHT, bands=False)
        self._tree.setItemDelegate(self._delegate)
        self._tree.setHeaderHidden(True)
        self._tree.setUniformRowHeights(True)
        self._tree.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self._tree.setIndentation(INDENT)
        self._tree.setSelectionMode(QAbstractItemView.SelectionMode.SingleSelection)
        self._tree.setEditTriggers(QAbstractItemView.EditTrigger.NoEditTriggers)
        self._tree.setContextMenuPolicy(Qt.ContextMenuPolicy.CustomContextMenu)
        self._tree.setExpandsOnDoubleClick(False)
        self._tree.setAccessibleName(tr("Explorer"))
        self._tree.customContextMenuRequested.connect(self._ask_for_menu)
        self._tree.selectionModel().currentChanged.connect(self._current_changed)
        self._tree.activated.connect(self._activate)
        self._tree.clicked.connect(self._clicked)
        self._tree.setProperty("role", "panel")
        for section in range(CLIENTS + 1):
            self._tree.setExpanded(self._model.section_index(section), True)
        self._tree.setRowHidden(CLIENTS, QModelIndex(), cluster.attachment is not None)
        self.setMinimumWidth(WIDTH_MIN)
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        self._filter = FilterField(self._tree, tr("Matches names of topics, partitions, groups and clients: orders, orders-12, billing"))
        self._filter.setProperty("role", "quiet")
        self._tree.typed.connect(lambda text: type_into(self._filter, text))
        self._filter.textChanged.connect(self._narrow)
        place = QHBoxLayout()
        place.setContentsMargins(6, 0, 6, 2)
        place.addWidget(self._filter)
        column.setSpacing(0)
        column.addLayout(place)
        column.addWidget(self._tree)
        selection.changed.connect(self._follow)

    @property
    def model(self) -> ExplorerModel:
        """The tree's rows."""
        return self._model

    @property
    def tree(self) -> QTreeView:
        """The tree itself."""
        return self._tree

    def set_theme(self, theme: Theme) -> None:
        """Apply a theme."""
        self._delegate.set_theme(theme)
        self._tree.theme = theme
        self._tree.viewport().update()

    def refresh(self, now_ms: float) -> None:
        """Refresh everything."""
        self._model.refresh(now_ms)
        self._expand_first_topic()

    def apply(self, changes: ChangeSet, now_ms: float) -> None:
        """Refresh what changed."""
        self._model.apply(changes, now_ms)
        if Part.TOPICS in changes:
            self._expand_first_topic()

    def tick(self, now_ms: float) -> None:
        """Update texts that say how long ago something happened."""
        self._model.tick(now_ms)

    def set_show_internal(self, show: bool) -> None:
        """Show or hide internal topics."""
        self._model.set_show_internal(show)

    @property
    def filter_field(self) -> QLineEdit:
        """The filter's input field."""
        return self._filter

    def _narrow(self, text: str) -> None:
        self._model.set_filter(text)
        if self._model.is_narrowed_to_partitions:
            # A filter such as orders-12 names a partition: unfold its topic.
            section = self._model.section_index(TOPICS)
            for row in range(min(self._model.rowCount(section), EXPANDED_MAX)):
                self._tree.setExpanded(self._model.index(row, 0, section), True)
        self._follow(self._selection.link)

    def _expand_first_topic(self) -> None:
        # Once, to show that topics can be unfolded. Later the user decides.
        first = self._model.index(0, 0, self._model.section_index(TOPICS))
        if not self._topics_seen and first.isValid():
            self._topics_seen = True
            self._tree.setExpanded(first, True)

    def _leave_rows(self, parent: QModelIndex, first: int, last: int) -> None:
        """Qt would make a neighbour of a removed row current, and the next action would work on that."""
        index = self._tree.currentIndex()
        while index.isValid() and index.parent() != parent:
            index = index.parent()
        if first <= index.row() <= last:
            self._follow(None)

    def _current_changed(self, current: QModelIndex) -> None:
        link = current.data(LinkRole)
        if isinstance(link, Link) and not self._following:
            self._selection.select(link)

    def _follow(self, link: Link | None) -> None:
        index = self._model.index_of(link)
        if index == self._tree.currentIndex():
            return
        self._following = True
        if index.isValid():
            self._tree.setCurrentIndex(index)
            self._tree.scrollTo(index)
        else:
            self._tree.clearSelection()
            self._tree.setCurrentIndex(QModelIndex())
        self._following = False

    def _activate(self, index: QModelIndex) -> None:
        link = index.data(LinkRole)
        if isinstance(link, Link):
            self.activated.emit(link)

    def _clicked(self, index: QModelIndex) -> None:
        # A section heading cannot be selected; a click folds or unfolds it.
        if not isinstance(index.data(LinkRole), Link):
            self._tree.setExpanded(index, not self._tree.isExpanded(index))

    def _ask_for_menu(self, position: QPoint) -> None:
        link = self._tree.indexAt(position).data(LinkRole)
        if isinstance(link, Link):
            self.context_requested.emit(link, self._tree.viewport().mapToGlobal(position))
