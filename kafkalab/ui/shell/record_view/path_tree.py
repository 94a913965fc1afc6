"""A tree that keeps its open rows, its current row and its scroll position when it is filled with another record's fields."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QAbstractItemView, QTreeWidgetItem

from kafkalab.ui.widgets.delegates import RowDelegate
from kafkalab.ui.widgets.value_tree import ValueTree

PathRole: Final = Qt.ItemDataRole.UserRole
"""Identifies a row among the rows of all records."""
TOGGLED_MAX: Final = 1_000


@dataclass(slots=True)
class _Place:
    """What the user has done in a tree. A record that does not have these paths leaves them as they are."""

    is_open: dict[str, bool] = field(default_factory=dict)
    current: str = ""
    anchor: str = ""
    """The row that stays at ``anchor_top`` on the screen."""
    anchor_top: int = 0


class PathTree(ValueTree):
    def __init__(self, name: str, delegate: type[RowDelegate] = RowDelegate) -> None:
        super().__init__(name, delegate)
        self.setVerticalScrollMode(QAbstractItemView.ScrollMode.ScrollPerPixel)
        self._places: dict[str, _Place] = {}
        self._place = _Place()
        self._is_filling = False
        self._restored = self._position()
        self.itemExpanded.connect(self._remember_toggle)
        self.itemCollapsed.connect(self._remember_toggle)

    def fill(self, part: str, items: Sequence[QTreeWidgetItem], *, open_depth: int) -> None:
        """Replace the rows. Each ``part`` of a record has its own place. Rows above ``open_depth`` are open unless the user closed them."""
        if self._position() != self._restored:
            self._remember_position()
        self._place = self._places.setdefault(part, _Place())
        self._is_filling = True
        self.clear()
        self.addTopLevelItems(items)
        by_path = {}
        for item, depth in _walk(self.invisibleRootItem(), 0):
            path = item.data(0, PathRole)
            by_path[path] = item
            if item.childCount():
                item.setExpanded(self._place.is_open.get(path, depth < open_depth))
        self._restore_position(by_path)
        self._is_filling = False
        self._restored = self._position()

    def _position(self) -> tuple[str, int]:
        current = self.currentItem()
        return "" if current is None else current.data(0, PathRole), self.verticalScrollBar().value()

    def _remember_toggle(self, item: QTreeWidgetItem) -> None:
        if self._is_filling:
            return
        is_open = self._place.is_open
        is_open[item.data(0, PathRole)] = item.isExpanded()
        if len(is_open) > TOGGLED_MAX:
            del is_open[next(iter(is_open))]

    def _remember_position(self) -> None:
        current = self.currentItem()
        is_current_visible = current is not None and self.visualItemRect(current).intersects(self.viewport().rect())
        anchor = current if is_current_visible else self.itemAt(0, 0)
        if current is not None:
            self._place.current = current.data(0, PathRole)
        if anchor is not None:
            self._place.anchor = anchor.data(0, PathRole)
            self._place.anchor_top = self.visualItemRect(anchor).top()

    def _restore_position(self, by_path: dict[str, QTreeWidgetItem]) -> None:
        place, bar = self._place, self.verticalScrollBar()
        if (current := by_path.get(place.current)) is not None and _is_reachable(current):
            self.setCurrentItem(current)
        self.doItemsLayout()
        bar.setValue(0)
        if (anchor := by_path.get(place.anchor)) is not None and _is_reachable(anchor):
            bar.setValue(self.visualItemRect(anchor).top() - place.anchor_top)


def _walk(parent: QTreeWidgetItem, depth: int) -> Iterator[tuple[QTreeWidgetItem, int]]:
    for child in map(parent.child, range(parent.childCount())):
        assert child is not None
        yield child, depth
        yield from _walk(child, depth + 1)


def _is_reachable(item: QTreeWidgetItem) -> bool:
    parent = item.parent()
    return parent is None or (parent.isExpanded() and _is_reachable(parent))
