"""The sidebar's tree model. It lists the cluster with its nodes, each application with its groups, and each topic with its partitions.

Each update compares the desired rows with the existing rows. Rows that remain keep their index, which preserves their selection and
expansion state.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field
from typing import Any, Final

from PySide6.QtCore import QAbstractItemModel, QModelIndex, QObject, Qt

from kafkalab.ui.itemmodels.roles import (
    NO_PARENT,
    BriefRemarkRole,
    ColourRole,
    ExpandedRole,
    GlyphRole,
    Index,
    LinkRole,
    NameRole,
    RemarkRole,
    ToneRole,
)
from kafkalab.ui.itemmodels.sidebar_rows import (
    Face,
    Folder,
    Row,
    application_face,
    application_rows,
    group_face,
    node_rows,
    partition_face,
    topic_rows,
)
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.core.entities import Partition, Topic
from kafkalab.ui.model.core.links import Link, LinkKind
from kafkalab.ui.model.listings.playground_groups import row_members
from kafkalab.ui.theme.formats import format_count

NODES, CLIENTS, TOPICS = range(3)
_NAMED: Final = frozenset({LinkKind.TOPIC, LinkKind.GROUP, LinkKind.APPLICATION})


@dataclass(slots=True, eq=False)
class _Item:
    face: Face
    parent: _Item | None
    row: int
    children: list[_Item] = field(default_factory=list)
    is_stale: bool = False
    """Whether the row's display data needs to be rebuilt. Partition rows are rebuilt lazily, because there may be thousands of them and
    only a few are visible.
    """


@dataclass(frozen=True, slots=True)
class Place:
    """A predefined navigation entry in the sidebar."""

    link: Link
    title: str
    remark: Callable[[], str] = str
    children: Sequence[Place] = ()
    """The predefined child rows. Not used for the cluster, topic and application sections, whose rows come from the cluster model."""
    rows: Callable[[], Sequence[Place]] | None = None
    """A callback that generates the child rows dynamically. If set, it is used instead of ``children``."""
    glyph: str = ""
    is_listed: Callable[[], bool] = lambda: True
    """A callback that returns whether this sidebar section should be shown. Used only for top-level rows."""


class SidebarModel(QAbstractItemModel):
    """The tree model for the sidebar.

    :param places: the top-level rows: cluster, applications, topics, and any others.
    """

    def __init__(self, cluster: ClusterModel, places: Sequence[Place], parent: QObject | None = None) -> None:
        super().__init__(parent)
        self._cluster = cluster
        self.hides_status = False
        self._show_internal = False
        self._filter = ""
        self._no_leader = cluster.no_leader
        self._root = _Item(Face(Link.cluster(), ""), None, 0)
        self._root.children = [_Item(Face(top_level.link, top_level.title), self._root, row) for row, top_level in enumerate(places)]
        self._by_link = {item.face.key: item for item in self._root.children}
        self._places = [entry for place in places for entry in (place, *place.children)]
        for item, place in zip(self._root.children, places, strict=True):
            self._sync(item, [Face(child.link, child.title) for child in place.children])

    # --- updating -----------------------------------------------------------------------------

    def set_show_internal(self, show: bool) -> None:
        """Show or hide internal topics."""
        self._show_internal = show
        self._sync_topics()

    def set_filter(self, text: str) -> None:
        """Show only the topics, partitions, applications and groups whose names contain ``text``. Nodes are always shown."""
        self._filter = text.strip().lower()
        self._sync_topics()
        self._sync_applications()

    def rows_to_expand(self) -> list[QModelIndex]:
        """Return the rows that must be expanded to show the filter's matches."""
        sections = [self._root.children[TOPICS], self._root.children[CLIENTS]] if self._filter else []
        parents = (item for section in sections for item in _descendants(section) if item.children)
        return [self._index(item) for item in parents if isinstance(item.face.key, Folder) or not self._matches(item.face.key.name)]

    def key_of(self, index: Index) -> Link | Folder:
        """Return the key that identifies a row."""
        return self._item(index).face.key

    def links_under(self, index: Index) -> Iterator[Link]:
        """Yield the :class:`Link` of every row nested under a row, at any depth. Partitions are omitted: their topic speaks for them."""
        return _links_under(self._item(index))

    def sibling_texts(self, index: Index) -> Iterator[str]:
        """Yield the label of each row that has the same parent as this row."""
        for item in self._item(index.parent()).children:
            yield item.face.text

    def _matches(self, name: str) -> bool:
        return self._filter in name.lower()

    def refresh(self, now_ms: float) -> None:
        """Update all rows."""
        self._sync_nodes(now_ms)
        self._sync_topics()
        self._sync_applications()

    def apply(self, changes: ChangeSet, now_ms: float) -> None:
        """Update the rows affected by the given model changes."""
        if changes.touches(Part.NODES, Part.QUORUM, Part.FAULTS):
            self._sync_nodes(now_ms)
        if Part.TOPICS in changes or self._cluster.no_leader is not self._no_leader:
            self._sync_topics()
        elif Part.PARTITIONS in changes:
            self._touch_partitions(changes)
        if changes.touches(Part.GROUPS, Part.APPLICATIONS):
            self._sync_applications()

    def tick(self, now_ms: float) -> None:
        """Update the values that change over time: consumer lag, node downtime, and the status text of the predefined sidebar entries."""
        topics = sum(not topic.internal for topic in self._cluster.topics.values())
        shared = row_members(self._cluster)
        counts = {self._root.children[TOPICS].face.key: topics, self._root.children[CLIENTS].face.key: len(shared)}
        for place in self._places:
            remark = format_count(count) if (count := counts.get(place.link)) else place.remark()
            self._set_display_data(self._by_link[place.link], Face(place.link, place.title, remark=remark))
            if place.rows is not None:
                self._sync(self._by_link[place.link], [Face(child.link, child.title, child.glyph) for child in place.rows()])
        for group in self._cluster.groups.values():
            if (item := self._by_link.get(group.link)) is not None:
                self._set_display_data(item, group_face(group).without_prefix(item.face.hidden_prefix))
        for application in self._cluster.applications.values():
            if (item := self._by_link.get(application.link)) is not None:
                self._set_display_data(item, application_face(self._cluster, application, hides_status=self.hides_status))
        if any(node.is_down for node in self._cluster.nodes.values()):
            self._sync_nodes(now_ms)

    def index_of(self, link: Link | None) -> QModelIndex:
        """Return the index of the row for ``link``, or an invalid index if the tree has no such row."""
        if link is None:
            return QModelIndex()
        item = self._by_link.get(link)
        if item is None and (partition := link.topic_partition) is not None:
            item = self._by_link.get(Link.of_partition(partition.topic, partition.partition))
        return QModelIndex() if item is None else self._index(item)

    def section_index(self, section: int) -> QModelIndex:
        """Return the index of a section's row, such as :data:`TOPICS`."""
        return self.index(section, 0)

    def _sync_nodes(self, now_ms: float) -> None:
        self._sync_tree(self._root.children[NODES], node_rows(self._cluster, now_ms))

    def _sync_topics(self) -> None:
        self._no_leader = self._cluster.no_leader
        shown: list[tuple[Topic, list[Partition]]] = []
        for topic in self._cluster.topics.values():
            if not self._show_internal and topic.internal:
                continue
            partitions = topic.sorted_partitions
            if not self._matches(topic.name):
                partitions = [partition for partition in partitions if self._matches(str(partition.topic_partition))]
                if not partitions:
                    continue
            shown.append((topic, partitions))
        self._sync_tree(self._root.children[TOPICS], topic_rows([topic for topic, _ in shown]))
        for topic, partitions in shown:
            item = self._by_link[topic.link]
            # Without a filter, the number of partitions says which they are.
            if self._filter or len(item.children) != len(partitions):
                self._sync(item, [Face(partition.link, str(partition.topic_partition)) for partition in partitions])
            self._mark_partitions_stale(item)

    def _touch_partitions(self, changes: ChangeSet) -> None:
        for name in {tp.topic for tp in changes.partitions}:
            if (item := self._by_link.get(Link.topic(name))) is not None:
                self._mark_partitions_stale(item)

    def _mark_partitions_stale(self, topic: _Item) -> None:
        for item in topic.children:
            if not item.is_stale:
                item.is_stale = True
                index = self._index(item)
                self.dataChanged.emit(index, index)

    def _sync_applications(self) -> None:
        self._sync_tree(self._root.children[CLIENTS], application_rows(self._cluster, self._matches, hides_status=self.hides_status))

    def _sync_tree(self, parent: _Item, rows: Sequence[Row]) -> None:
        self._sync(parent, [row.face for row in rows])
        for item, row in zip(parent.children, rows, strict=True):
            if isinstance(row.face.key, Folder) or row.face.key.kind in (LinkKind.APPLICATION, LinkKind.GROUP):
                self._sync_tree(item, row.children)

    def _sync(self, parent: _Item, faces: Sequence[Face]) -> None:
        """Update the children of ``parent`` to match ``faces``, touching as few rows as possible."""
        wanted = {face.key for face in faces}
        position = len(parent.children) - 1
        while position >= 0:
            if parent.children[position].face.key not in wanted:
                self._remove(parent, position)
            position -= 1
        if faces and not parent.children:
            self._insert(parent, 0, faces)
            return
        existing = {child.face.key: child for child in parent.children}
        for row, face in enumerate(faces):
            old = existing.pop(face.key, None)
            if row < len(parent.children) and parent.children[row].face.key == face.key:
                self._set_display_data(parent.children[row], face)
                continue
            # The row is either new or has moved. If it has moved, remove it from its old position first.
            if old is not None:
                self._remove(parent, old.row)
            self._insert(parent, row, [face])

    def _insert(self, parent: _Item, row: int, faces: Sequence[Face]) -> None:
        self.beginInsertRows(self._index(parent), row, row + len(faces) - 1)
        items = [_Item(face, parent, row) for face in faces]
        parent.children[row:row] = items
        for later in range(row, len(parent.children)):
            parent.children[later].row = later
        self._by_link.update((item.face.key, item) for item in items)
        self.endInsertRows()

    def _remove(self, parent: _Item, row: int) -> None:
        self.beginRemoveRows(self._index(parent), row, row)
        gone = parent.children.pop(row)
        for later in range(row, len(parent.children)):
            parent.children[later].row = later
        for item in (gone, *_descendants(gone)):
            if self._by_link.get(item.face.key) is item:
                del self._by_link[item.face.key]
        self.endRemoveRows()

    def _set_display_data(self, item: _Item, face: Face) -> None:
        if item.face != face:
            item.face = face
            index = self._index(item)
            self.dataChanged.emit(index, index)

    # --- QAbstractItemModel ---------------------------------------------------------------------

    def _item(self, index: Index) -> _Item:
        if not index.isValid():
            return self._root
        item = index.internalPointer()
        assert isinstance(item, _Item)
        return item

    def _index(self, item: _Item) -> QModelIndex:
        return QModelIndex() if item is self._root else self.createIndex(item.row, 0, item)

    def index(self, row: int, column: int, parent: Index = NO_PARENT) -> QModelIndex:
        children = self._item(parent).children
        if column != 0 or not 0 <= row < len(children):
            return QModelIndex()
        return self.createIndex(row, 0, children[row])

    def parent(self, index: Index = NO_PARENT) -> QModelIndex:  # type: ignore[override]
        parent = self._item(index).parent
        return QModelIndex() if parent is None else self._index(parent)

    def rowCount(self, parent: Index = NO_PARENT) -> int:
        return len(self._item(parent).children)

    def columnCount(self, parent: Index = NO_PARENT) -> int:
        return 1

    def flags(self, index: Index) -> Qt.ItemFlag:
        if not index.isValid():
            return Qt.ItemFlag.NoItemFlags
        return Qt.ItemFlag.ItemIsEnabled | Qt.ItemFlag.ItemIsSelectable

    def data(self, index: Index, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        item = self._item(index)
        link = item.face.key if isinstance(item.face.key, Link) else None
        if item.is_stale and link is not None and (partition := self._cluster.partition(link.name, link.partition)) is not None:
            prefix = self._item(index.parent()).face.hidden_prefix
            item.face, item.is_stale = partition_face(partition, self._no_leader).without_prefix(prefix), False
        face = item.face
        if role == Qt.ItemDataRole.DisplayRole:
            return face.text
        if role == Qt.ItemDataRole.ToolTipRole:
            # Repeat the row's text in the tooltip, because the text may be elided in the sidebar.
            return "\n".join(filter(None, (" · ".join(filter(None, (face.hidden_prefix + face.text, face.remark))), face.tip)))
        if role == Qt.ItemDataRole.AccessibleTextRole:
            return ", ".join(filter(None, (face.hidden_prefix + face.text, face.remark)))
        if role == LinkRole:
            return link
        if role == ExpandedRole:
            return face.starts_expanded
        if role == ToneRole:
            return face.tone
        if role == NameRole:
            return link is None or link.kind in _NAMED
        if role in (RemarkRole, BriefRemarkRole):
            return face.remark if role == RemarkRole else face.brief_remark
        if role == GlyphRole:
            return face.glyph
        if role == ColourRole:
            return face.colour
        return None


def _descendants(item: _Item) -> Iterator[_Item]:
    for child in item.children:
        yield child
        yield from _descendants(child)


def _links_under(item: _Item) -> Iterator[Link]:
    if isinstance(item.face.key, Folder) or item.face.key.kind is not LinkKind.TOPIC:
        for child in item.children:
            if isinstance(child.face.key, Link):
                yield child.face.key
            yield from _links_under(child)
