"""The Workers and History tabs."""

from collections.abc import Iterator

from PySide6.QtWidgets import QPushButton

from kafkalab.analysis.connect_records import Store
from kafkalab.lab.connect.connectors import FAILED, STOPPED, UNASSIGNED
from kafkalab.lab.connect.replay import ConnectChange
from kafkalab.lab.connect.watcher import ConnectWorker
from kafkalab.ui.features.connect.watch import ConnectWatch
from kafkalab.ui.features.connect.words import STATE_SIGNS
from kafkalab.ui.itemmodels.tables import Column
from kafkalab.ui.language import tr, tr_message, translatable
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.panels.table_panel import TablePanel
from kafkalab.ui.theme.formats import UNKNOWN, format_clock, format_date
from kafkalab.ui.widgets.basic import EmptyState


class WorkersTab(TablePanel[ConnectWorker]):
    """Lists the workers in a Connect group, showing whether each worker is reachable and what is assigned to it."""

    def __init__(self, context: WindowContext, watch: ConnectWatch) -> None:
        self._watch = watch
        columns: tuple[Column[ConnectWorker], ...] = (
            Column(translatable("Address"), lambda worker: worker.url, name=True, width=220),
            Column(translatable("Version"), lambda worker: worker.version or UNKNOWN, width=80),
            Column(translatable("REST API"), _reachability_text, tone=lambda worker: Tone.WARN if worker.problem else Tone.TEXT, width=260),
            Column(translatable("Assignments"), lambda worker: ", ".join(self._assignments_of(worker))),
        )
        empty = EmptyState(tr("No Connect worker is running."))
        super().__init__(context, "connect.workers", tr("Workers"), columns, lambda worker: worker.url, empty=empty)
        self.table.horizontalHeader().setStretchLastSection(True)
        self.call = QPushButton(tr("Connect to this address"))
        self.call.clicked.connect(lambda: None if self.current is None else watch.allow(self.current.url))
        self.head.addWidget(self.call)
        self.current_changed.connect(self._update_contact_button)
        watch.changed.connect(self._show)
        self._show()

    def _assignments_of(self, worker: ConnectWorker) -> Iterator[str]:
        for connector in () if self._watch.state is None else self._watch.state.connectors.values():
            for number, status in ((-1, connector.status), *connector.tasks.items()):
                if status.worker_id == worker.worker_id and status.state not in (UNASSIGNED, STOPPED, FAILED):
                    yield connector.name if number < 0 else tr("{name} task {number}").format(name=connector.name, number=number)

    def _show(self) -> None:
        state = self._watch.state
        self.set_rows(() if state is None else state.workers)
        self._update_contact_button()

    def _update_contact_button(self) -> None:
        self.call.setVisible(any(worker.needs_consent for worker in self.source.rows))
        self.call.setEnabled(self.current is not None and self.current.needs_consent)


def _reachability_text(worker: ConnectWorker) -> str:
    if worker.needs_consent:
        return tr("remote, not contacted")
    return tr_message(worker.problem) or (tr("reachable") if worker.version else tr("starting"))


class ConnectHistoryTab(TablePanel[ConnectChange]):
    """Shows the history of changes recorded in Connect's three internal topics, newest first. Double-clicking a row opens the partition
    that holds the record.
    """

    def __init__(self, context: WindowContext, watch: ConnectWatch) -> None:
        self._watch = watch
        columns: tuple[Column[ConnectChange], ...] = (
            Column(
                translatable("Time"),
                lambda change: format_clock(change.at_ms),
                lambda change: change.at_ms,
                detail=lambda change: format_date(change.at_ms),
                width=110,
            ),
            Column(translatable("Connector"), lambda change: change.connector, name=True, width=140),
            Column(
                translatable("Task"),
                lambda change: "" if change.task < 0 else str(change.task),
                lambda change: change.task,
                mono=True,
                width=56,
            ),
            Column(translatable("Change"), _change_text, tone=lambda change: Tone.ERROR if change.what == FAILED else Tone.TEXT, width=140),
            Column(
                translatable("Record"),
                lambda change: f"{change.topic}-{change.partition} @ {change.offset}",
                tone=lambda _: Tone.MUTED,
                width=190,
            ),
            Column(translatable("Details"), lambda change: change.detail),
        )
        empty = EmptyState(
            tr(
                "This list shows the changes that Connect records in its internal topics. It is empty until a connector is created "
                "and KafkaLab detects those topics."
            )
        )
        super().__init__(context, "connect.history", tr("History"), columns, lambda change: change[1:4], empty=empty)
        self.table.horizontalHeader().setStretchLastSection(True)
        self.activated.connect(lambda change: context.show_link(Link.of_partition(change.topic, change.partition)))
        watch.changed.connect(self._show)
        self._show()

    def _show(self) -> None:
        if (state := self._watch.state) is None or not state.topics:
            self.set_rows(())
        else:
            topics = ", ".join(state.topics[store] for store in Store if store in state.topics)
            self.set_rows(state.history, tr("from {topics}").format(topics=topics))


def _change_text(change: ConnectChange) -> str:
    sign = STATE_SIGNS.get(change.what)
    return tr_message(change.what) if sign is None else f"{sign.glyph} {sign.word}"
