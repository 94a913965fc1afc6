"""A tree view of the fields in a request, a response or a stored record batch."""

from collections.abc import Sequence
from functools import partial
from typing import Final

from PySide6.QtCore import QRectF, Qt, Signal
from PySide6.QtGui import QContextMenuEvent, QGuiApplication, QKeyEvent, QKeySequence, QPainter, QResizeEvent
from PySide6.QtWidgets import QMenu, QStyleOptionViewItem, QTreeWidgetItem

from kafkalab.engine.capture.field_nodes import FieldNode
from kafkalab.ui.itemmodels.roles import Index, MonoRole, ToneRole
from kafkalab.ui.language import tr
from kafkalab.ui.theme.fonts import mono_font, ui_font
from kafkalab.ui.theme.style import applied_theme
from kafkalab.ui.widgets.delegates import RowDelegate
from kafkalab.ui.widgets.painting import draw_text, text_width
from kafkalab.ui.widgets.value_tree import ValueTree

NoteRole: Final = int(Qt.ItemDataRole.UserRole)
FOLDED: Final = frozenset({"header", "connection", "headers"})
"""Fields that are initially collapsed."""
OPENED_LINES_MAX: Final = 60
OPENED_CHILDREN_MAX: Final = 3
"""In lists longer than this, each element is initially collapsed to a single line."""
NAMES_WIDTH_MAX: Final = 200


class _NoteDelegate(RowDelegate):
    """Draws a value followed by an explanatory note."""

    def paint(self, painter: QPainter, option: QStyleOptionViewItem, index: Index) -> None:
        super().paint(painter, option, index)
        if note := index.data(NoteRole):
            text = index.data()
            area = QRectF(option.rect).adjusted(self._padding + (text_width(text, mono_font()) + 8 if text else 0), 0, 0, 0)
            if area.width() > 20:
                draw_text(painter, area, note, ui_font(), applied_theme().muted)


class _FieldItem(QTreeWidgetItem):
    """A tree item that creates its children when expanded."""

    def __init__(self, node: FieldNode) -> None:
        super().__init__([node.name, node.text])
        self.node = node
        self.setData(0, ToneRole, "muted")
        self.setData(1, MonoRole, True)
        self.setData(1, NoteRole, node.note)
        if node.name.endswith("error_code") and node.value:
            self.setData(1, ToneRole, "error")
        for column in (0, 1):
            self.setToolTip(column, "\n".join(filter(None, (node.name, node.text, node.note))))
        if node.children:
            self.setChildIndicatorPolicy(QTreeWidgetItem.ChildIndicatorPolicy.ShowIndicator)


class MessageTree(ValueTree):
    """Shows the fields of one message as a tree."""

    field_chosen = Signal(object)  # emits the selected FieldNode

    def __init__(self, name: str) -> None:
        super().__init__(name, _NoteDelegate)
        self._lines_left = 0
        self.itemExpanded.connect(self._fill)
        self.itemSelectionChanged.connect(self._emit_selection)

    def show_fields(self, fields: Sequence[FieldNode], opened: Sequence[FieldNode] | None = None) -> None:
        """Replace the displayed fields and expand those listed in ``opened``. By default, only a few fields are expanded, to keep the tree
        readable.
        """
        self.clear()
        items = [_FieldItem(node) for node in fields]
        self.addTopLevelItems(items)
        self._lines_left = OPENED_LINES_MAX
        self._open([item for item in items if opened is None or any(item.node is opened_node for opened_node in opened)])

    def choose(self, path: Sequence[FieldNode]) -> None:
        """Select a field by its path from the root."""
        item = self.invisibleRootItem()
        for node in path:
            item.setExpanded(True)
            item = next(child for child in _children(item) if child.node is node)
        if path:
            self.setCurrentItem(item)
            self.scrollToItem(item)

    def chosen_record(self) -> FieldNode | None:
        """The selected record, or the record that contains the selected field."""
        item: QTreeWidgetItem | None = next(iter(self.selectedItems()), None)
        while isinstance(item, _FieldItem) and item.node.partition < 0:
            item = item.parent()
        return item.node if isinstance(item, _FieldItem) else None

    def _open(self, items: Sequence[_FieldItem]) -> None:
        elements = [item for item in items if item.node.name.startswith(("[", "record "))]
        for item in items:
            node = item.node
            is_one_of_many = len(elements) > OPENED_CHILDREN_MAX and item in elements
            if node.children and self._lines_left > 0 and node.name not in FOLDED and not is_one_of_many:
                # Do not expand a list of plain values, because its values are already shown inline.
                if node.children[0].name != "[0]" or node.children[0].children:
                    self._lines_left -= len(node.children)
                    item.setExpanded(True)
                    self._open(_children(item)[:OPENED_LINES_MAX])

    def _fill(self, item: QTreeWidgetItem) -> None:
        if isinstance(item, _FieldItem) and not item.childCount():
            item.addChildren([_FieldItem(node) for node in item.node.children])

    def _chosen(self) -> FieldNode | None:
        return next((item.node for item in self.selectedItems() if isinstance(item, _FieldItem)), None)

    def _emit_selection(self) -> None:
        if (node := self._chosen()) is not None:
            self.field_chosen.emit(node)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self.setColumnWidth(0, min(NAMES_WIDTH_MAX, self.width() // 2))

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.matches(QKeySequence.StandardKey.Copy) and (node := self._chosen()) is not None:
            _copy(node)
        else:
            super().keyPressEvent(event)

    def contextMenuEvent(self, event: QContextMenuEvent) -> None:
        if (node := self._chosen()) is not None:
            menu = QMenu(self)
            menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
            menu.addAction(tr("Copy value"), partial(_copy, node))
            menu.popup(event.globalPos())


def _children(item: QTreeWidgetItem) -> list[_FieldItem]:
    return [child for place in range(item.childCount()) if isinstance(child := item.child(place), _FieldItem)]


def _copy(node: FieldNode) -> None:
    """Copy the full value, since the displayed text may be truncated or quoted."""
    value = node.value
    QGuiApplication.clipboard().setText(value if isinstance(value, str) else value.hex() if isinstance(value, bytes) else node.text)
