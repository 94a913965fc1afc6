"""Shows the znode tree next to the ensemble's servers, its sessions and the selected znode."""

from collections.abc import Sequence
from typing import Any, Final

from PySide6.QtCore import QAbstractItemModel, Qt
from PySide6.QtGui import QTextOption
from PySide6.QtWidgets import QPlainTextEdit, QSizePolicy, QWidget

from kafkalab.analysis.wording.zookeeper import hexadecimal
from kafkalab.engine.telemetry.zookeeper import VALUE_REPORTED_BYTES_MAX, ZnodeLevel
from kafkalab.ui.features.zookeeper.tree import ZnodeTree
from kafkalab.ui.itemmodels.roles import LinkRole
from kafkalab.ui.itemmodels.tables import Column, TableModel, text_table
from kafkalab.ui.language import tr, translatable, trn
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.core.ensemble import OpenSession, SessionSign
from kafkalab.ui.model.core.entities import Node
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage_view import StageView
from kafkalab.ui.theme.formats import UNKNOWN, format_bytes, format_clock, format_count, join_names
from kafkalab.ui.theme.plain_text import visible_lines
from kafkalab.ui.theme.tokens import DOCK_PADDING
from kafkalab.ui.widgets.basic import ElidedLabel, label
from kafkalab.ui.widgets.boxes import STRETCH, hbox, scroll_area, set_background, vbox
from kafkalab.ui.widgets.cards import card, card_head, splitter
from kafkalab.ui.widgets.filter_field import FilterField
from kafkalab.ui.widgets.row_table import FILTER_WIDTH, RowTable

VALUE_HEIGHT_MIN: Final = 44


class ZooKeeperView(StageView):
    """The ZooKeeper tab. All of its data comes from the cluster model, so it can also show past states when the user rewinds."""

    PARTS = (Part.ZNODES, Part.QUORUM, Part.QUORUM_OFFSETS, Part.NODES, Part.RATES)

    def __init__(self, context: WindowContext) -> None:
        super().__init__()
        self._context, self._cluster = context, context.cluster
        self._is_tree_stale = True
        self.tree = ZnodeTree(self._cluster)
        self.search = self.tree.filter_field = FilterField(
            self.tree, tr("Shows only znodes whose path or value contains every word you enter.")
        )
        self.search.setFixedWidth(FILTER_WIDTH)
        self.search.textChanged.connect(self.tree.search)
        self.tree.selectionModel().selectionChanged.connect(self._show_znode)
        self.count, self.address, self.path = ElidedLabel("", "muted"), ElidedLabel("", "muted"), ElidedLabel("", "muted")
        self.value, self.stat = QPlainTextEdit(readOnly=True, tabChangesFocus=True), label("", "muted", selectable=True, wrap=True)
        self.value.setAccessibleName(tr("Value"))
        self.value.setProperty("face", "mono")
        # Wrap anywhere, because the JSON that Kafka writes contains no spaces.
        self.value.setWordWrapMode(QTextOption.WrapMode.WrapAnywhere)
        self.value.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Ignored)
        self.value.setMinimumHeight(VALUE_HEIGHT_MIN)
        self.servers: TableModel[Node] = TableModel(self._server_columns(), lambda node: node.node_id, lambda node: node.link, self)
        self.sessions: TableModel[OpenSession] = TableModel(
            self._session_columns(),
            lambda session: session.session_id,
            lambda session: Link.node(session.broker_id) if session.broker_id >= 0 else None,
            self,
        )
        self.zxids = label("", "mono", selectable=True, wrap=True)
        head, details = QWidget(), QWidget()
        hbox((self.count, 1), self.search, on=head, margins=0)
        vbox((self.value, 100), self.stat, self.zxids, STRETCH, on=details, margins=(8, 2, 8, 6), spacing=6)
        set_background(details, "panel")
        details.setMinimumWidth(1)
        right = splitter(
            Qt.Orientation.Vertical,
            (card(card_head(tr("Servers"), self.address), self._table(self.servers, tr("Servers"))), 4),
            (card(card_head(tr("Sessions"), label()), self._table(self.sessions, tr("Sessions"))), 4),
            (card(card_head(tr("Znode"), self.path), scroll_area(details, tr("Znode"))), 5),
        )
        both = splitter(Qt.Orientation.Horizontal, (card(card_head(tr("Znodes"), head), self.tree), 3), (right, 2))
        vbox(both, on=self, margins=(DOCK_PADDING, 10, DOCK_PADDING, DOCK_PADDING))

    def _table(self, rows: TableModel[Any], name: str) -> RowTable:
        table = RowTable(rows, name, role="panel")
        table.horizontalHeader().setStretchLastSection(True)
        table.activated.connect(lambda index: self._context.show_link(index.data(LinkRole) or Link.ensemble()))
        return table

    def _server_columns(self) -> Sequence[Column[Node]]:
        cluster = self._cluster

        def zxid(node: Node) -> str:
            member = cluster.ensemble.members.get(node.node_id)
            return UNKNOWN if member is None else hexadecimal(member.last_zxid)

        return (
            Column(translatable("Server"), lambda node: node.name, detail=lambda node: node.address, width=124),
            Column(
                translatable("Role"),
                lambda node: cluster.role_of_server(node)[0],
                tone=lambda node: cluster.role_of_server(node)[1],
                width=140,
            ),
            Column(translatable("Last zxid"), zxid, mono=True),
        )

    def _session_columns(self) -> Sequence[Column[OpenSession]]:
        cluster = self._cluster

        def sign(session: OpenSession) -> SessionSign:
            return cluster.ensemble.session_sign(session, cluster.now_ms)

        def server(session: OpenSession) -> str:
            return str(node_id) if (node_id := cluster.ensemble.server_of(session.session_id)) >= 0 else UNKNOWN

        return (
            Column(
                translatable("Owner"),
                lambda session: tr("client") if session.broker_id < 0 else cluster.node_name(session.broker_id),
                width=84,
            ),
            Column(
                translatable("Time left"), lambda session: sign(session).left, mono=True, tone=lambda session: sign(session).tone, width=84
            ),
            Column(translatable("Server"), server, mono=True, width=60),
            Column(
                translatable("Session id"), lambda session: hexadecimal(session.session_id), mono=True, tone=lambda _: Tone.MUTED, width=150
            ),
        )

    def filter_znodes(self, words: str) -> None:
        """Set the filter text. Used by lessons."""
        self.search.setText(words)

    def apply(self, changes: ChangeSet) -> None:
        """Apply model changes. The displayed times are refreshed on every periodic update, but the tree is reloaded only when znodes have
        changed.
        """
        self._is_tree_stale |= Part.ZNODES in changes
        super().apply(changes)

    def refresh(self) -> None:
        """Show the current state."""
        super().refresh()
        ensemble = self._cluster.ensemble
        if self._is_tree_stale:
            self._is_tree_stale = False
            self.tree.refresh()
        self.tree.viewport().update()
        watches = trn("{n} watch", "{n} watches", sum(map(len, self.tree.watches.values())))
        self.count.set_text(f"{trn('{n} znode', '{n} znodes', len(ensemble.znodes))} · {watches}")
        self.address.set_text(",".join(node.address for node in self._cluster.zookeepers if node.address))
        self.servers.set_rows(self._cluster.zookeepers)
        self.sessions.set_rows(
            sorted(ensemble.sessions.values(), key=lambda session: (session.broker_id < 0, session.broker_id, session.session_id))
        )
        self._show_znode()

    def _show_znode(self) -> None:
        path = self.tree.current_path
        znode = self._cluster.ensemble.znode(path)
        self.path.set_text(path)
        value = "" if znode is None or not znode.value else znode.value + "…" * (znode.size_bytes > VALUE_REPORTED_BYTES_MAX)
        zxids = "" if znode is None else f"czxid {hexadecimal(znode.created_zxid)}  mzxid {hexadecimal(znode.modified_zxid)}"
        # Set the text only if it has changed, because setting it clears the user's selection.
        if self.value.toPlainText() != (value := visible_lines(value)):
            self.value.setPlainText(value)
        self.value.setVisible(bool(value))
        for shown, text in ((self.stat, self._stat_text(path, znode)), (self.zxids, zxids)):
            if shown.text() != text:
                shown.setText(text)
            shown.setVisible(bool(text))

    def _stat_text(self, path: str, znode: ZnodeLevel | None) -> str:
        if znode is None:
            return tr("Select a znode to see its value and watchers.")
        lines = [
            " · ".join(
                (
                    tr("no data") if znode.value is None else format_bytes(znode.size_bytes),
                    tr("version {version}").format(version=format_count(znode.version)),
                    tr("written at {time}").format(time=format_clock(znode.modified_ms)) if znode.modified_ms else UNKNOWN,
                )
            ),
        ]
        if znode.owner:
            lines.append(tr("ephemeral: deleted when {owner}'s session ends").format(owner=self._cluster.session_owner(znode.owner)))
        for on_children, text in ((False, tr("watched by {names}")), (True, tr("its children are watched by {names}"))):
            if ids := {watch.session_id for watch in self.tree.watches.get(path, ()) if watch.on_children == on_children}:
                lines.append(text.format(names=join_names(sorted(map(self._cluster.session_owner, ids)))))
        return "\n".join(lines)

    def facts_table(self) -> QAbstractItemModel:
        """Return a table of all znodes with their full paths, regardless of which branches are expanded."""
        self.tree.refresh()
        columns = self.tree.rows.columns()
        rows = [[column.text(row) for column in columns] for row in self.tree.found([])]
        return text_table([tr(column.header) for column in columns], rows)
