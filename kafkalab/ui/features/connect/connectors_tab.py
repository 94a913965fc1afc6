"""Lists connectors and their tasks. For the selected connector, it also shows the offsets, the topics and the config. If the connector has
failed, its stack trace replaces the config.
"""

from collections.abc import Sequence
from typing import Any, Final, NamedTuple

from PySide6.QtCore import QModelIndex, Qt
from PySide6.QtWidgets import QButtonGroup, QMenu, QPlainTextEdit, QStackedWidget, QWidget

from kafkalab.common.texts import abridged
from kafkalab.engine.telemetry.frameworks import sink_group
from kafkalab.lab.connect.connectors import Connector, RunStatus
from kafkalab.ui.features.connect.actions import START_WORKER
from kafkalab.ui.features.connect.watch import ConnectWatch
from kafkalab.ui.features.connect.words import CAUSE_LENGTH_MAX, status_sign
from kafkalab.ui.itemmodels.roles import LinkRole
from kafkalab.ui.itemmodels.tables import Column, TableModel
from kafkalab.ui.language import tr, translatable
from kafkalab.ui.model.core.changes import Part
from kafkalab.ui.model.core.links import CONNECT, Link
from kafkalab.ui.model.core.states import Sign, Tone
from kafkalab.ui.model.listings.lags import partitions_lag, readers_of, readers_status
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage_view import StageView
from kafkalab.ui.theme.fonts import MONO_FAMILY
from kafkalab.ui.theme.formats import format_offset
from kafkalab.ui.theme.plain_text import visible
from kafkalab.ui.theme.tokens import DOCK_PADDING
from kafkalab.ui.widgets.actions import ActionButton
from kafkalab.ui.widgets.basic import ElidedLabel, EmptyState, label, segment_button
from kafkalab.ui.widgets.boxes import STRETCH, hbox, vbox
from kafkalab.ui.widgets.cards import card, card_head, splitter
from kafkalab.ui.widgets.row_table import RowTable
from kafkalab.ui.widgets.status_label import StatusLabel

INDENT: Final = "\u2003"
_TRACE, _SETTINGS = range(2)


class RunRow(NamedTuple):
    """A table row for a connector or one of its tasks."""

    connector: Connector
    task: int
    status: RunStatus
    sign: Sign


_RUN_COLUMNS: Final[Sequence[Column[RunRow]]] = (
    Column(
        translatable("Name"),
        lambda row: row.connector.name if row.task < 0 else INDENT + tr("task {number}").format(number=row.task),
        width=220,
    ),
    Column(translatable("State"), lambda row: f"{row.sign.glyph} {row.sign.word}", tone=lambda row: row.sign.tone, width=170),
    Column(translatable("Worker"), lambda row: row.status.worker_id, tone=lambda _: Tone.MUTED, width=160),
    Column(
        translatable("Kind"),
        lambda row: "" if row.task >= 0 else tr("sink") if row.connector.is_sink else tr("source", "a connector"),
        width=80,
    ),
    Column(
        translatable("Plugin"),
        lambda row: "" if row.task >= 0 else row.connector.plugin.rpartition(".")[2],
        detail=lambda row: row.connector.plugin,
    ),
)


def _group_of(sink: Connector) -> str:
    return sink.settings.get("consumer.override.group.id", sink_group(sink.name))


class ConnectorsTab(StageView):
    """The Connectors tab. If the selected connector fails, the tab shows its stack trace instead of its config."""

    PARTS = (Part.GROUPS, Part.LAG, Part.JAVA, Part.APPLICATIONS)

    def __init__(self, context: WindowContext, watch: ConnectWatch) -> None:
        super().__init__()
        self._context, self._watch = context, watch
        self._trace = ""
        self._is_following = False
        self.runs = TableModel(_RUN_COLUMNS, lambda row: (row.connector.name, row.task), lambda _: None, self)
        self.table = self._table(self.runs, tr("Connectors"))
        self.table.selectionModel().currentRowChanged.connect(self._row_chosen)
        self.table.activated.connect(lambda: context.registry["connect.edit"].trigger())
        self.table.menu_opening.connect(self._fill_menu)
        self.settings = self._pairs(translatable("Config"), translatable("Value"), 190)
        self.offsets = self._pairs(translatable("Offset"), "", 170)
        self.topics: TableModel[str] = TableModel([Column(translatable("Topic"), str)], str, Link.topic, self)
        topics, offsets = self._table(self.topics, tr("Topics")), self._table(self.offsets, tr("Offsets"))
        topics.activated.connect(self._show_topic)
        for table in (topics, offsets):
            table.horizontalHeader().hide()
        right = splitter(
            Qt.Orientation.Vertical,
            (card(card_head(tr("Offsets"), label()), offsets), 1),
            (card(card_head(tr("Topics used"), label()), topics), 1),
        )
        lower = splitter(Qt.Orientation.Horizontal, (self._details_card(), 5), (right, 3))
        self.full = QWidget()
        both = splitter(Qt.Orientation.Vertical, (card(self._button_row(), self.table), 4), (lower, 5))
        vbox(both, on=self.full, margins=(DOCK_PADDING, 10, DOCK_PADDING, DOCK_PADDING))
        sentence = tr(
            "Kafka Connect copies data between Kafka topics and external systems, such as files and databases. Connect workers appear here."
        )
        self.no_worker = EmptyState(sentence, context.registry[START_WORKER])
        self.no_connector = EmptyState(tr("No connectors yet."), context.registry["connect.create"])
        self.waiting = EmptyState(tr("Waiting for the worker…"))
        self.faces = QStackedWidget()
        for face in (self.no_worker, self.waiting, self.no_connector, self.full):
            self.faces.addWidget(face)
        vbox(self.faces, on=self, margins=0)
        watch.changed.connect(self._refresh_when_seen)

    def _pairs(self, first: str, second: str, first_width: int) -> TableModel[tuple[str, str]]:
        columns: list[Column[tuple[str, str]]] = [
            Column(first, lambda row: row[0], width=first_width),
            Column(second, lambda row: row[1], mono=True, name=True, term=""),
        ]
        return TableModel(columns, lambda row: row, lambda _: None, self)

    def _table(self, rows: TableModel[Any], name: str) -> RowTable:
        table = RowTable(rows, name, role="panel")
        table.horizontalHeader().setStretchLastSection(True)
        table.setMinimumHeight(30)
        return table

    def _button_row(self) -> QWidget:
        texts = {"edit": tr("Edit…"), "pause": tr("Pause"), "resume": tr("Resume"), "stop": tr("Stop"), "restart": tr("Restart")}
        self.chosen_name, row = ElidedLabel("", "strong"), QWidget()
        buttons = (ActionButton(self._context.registry[f"connect.{name}"], text=text) for name, text in texts.items())
        self.chosen_status = StatusLabel()
        hbox((self.chosen_name, 1), (self.chosen_status, 2), *buttons, on=row, margins=(8, 4, 4, 4), spacing=6)
        return row

    def _details_card(self) -> QWidget:
        self.trace = QPlainTextEdit(readOnly=True, tabChangesFocus=True, lineWrapMode=QPlainTextEdit.LineWrapMode.NoWrap)
        self.trace.setAccessibleName(tr("Stack trace"))
        self.trace.setStyleSheet(f'QPlainTextEdit {{ font-family: "{MONO_FAMILY}"; border: none; background: transparent; }}')
        self.details, self.segments, head = QStackedWidget(), QButtonGroup(self), QWidget()
        for place, (title, content) in enumerate(
            ((tr("Stack trace"), self.trace), (tr("Configs"), self._table(self.settings, tr("Configs"))))
        ):
            self.details.addWidget(content)
            self.segments.addButton(segment_button(title), place)
        self.segments.idToggled.connect(lambda *_: self.details.setCurrentIndex(self.segments.checkedId()))
        self.segments.button(_SETTINGS).setChecked(True)
        hbox(*self.segments.buttons(), STRETCH, on=head, margins=4, spacing=0)
        self.cause = label(selectable=True, wrap=True)
        self.cause.setContentsMargins(8, 0, 8, 4)
        self.cause.hide()
        return card(head, self.cause, self.details)

    def refresh(self) -> None:
        """Show the current state."""
        super().refresh()
        state, chosen = self._watch.state, self._watch.connector
        if state is None or chosen is None:
            is_starting = any(process.is_alive and process.url for process in self._context.cluster.java.by_name.values())
            has_worker = state is not None and state.workers
            is_coming = is_starting or (state is None and self._watch.has_groups)
            self.faces.setCurrentWidget(self.no_connector if has_worker else self.waiting if is_coming else self.no_worker)
            return
        self.faces.setCurrentWidget(self.full)
        rows = [
            RunRow(connector, number, status, status_sign(status, state))
            for connector in state.connectors.values()
            for number, status in ((-1, connector.status), *connector.tasks.items())
        ]
        self._is_following = True
        self.runs.set_rows(rows)
        if (current := self._current()) is None or current.connector.name != chosen.name:
            self.table.selectRow(next(place for place, row in enumerate(rows) if row.connector is chosen))
        self._is_following = False
        self.chosen_name.set_text(chosen.name)
        has_status = chosen.is_sink and not self._context.hides_diagnoses
        status = readers_status(self._context.cluster, _group_of(chosen)) if has_status else None
        # The status covers only the tasks that still run, so "ok" would contradict a failed task.
        has_failed = any(row.connector.name == chosen.name and row.sign.is_problem for row in self.runs.rows)
        self.chosen_status.show_status(status if status and (status.sign.is_problem or not has_failed) else None)
        self.settings.set_rows(sorted(chosen.settings.items()))
        self.topics.set_rows(chosen.topics)
        self.offsets.set_rows(self._positions(chosen) if chosen.is_sink else [(offset, partition) for partition, offset in chosen.offsets])
        self._show_trace(chosen)

    def _positions(self, sink: Connector) -> list[tuple[str, str]]:
        """Return a sink connector's offset and lag for each partition. A sink connector commits offsets as a consumer group."""
        group = self._context.cluster.groups.get(_group_of(sink))
        if group is None:
            return []
        cluster, rows = self._context.cluster, []
        readers = readers_of(cluster, group.group_id)
        for tp, place in sorted(group.partitions.items()):
            if place.committed >= 0 and (lag := partitions_lag(cluster, readers, group.group_id, tp.topic, [tp.partition])):
                rows.append((f"{format_offset(place.committed)} · {lag.words}", str(tp)))
        return rows

    def _show_trace(self, chosen: Connector) -> None:
        """Show the stack trace for the selected row. If that row has none, show the first stack trace available for the connector."""
        statuses = [*(row.status for row in filter(None, [self._current()])), *(status for _, status in chosen.failures)]
        failed = next((status for status in statuses if status.trace), None)
        trace = "" if failed is None else failed.trace or ""
        self.cause.setText("" if failed is None else visible(abridged(failed.root_cause, CAUSE_LENGTH_MAX)))
        self.cause.setVisible(failed is not None)
        self.segments.button(_TRACE).setEnabled(bool(trace))
        if trace != self._trace:
            self._trace = trace
            self.trace.setPlainText("\n".join(visible(line) for line in trace.replace("\r\n", "\n").replace("\t", "    ").split("\n")))
            self.segments.button(_TRACE if trace else _SETTINGS).setChecked(True)

    def _current(self) -> RunRow | None:
        index = self.table.currentIndex()
        return self.runs.rows[index.row()] if index.isValid() else None

    def _row_chosen(self) -> None:
        if not self._is_following and (row := self._current()) is not None:
            self._context.selection.select(Link.connector(row.connector.name))
            self._show_trace(row.connector)

    def _fill_menu(self, menu: QMenu, index: QModelIndex) -> None:
        self.table.setCurrentIndex(index)
        registry = self._context.registry
        menu.addActions([registry[spec.id] for spec in registry if CONNECT in spec.on and spec.id.startswith("connect.")])

    def _show_topic(self, index: QModelIndex) -> None:
        if self._context.cluster.exists(link := index.data(LinkRole)):
            self._context.show_link(link)
