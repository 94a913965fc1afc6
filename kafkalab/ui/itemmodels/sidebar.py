"""The sidebar's tree model. It lists the cluster with its nodes, each application with its groups, and each topic with its partitions.

Each update compares the desired rows with the existing rows. Rows that remain keep their index, which preserves their selection and
expansion state. A large cluster has thousands of rows that are never seen. A topic's partition rows are therefore built only when they are
asked for, and the state of a partition or a group is followed only once a view has read its row.
"""

import math
from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence, Set
from dataclasses import dataclass, field
from itertools import chain, groupby
from typing import Any, Final

from PySide6.QtCore import QAbstractItemModel, QModelIndex, QObject, Qt

from kafkalab.engine.telemetry.frameworks import streams_owner
from kafkalab.ui.itemmodels.name_folding import Folding, fold_names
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
    internal_topics_folder,
    node_rows,
    partition_face,
    topic_rows,
)
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.core.entities import Partition, Topic
from kafkalab.ui.model.core.links import Link, LinkKind
from kafkalab.ui.model.listings.built_in_groups import row_members
from kafkalab.ui.theme.formats import format_count

CLIENTS: Final = Link.place("Clients")
TOPICS: Final = Link.place("Topics")
NODES: Final = Link.cluster()
_NAMED: Final = frozenset({LinkKind.TOPIC, LinkKind.GROUP, LinkKind.APPLICATION})
_ROW_FLAGS: Final = Qt.ItemFlag.ItemIsEnabled | Qt.ItemFlag.ItemIsSelectable


@dataclass(slots=True, eq=False)
class _Item:
    face: Face
    parent: _Item | None
    row: int
    children: list[_Item] = field(default_factory=list)
    has_unbuilt_children: bool = False
    """Whether this is a topic whose partition rows nobody has asked for yet."""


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
        self._left_out: Set[Link] = frozenset()
        self._topic_folding = Folding()
        self._group_folding = Folding()
        self._no_leader = cluster.no_leader
        self._listed_topics: list[tuple[str, int, bool]] | None = None
        self._streams_ids: set[str] = set()
        self._streams_owners: dict[str, str] = {}
        """The Streams group of each topic that is listed below its application."""
        self._unfolded: set[_Item] = set()
        """The topics whose partition rows have been built."""
        self._followed: set[_Item] = set()
        """The partitions and groups whose rows have been read."""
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
        self._listed_topics = None
        self._sync_topics()
        self._sync_applications()

    def leave_out(self, links: Set[Link]) -> None:
        """List these topics, applications and groups only if they match a filter."""
        if links != self._left_out:
            self._left_out = links
            self._sync_topics()
            self._sync_applications()
            self.tick(self._cluster.now_ms)

    def rows_to_expand(self) -> list[QModelIndex]:
        """Return the rows that must be expanded to show the filter's matches."""
        sections = [self._by_link[TOPICS], self._by_link[CLIENTS]] if self._filter else []
        parents = (item for section in sections for item in _descendants(section) if item.children or item.has_unbuilt_children)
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
        owners = self._streams_owners
        if Part.TOPICS in changes or self._cluster.streams.by_id.keys() != self._streams_ids:
            self._sync_topics()
        elif Part.PARTITIONS in changes or self._cluster.no_leader is not self._no_leader:
            self._sync_partitions()
        if changes.touches(Part.GROUPS, Part.APPLICATIONS, Part.FINDINGS) or self._streams_owners != owners:
            self._sync_applications()

    def tick(self, now_ms: float) -> None:
        """Update the values that change over time: consumer lag, node downtime, and the status text of the predefined sidebar entries."""
        topics = sum(not topic.internal for topic in self._cluster.topics.values()) - len(self._streams_owners)
        left_out = Counter(link.kind for link in self._left_out)
        counts = {TOPICS: topics - left_out[LinkKind.TOPIC], CLIENTS: len(row_members(self._cluster).keys() - self._left_out)}
        for place in self._places:
            remark = format_count(count) if (count := counts.get(place.link)) else place.remark()
            self._set_display_data(self._by_link[place.link], Face(place.link, place.title, remark=remark))
            if place.rows is not None:
                self._sync(self._by_link[place.link], [Face(child.link, child.title, child.glyph) for child in place.rows()])
        self._update_followed(LinkKind.GROUP)
        for application in self._cluster.applications.values():
            if (item := self._by_link.get(application.link)) is not None:
                face = application_face(self._cluster, application, hides_status=self.hides_status)
                self._set_display_data(item, face._replace(starts_expanded=item.face.starts_expanded))
        if any(node.is_down for node in self._cluster.nodes.values()):
            self._sync_nodes(now_ms)

    def index_of(self, link: Link | None) -> QModelIndex:
        """Return the index of the row for ``link``, or an invalid index if the tree has no such row."""
        if link is None:
            return QModelIndex()
        item = self._by_link.get(link)
        if item is None and link.kind is LinkKind.GROUP and (folder := self._by_link.get(internal_topics_folder(link.name))) is not None:
            item = folder.parent  # The application's row stands for its only group.
        if item is None and (partition := link.topic_partition) is not None:
            if (topic := self._by_link.get(Link.topic(partition.topic))) is not None:
                self.fetchMore(self._index(topic))
            item = self._by_link.get(Link.of_partition(partition.topic, partition.partition))
        return QModelIndex() if item is None else self._index(item)

    def _sync_nodes(self, now_ms: float) -> None:
        self._sync_tree(self._by_link[NODES], node_rows(self._cluster, now_ms))

    def _find_streams_owners(self) -> None:
        self._streams_ids = set(self._cluster.streams.by_id)
        self._streams_owners = {}
        if self._streams_ids:
            for topic in self._cluster.topics.values():
                owner = streams_owner(topic.name, self._cluster.groups)
                if owner in self._streams_ids and self._left_out.isdisjoint((topic.link, Link.group(owner))):
                    self._streams_owners[topic.name] = owner

    def _matches_topic(self, topic: Topic) -> bool:
        return self._matches(topic.name) or bool(self._matching_partitions(topic))

    def _sync_topics(self) -> None:
        self._find_streams_owners()
        topics = (topic for topic in self._cluster.topics.values() if self._show_internal or not topic.internal)
        shown = [topic for topic in topics if topic.name not in self._streams_owners and self._matches_topic(topic)]
        if self._left_out and not self._filter:
            shown = [topic for topic in shown if topic.link not in self._left_out]
        listed = [(topic.name, topic.colour, topic.internal) for topic in shown]
        if listed != self._listed_topics:
            self._listed_topics = listed
            self._topic_folding.withdraw(self._streams_owners)
            self._sync_tree(self._by_link[TOPICS], topic_rows(shown, fold_names if self._filter else self._topic_folding.fold))
        self._sync_partitions()

    def _matching_partitions(self, topic: Topic) -> list[Partition]:
        return [partition for partition in topic.sorted_partitions if self._matches(str(partition.topic_partition))]

    def _partition_faces(self, item: _Item) -> list[Face]:
        topic = self._cluster.topics.get(item.face.key.name)
        partitions = [] if topic is None else self._matching_partitions(topic)
        return [Face(partition.link, str(partition.topic_partition)) for partition in partitions]

    def _sync_partitions(self) -> None:
        self._no_leader = self._cluster.no_leader
        for item in list(self._unfolded):
            faces = self._partition_faces(item)
            if [face.key for face in faces] != [child.face.key for child in item.children]:
                self._sync(item, faces)
        self._update_followed(LinkKind.PARTITION)

    def _update_followed(self, kind: LinkKind) -> None:
        for item in [item for item in self._followed if _kind_of(item) is kind]:
            self._set_display_data(item, self._current_face(item))

    def _current_face(self, item: _Item) -> Face:
        """Return the display data of a partition or a group, as the cluster model has it now."""
        link = item.face.key
        assert isinstance(link, Link) and item.parent is not None
        if link.kind is LinkKind.GROUP:
            group = self._cluster.groups.get(link.name)
            return item.face if group is None else group_face(group).without_prefix(item.face.hidden_prefix)
        partition = self._cluster.partition(link.name, link.partition)
        if partition is None:
            return item.face
        return partition_face(partition, self._no_leader).without_prefix(item.parent.face.hidden_prefix)

    def _sync_applications(self) -> None:
        left_out = () if self._filter else self._left_out
        fold = fold_names if self._filter else self._group_folding.fold
        internal: dict[str, list[Topic]] = {}
        for name, owner in self._streams_owners.items():
            if (topic := self._cluster.topics.get(name)) is not None and self._matches_topic(topic):
                internal.setdefault(owner, []).append(topic)
        rows = application_rows(
            self._cluster, self._matches, hides_status=self.hides_status, left_out=left_out, fold=fold, internal_topics=internal
        )
        self._sync_tree(self._by_link[CLIENTS], rows)

    def _sync_tree(self, parent: _Item, rows: Sequence[Row]) -> None:
        self._sync(parent, [row.face for row in rows])
        for item, row in zip(parent.children, rows, strict=True):
            if isinstance(row.face.key, Folder) or row.face.key.kind in (LinkKind.APPLICATION, LinkKind.GROUP):
                self._sync_tree(item, row.children)

    def _sync(self, parent: _Item, faces: Sequence[Face]) -> None:
        """Update the children of ``parent`` to match ``faces``, touching as few rows as possible."""
        old_rows = {child.face.key: child.row for child in parent.children}
        kept = _in_order([face.key for face in faces if face.key in old_rows], old_rows)
        for rows in reversed(_runs([child.face.key not in kept for child in parent.children])):
            self._remove(parent, rows)
        for rows in _runs([face.key not in kept for face in faces]):
            self._insert(parent, rows.start, faces[rows.start : rows.stop])
        for child, face in zip(parent.children, faces, strict=True):
            self._set_display_data(child, face)

    def _insert(self, parent: _Item, row: int, faces: Sequence[Face]) -> None:
        self.beginInsertRows(self._index(parent), row, row + len(faces) - 1)
        items = [_Item(face, parent, row) for face in faces]
        for item in items:
            item.has_unbuilt_children = _kind_of(item) is LinkKind.TOPIC
        parent.children[row:row] = items
        for later in range(row, len(parent.children)):
            parent.children[later].row = later
        self._by_link.update((item.face.key, item) for item in items)
        self.endInsertRows()

    def _remove(self, parent: _Item, rows: range) -> None:
        self.beginRemoveRows(self._index(parent), rows.start, rows.stop - 1)
        gone = parent.children[rows.start : rows.stop]
        del parent.children[rows.start : rows.stop]
        for later in range(rows.start, len(parent.children)):
            parent.children[later].row = later
        for item in chain(gone, *map(_descendants, gone)):
            if self._by_link.get(item.face.key) is item:
                del self._by_link[item.face.key]
            self._unfolded.discard(item)
            self._followed.discard(item)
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

    def hasChildren(self, parent: Index = NO_PARENT) -> bool:
        item = self._item(parent)
        return item.has_unbuilt_children or bool(item.children)

    def canFetchMore(self, parent: Index) -> bool:
        return self._item(parent).has_unbuilt_children

    def fetchMore(self, parent: Index) -> None:
        item = self._item(parent)
        if item.has_unbuilt_children:
            item.has_unbuilt_children = False
            self._unfolded.add(item)
            self._sync(item, self._partition_faces(item))

    def columnCount(self, parent: Index = NO_PARENT) -> int:
        return 1

    def flags(self, index: Index) -> Qt.ItemFlag:
        return _ROW_FLAGS if index.isValid() else Qt.ItemFlag.NoItemFlags

    def data(self, index: Index, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        item = self._item(index)
        link = item.face.key if isinstance(item.face.key, Link) else None
        if item not in self._followed and _kind_of(item) in (LinkKind.PARTITION, LinkKind.GROUP):
            self._followed.add(item)
            item.face = self._current_face(item)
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


def _in_order(keys: Sequence[Link | Folder], old_rows: Mapping[Link | Folder, int]) -> set[Link | Folder]:
    """Return the rows that can stay in place. A row that has overtaken another must be removed and inserted again."""
    kept = set()
    next_row = math.inf
    for key in reversed(keys):
        if old_rows[key] < next_row:
            kept.add(key)
            next_row = old_rows[key]
    return kept


def _runs(flags: Sequence[bool]) -> list[range]:
    """Return the positions of each run of true values."""
    runs = []
    start = 0
    for flag, run in groupby(flags):
        stop = start + len(list(run))
        if flag:
            runs.append(range(start, stop))
        start = stop
    return runs


def _kind_of(item: _Item) -> LinkKind | None:
    return item.face.key.kind if isinstance(item.face.key, Link) else None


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
