"""The znode tree as a table. Only expanded branches have rows, so even thousands of znodes are cheap to display."""

from collections import defaultdict
from typing import Final, NamedTuple

from PySide6.QtCore import QModelIndex, Qt
from PySide6.QtGui import QKeyEvent

from kafkalab.engine.telemetry.zookeeper import WatchFacts, ZnodeKey, ZnodeLevel
from kafkalab.ui.itemmodels.tables import Column, TableModel, natural
from kafkalab.ui.language import tr, translatable
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.theme.formats import format_count
from kafkalab.ui.widgets.row_table import RowTable

FRESH_MS: Final = 2_000
"""How long a znode is highlighted after a write."""
OPEN_AT_FIRST: Final = ("/brokers", "/brokers/ids", "/brokers/topics")
INDENT: Final = "\u2003"


class ZnodeRow(NamedTuple):
    path: str
    name: str  # The name, indented and with an expand marker. Search results use the full path instead.
    first_seen: ZnodeLevel  # displayed if the znode is deleted before the rows are next rebuilt


def parent_of(path: str) -> str:
    """Return the parent path, for example ``/brokers`` for ``/brokers/ids``. Returns an empty string for a top-level znode."""
    return path.rpartition("/")[0]


class ZnodeTree(RowTable):
    """The znode tree. Click a branch or use the Right and Left keys to expand and collapse it. A search lists the znodes whose path or
    value contains every search word.
    """

    def __init__(self, cluster: ClusterModel) -> None:
        self._cluster = cluster
        self._open = set(OPEN_AT_FIRST)
        self._words: list[str] = []
        self._keys: set[ZnodeKey] = set()
        self._listed: list[ZnodeRow] | None = None  # all znodes, sorted; built lazily for searches
        self.children_of: defaultdict[str, set[str]] = defaultdict(set)
        self.watches: dict[str, list[WatchFacts]] = {}
        columns: tuple[Column[ZnodeRow], ...] = (
            Column(translatable("Znode"), lambda row: row.name, tone=self._tone, detail=lambda row: row.path, name=True, width=204),
            Column(
                translatable("Owner"),
                self._owner,
                tip=translatable("An ephemeral znode is deleted when its owner's session ends."),
                width=84,
            ),
            Column(
                translatable("Version"),
                lambda row: format_count(self._znode(row).version),
                lambda row: self._znode(row).version,
                mono=True,
                width=66,
            ),
            Column(translatable("Watches"), self._watch_count, self._watch_count, mono=True, width=72),
            Column(translatable("Value"), lambda row: self._znode(row).value or "", mono=True, tone=lambda _: Tone.MUTED, term=""),
        )
        self.rows: TableModel[ZnodeRow] = TableModel(columns, lambda row: row.path, lambda _: None)
        super().__init__(self.rows, tr("Znodes"), role="panel")
        self.horizontalHeader().setStretchLastSection(True)
        self.clicked.connect(self._clicked)

    @property
    def current_path(self) -> str:
        """The path of the selected row, or an empty string."""
        return next((self.rows.rows[index.row()].path for index in self.selectionModel().selectedRows()), "")

    def refresh(self) -> None:
        """Update from the model. Cells read their values directly from the model, so rows are rebuilt only when znodes are created or
        deleted.
        """
        ensemble = self._cluster.ensemble
        self.watches = {}
        for clients in ensemble.clients.values():
            for watch in clients.watches:
                self.watches.setdefault(watch.path, []).append(watch)
        keys = set(ensemble.znodes)
        came, gone, self._keys = keys - self._keys, self._keys - keys, keys
        for path, _ in gone - {ZnodeKey("/")}:
            siblings = self.children_of[parent_of(path)]
            siblings.remove(path)
            if not siblings:
                del self.children_of[parent_of(path)]
        for path, _ in came - {ZnodeKey("/")}:
            self.children_of[parent_of(path)].add(path)
        if came or gone:
            self._listed = None
        if self._words or any(self._is_open(parent_of(path)) or self._is_open(parent_of(parent_of(path))) for path, _ in came | gone):
            self._arrange()

    def _is_open(self, path: str) -> bool:
        return not path or path in self._open

    def _znode(self, row: ZnodeRow) -> ZnodeLevel:
        return self._cluster.ensemble.znode(row.path) or row.first_seen

    def search(self, text: str) -> None:
        """Filter the znodes. Passing an empty string restores the tree view and expands it to reveal the selected znode."""
        self._words, path = text.casefold().split(), self.current_path
        while path := parent_of(path) if not self._words else "":
            self._open.add(path)
        self._arrange()
        self.scrollTo(self.currentIndex())

    def _arrange(self) -> None:
        self.rows.set_rows(self.found(self._words) if self._words else self._tree_rows())

    def found(self, words: list[str]) -> list[ZnodeRow]:
        """Return the znodes whose path or value contains all the given words. The words must be lowercase."""
        znodes = self._cluster.ensemble.znodes
        if self._listed is None:
            self._listed = sorted((ZnodeRow(path, path, znode) for (path, _), znode in znodes.items()), key=lambda row: natural(row.path))
        texts = {path: f"{path} {znode.value or ''}".casefold() for (path, _), znode in znodes.items()}
        for word in words:
            texts = {path: text for path, text in texts.items() if word in text}
        return [row for row in self._listed if row.path in texts]

    def _tree_rows(self) -> list[ZnodeRow]:
        rows, waiting = [], sorted(self.children_of.get("", ()), key=natural, reverse=True)
        while waiting:
            path = waiting.pop()
            children, is_open = self.children_of.get(path, ()), path in self._open
            sign, count = ("▾" if is_open else "▸", f"  ({format_count(len(children))})") if children else ("·", "")
            if (znode := self._cluster.ensemble.znode(path)) is not None:
                name = f"{INDENT * (path.count('/') - 1)}{sign} {path.rpartition('/')[2]}{'' if is_open else count}"
                rows.append(ZnodeRow(path, name, znode))
            if is_open:
                waiting += sorted(children, key=natural, reverse=True)
        return rows

    def _tone(self, row: ZnodeRow) -> Tone:
        return Tone.ACCENT if self._cluster.now_ms - self._znode(row).modified_ms < FRESH_MS else Tone.TEXT

    def _owner(self, row: ZnodeRow) -> str:
        return self._cluster.session_owner(owner) if (owner := self._znode(row).owner) else ""

    def _watch_count(self, row: ZnodeRow) -> str:
        return format_count(len(self.watches[row.path])) if row.path in self.watches else ""

    def _clicked(self, index: QModelIndex) -> None:
        if index.column() == 0 and not self._words:
            self._open ^= {self.rows.rows[index.row()].path}
            self._arrange()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        path = self.current_path
        if self._words or not path or event.key() not in (Qt.Key.Key_Left, Qt.Key.Key_Right):
            super().keyPressEvent(event)
        elif event.key() == Qt.Key.Key_Right:
            self._open.add(path)
            self._arrange()
        elif path in self._open and self.children_of.get(path):
            self._open.remove(path)
            self._arrange()
        elif parent := parent_of(path):
            self.selectRow(next(at for at, row in enumerate(self.rows.rows) if row.path == parent))
