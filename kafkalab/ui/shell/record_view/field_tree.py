"""A tree of names and values, for decoded JSON, headers or batch metadata."""

import json
from collections.abc import Sequence
from functools import partial
from typing import Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QContextMenuEvent, QGuiApplication
from PySide6.QtWidgets import QMenu, QTreeWidgetItem

from kafkalab.records.reading.shown import JsonNode
from kafkalab.records.search.syntax import is_field, member_path
from kafkalab.ui.itemmodels.roles import MonoRole, ToneRole
from kafkalab.ui.language import tr, trn
from kafkalab.ui.shell.record_view.path_tree import PathRole, PathTree
from kafkalab.ui.shell.services.trace import trace_title
from kafkalab.ui.theme.plain_text import caption
from kafkalab.ui.widgets.delegates import RowDelegate

LiteralRole: Final = Qt.ItemDataRole.UserRole + 100
"""A field's whole value as JSON. Empty for an object, an array or a shortened text."""
OPEN_DEPTH: Final = 2


class FieldList(PathTree):
    """Rows that stand for fields, with their context menu."""

    condition_chosen = Signal(str)
    column_chosen = Signal(str)
    trace_requested = Signal(str)

    def __init__(self, name: str, delegate: type[RowDelegate] = RowDelegate) -> None:
        super().__init__(name, delegate)
        self.can_filter = False
        """Whether the tree belongs to a list that :attr:`condition_chosen` can filter."""

    def menu_for(self, item: QTreeWidgetItem) -> QMenu:
        menu = QMenu(self)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        path = item.data(0, PathRole) if is_field(item.data(0, PathRole)) else ""
        literal = (item.data(0, LiteralRole) or "") if path else ""
        shown = item.text(1)
        text = json.loads(shown) if shown.startswith('"') and (literal or shown.endswith('…"')) else shown
        copy = QGuiApplication.clipboard().setText
        if literal not in ("", "null") and text.strip():
            menu.addAction(caption(trace_title(text)), partial(self.trace_requested.emit, text))
        if literal and self.can_filter:
            menu.addAction(tr("Show only records with this value"), partial(self.condition_chosen.emit, f"{path} = {literal}"))
            menu.addAction(tr("Hide records with this value"), partial(self.condition_chosen.emit, f"{path} != {literal}"))
        if path:
            menu.addAction(tr("Add as a column"), partial(self.column_chosen.emit, path))
            menu.addSeparator()
            menu.addAction(tr("Copy path"), lambda: copy(path))
        menu.addAction(tr("Copy value"), lambda: copy(text))
        return menu

    def contextMenuEvent(self, event: QContextMenuEvent) -> None:
        for item in self.selectedItems():
            self.menu_for(item).popup(event.globalPos())


class FieldTree(FieldList):
    def __init__(self) -> None:
        super().__init__(tr("Fields"))

    def show_tree(self, root: JsonNode) -> None:
        """Show the children of ``root``. ``root.name`` is the prefix of their paths in filter expressions, and may be empty."""
        self.setRootIsDecorated(any(child.size for child in root.children))
        self.fill(str(root.name), _items(root, str(root.name)), open_depth=OPEN_DEPTH)
        self.header().setResizeContentsPrecision(20)
        self.setColumnWidth(0, min(self.sizeHintForColumn(0) + 6, max(130, self.width() // 2)))


def _items(parent: JsonNode, path: str) -> Sequence[QTreeWidgetItem]:
    items = []
    for node in parent.children:
        own_path = member_path(path, node.name)
        if node.size:
            text = trn("{n} field", "{n} fields", node.size) if node.text == "{}" else trn("{n} entry", "{n} entries", node.size)
            item = _item(own_path, str(node.name), text, is_value=False)
            item.addChildren(_items(node, own_path))
        else:
            item = _item(own_path, str(node.name), node.text, is_value=True)
            item.setData(0, LiteralRole, "" if node.is_cut or node.size == 0 else node.text)
        items.append(item)
    if parent.is_cut:
        items.append(_item(f"…{path}", "…", tr("{count} more").format(count=(parent.size or 0) - len(items)), is_value=False))
    return items


def _item(path: str, name: str, text: str, *, is_value: bool) -> QTreeWidgetItem:
    item = QTreeWidgetItem([name, text])
    item.setData(0, PathRole, path)
    item.setData(0, ToneRole, "muted")
    item.setData(1, *((MonoRole, True) if is_value else (ToneRole, "muted")))
    for column in (0, 1):
        item.setToolTip(column, f"{path if is_field(path) else name}\n{text}")
    return item
