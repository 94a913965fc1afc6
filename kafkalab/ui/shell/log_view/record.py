"""The inspector page for the record selected in the log view."""

from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QPushButton, QWidget

from kafkalab.analysis.log_cells import RecordCell
from kafkalab.analysis.trace.results import TracedRecord, Transaction
from kafkalab.ui.itemmodels.inspected_records import cell_at, record_facts
from kafkalab.ui.language import tr
from kafkalab.ui.model.log_view.lanes import Spot
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.inspection.inspector import FactList
from kafkalab.ui.shell.log_view.cells import CellReader
from kafkalab.ui.shell.services.record_parties import RecordParties
from kafkalab.ui.shell.services.records import show_records
from kafkalab.ui.shell.services.trace import TraceMenu
from kafkalab.ui.theme.eliding import fit_name
from kafkalab.ui.theme.formats import format_offset
from kafkalab.ui.theme.tokens import DOCK_PADDING
from kafkalab.ui.widgets.basic import ElidedLabel, FlowLayout, label
from kafkalab.ui.widgets.boxes import STRETCH, scroll_area, set_background, vbox
from kafkalab.ui.widgets.log_picture.view import LogPicture

_TRANSACTIONS: Final[dict[str, Transaction]] = {"committed": "committed", "aborted": "aborted", "open": "undecided"}


class RecordPane(QWidget):
    """Shown in the inspector while a record is selected."""

    def __init__(self, context: WindowContext, picture: LogPicture, reader: CellReader) -> None:
        super().__init__(context.inspector)
        self.hide()
        self._context, self._picture, self._reader = context, picture, reader
        self._cell: RecordCell | None = None
        self.title, self._partition = ElidedLabel("", "title"), ElidedLabel("", "muted", fit_name)
        self.facts = FactList(context.selection, lambda _: self._choose_replacement())
        self.parties = RecordParties(context)
        self.problem = label("", "muted", wrap=True)
        self.bytes_button, self.records_button = QPushButton(tr("Show bytes")), QPushButton(tr("Show in Records"))
        self.trace_button = QPushButton(tr("Trace", "a value") + " ▾")
        self._traced: TracedRecord | None = None
        body = QWidget()
        body.setMinimumWidth(1)
        set_background(body, "panel")
        buttons = FlowLayout(spacing=6)
        buttons.addWidget(self.bytes_button)
        buttons.addWidget(self.records_button)
        buttons.addWidget(self.trace_button)
        margins = (DOCK_PADDING, 2, DOCK_PADDING, DOCK_PADDING)
        vbox(self.title, self._partition, self.facts, self.parties, self.problem, buttons, STRETCH, on=body, margins=margins, spacing=8)
        scroll = scroll_area(body, tr("Properties"))
        scroll.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        vbox(scroll, on=self, margins=0)
        self.bytes_button.clicked.connect(lambda: self._show_bytes(picture.chosen))
        self.records_button.clicked.connect(self._show_in_records)
        self.trace_button.clicked.connect(self._offer_traces)
        picture.record_chosen.connect(self._open)
        picture.record_opened.connect(self._show_bytes)
        reader.answered.connect(self.refresh)
        context.changed.connect(self.refresh)
        context.stage.tab_changed.connect(self._close)
        context.inspector.detail_changed.connect(self._on_inspector_changed)

    def refresh(self) -> None:
        """Show the record's current state."""
        spot = self._picture.chosen
        lane = None if spot is None else self._picture.scene.lane_of(spot)
        if spot is None or lane is None:
            self._close()
            return
        answer = self._reader.chosen()
        problem, cells = (answer, None) if isinstance(answer, str) else ("", answer)
        self._cell = cell_at(cells, spot.offset)
        self.title.set_text(tr("Offset {offset}").format(offset=format_offset(spot.offset)))
        self._partition.set_text(str(spot.partition))
        self.facts.show_facts(record_facts(lane, spot.offset, cells))
        self.problem.setText(problem)
        self.problem.setVisible(bool(problem))
        self.bytes_button.setEnabled(self._cell is not None)
        # Disable the button if this replica's log diverges from the leader's log at or before this record. The Records tab reads from the
        # leader, so it would show a different record.
        self.records_button.setEnabled(not 0 <= lane.diverges_at <= spot.offset)
        self._traced = self._as_traced(spot) if self.records_button.isEnabled() else None
        self.parties.show_record(self._traced)
        self.trace_button.setEnabled(self._traced is not None)

    def _as_traced(self, spot: Spot) -> TracedRecord | None:
        """Return None for a record that has not been read, or that Kafka itself wrote."""
        cell, topic = self._cell, self._context.cluster.topics.get(spot.partition.topic)
        if cell is None or cell.is_marker or topic is None or topic.internal:
            return None
        return TracedRecord(
            *spot.partition, spot.offset, cell.timestamp, cell.leader_epoch, transaction=_TRANSACTIONS.get(cell.transaction_status)
        )

    def _offer_traces(self) -> None:
        if self._traced is not None:
            TraceMenu(self._context, [self._traced], self).open_below(self.trace_button)

    def _open(self) -> None:
        self._context.inspector.show_detail(self)
        self.refresh()

    def _close(self) -> None:
        if not self.isHidden():
            self._context.inspector.show_detail(None)

    def _on_inspector_changed(self) -> None:
        if self._context.inspector.detail is not self and self._picture.chosen is not None:
            self._picture.choose(None)

    def _choose_replacement(self) -> None:
        if (spot := self._picture.chosen) is not None and self._cell is not None:
            self._picture.choose(spot._replace(offset=self._cell.replaced_by))

    def _show_bytes(self, spot: Spot | None) -> None:
        from kafkalab.ui.shell.log_view.record_bytes import show_record_bytes

        if spot is not None:
            show_record_bytes(self._context, spot.node_id, *spot.partition, spot.offset)

    def _show_in_records(self) -> None:
        if (spot := self._picture.chosen) is not None:
            show_records(self._context, *spot.partition, spot.offset)
