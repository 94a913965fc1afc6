"""The transactions view. For each transactional id, it shows the latest transaction and any consumers blocked by it."""

from dataclasses import dataclass
from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QCheckBox, QStackedLayout, QVBoxLayout, QWidget

from kafkalab.ui.itemmodels.tables import Column, SortedTable, TableModel
from kafkalab.ui.language import tr, translatable, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.changes import Part
from kafkalab.ui.model.core.entities import Transaction
from kafkalab.ui.model.core.links import LinkKind
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.shell.panels.table_selection import TableSelection
from kafkalab.ui.shell.parts.selection import Selection
from kafkalab.ui.shell.parts.stage_view import StageView
from kafkalab.ui.theme.formats import UNKNOWN, format_clock, format_count, format_span
from kafkalab.ui.widgets.basic import DOCK_PADDING, ElidedLabel, EmptyState
from kafkalab.ui.widgets.boxes import hbox, set_background, vbox
from kafkalab.ui.widgets.row_table import RowTable
from kafkalab.ui.widgets.state_diagram import StateDiagram


@dataclass(frozen=True, slots=True)
class TransactionRow:
    """A table row: a transaction and the values computed from it."""

    transaction: Transaction
    held_records: int
    """The number of committed records that READ_COMMITTED consumers cannot read until this transaction completes."""
    is_held_long: bool
    now_ms: float

    @property
    def open_ms(self) -> float:
        """How long the transaction has been open, or -1 if it is not open."""
        return self.now_ms - self.transaction.started_ms if self.transaction.is_open else -1.0


def _state(row: TransactionRow) -> str:
    sign = row.transaction.sign
    return f"{sign.glyph} {sign.word}"


COLUMNS: Final[tuple[Column[TransactionRow], ...]] = (
    Column(translatable("Transactional id"), lambda row: row.transaction.transactional_id, name=True, width=170),
    Column(translatable("State"), _state, tone=lambda row: row.transaction.sign.tone, width=104),
    Column(
        translatable("Open for"),
        lambda row: format_span(row.open_ms) if row.open_ms >= 0 else "",
        lambda row: row.open_ms,
        mono=True,
        width=100,
    ),
    Column(
        translatable("Partitions"),
        lambda row: format_count(len(row.transaction.partitions)),
        lambda row: len(row.transaction.partitions),
        mono=True,
        width=80,
    ),
    Column(
        translatable("Blocking"),
        lambda row: trn("{n} record", "{n} records", row.held_records) if row.held_records else "",
        lambda row: row.held_records,
        mono=True,
        tone=lambda row: Tone.WARN if row.is_held_long else Tone.TEXT,
        tip=translatable("Records that read_committed consumers cannot read until the transaction ends"),
        width=124,
    ),
    Column(
        translatable("Producer id"),
        lambda row: str(row.transaction.producer_id),
        lambda row: row.transaction.producer_id,
        mono=True,
        width=90,
    ),
    Column(
        translatable("Epoch"),
        lambda row: str(row.transaction.producer_epoch),
        lambda row: row.transaction.producer_epoch,
        mono=True,
        width=56,
    ),
    Column(
        translatable("Timeout"),
        lambda row: format_span(row.transaction.timeout_ms),
        lambda row: row.transaction.timeout_ms,
        mono=True,
        width=96,
    ),
    Column(
        translatable("Coordinator"),
        lambda row: tr("broker {id}").format(id=row.transaction.coordinator_id),
        lambda row: row.transaction.coordinator_id,
        width=90,
    ),
    Column(
        translatable("Last change"),
        lambda row: format_clock(row.transaction.changed_ms) if row.transaction.changed_ms >= 0 else UNKNOWN,
        lambda row: row.transaction.changed_ms,
        mono=True,
        width=110,
    ),
)


class TransactionsView(StageView):
    """A filterable transaction table, and a state diagram that highlights the selected transaction's state."""

    PARTS = (Part.TRANSACTIONS, Part.RATES)

    def __init__(self, cluster: ClusterModel, selection: Selection, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._cluster = cluster
        self._selection = selection
        self.diagram: StateDiagram | None = None
        """The transaction state diagram, or None until the view is first shown."""
        self._source: TableModel[TransactionRow] = TableModel(
            COLUMNS, lambda row: row.transaction.transactional_id, lambda row: row.transaction.link, self
        )
        self._model = SortedTable(self._source, self)
        self.table = RowTable(self._model, tr("Transactions"))
        self.table.setSortingEnabled(True)
        self.table.sortByColumn(0, Qt.SortOrder.AscendingOrder)
        TableSelection(self.table, selection, LinkKind.TRANSACTION, self.context_requested.emit)

        self._filter = self.table.make_filter_field()
        self._only_open = QCheckBox(tr("Open only"))
        self._only_open.toggled.connect(lambda _: self.refresh())
        self._count = ElidedLabel("", "muted")
        head = hbox(self._filter, self._only_open, (self._count, 1), margins=(DOCK_PADDING, 12, DOCK_PADDING, 8), spacing=12)
        self._diagram_place = QVBoxLayout()
        self._empty = EmptyState(tr("No transactions yet. Connect a producer with a transactional.id to see its transactions here."))
        page = QWidget()
        vbox(head, self._diagram_place, (self.table, 1), on=page, margins=0, spacing=0)
        self._page = page
        self._stack = QStackedLayout(self)
        self._stack.addWidget(page)
        self._stack.addWidget(self._empty)
        for widget in (self, page):
            set_background(widget, "stage")
        selection.changed.connect(lambda _: self._show_state())
        self.refresh()

    def refresh(self) -> None:
        """Show the current transactions."""
        super().refresh()
        known = self._cluster.transactions.values()
        rows = [self._row(transaction) for transaction in known if transaction.is_open or not self._only_open.isChecked()]
        self._source.set_rows(rows)
        self._stack.setCurrentWidget(self._page if known else self._empty)
        open_count = sum(transaction.is_open for transaction in known)
        self._count.set_text(
            trn("{n} transactional id · {count} open", "{n} transactional ids · {count} open", len(known), count=format_count(open_count))
        )
        self._show_state()

    def _row(self, transaction: Transaction) -> TransactionRow:
        held = self._cluster.held_back_by(transaction)
        return TransactionRow(
            transaction,
            sum(partition.high_watermark - partition.last_stable_offset for partition in held),
            any(partition.is_held_long for partition in held),
            self._cluster.now_ms,
        )

    def showEvent(self, event: object) -> None:
        if self.diagram is None:
            # Import lazily, because importing the coordinator takes 0.1 s.
            from kafkalab.engine.coordinator.transaction.states import VALID_PREVIOUS

            table = {str(state): frozenset(map(str, sources)) for state, sources in VALID_PREVIOUS.items()}
            self.diagram = StateDiagram(table, lower={"PrepareAbort": 2, "CompleteAbort": 3})
            self._diagram_place.addWidget(self.diagram)
            self._stale = True
        super().showEvent(event)  # type: ignore[arg-type]

    def _show_state(self) -> None:
        link = self._selection.link
        chosen = self._cluster.transactions.get(link.name) if link is not None and link.kind is LinkKind.TRANSACTION else None
        if self.diagram is not None:
            self.diagram.set_state("" if chosen is None else chosen.state)
