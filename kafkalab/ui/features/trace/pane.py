"""The inspector's content for the record that is selected in a trace."""

from typing import Final

from PySide6.QtCore import QObject, QTimer
from PySide6.QtWidgets import QPushButton, QWidget

from kafkalab.analysis.requests.sent_records import appends_of
from kafkalab.analysis.telemetry.ledger import PRODUCER_KINDS
from kafkalab.analysis.trace.results import TracedRecord
from kafkalab.records.reading.shown import Detail
from kafkalab.ui.bridge.jobs import Job
from kafkalab.ui.features.trace.picture import TracePicture
from kafkalab.ui.itemmodels.inspected import Fact
from kafkalab.ui.itemmodels.inspected_records import writer_fact
from kafkalab.ui.language import tr
from kafkalab.ui.model.why import EntryOf
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.record_view.reading import read_record
from kafkalab.ui.shell.services.log import show_log
from kafkalab.ui.shell.services.record_parties import LinkedFacts
from kafkalab.ui.shell.services.records import show_records
from kafkalab.ui.shell.services.requests import Picked, requests_of_record, show_requests
from kafkalab.ui.theme.eliding import fit_name
from kafkalab.ui.theme.tokens import DOCK_PADDING
from kafkalab.ui.widgets.basic import ElidedLabel, label
from kafkalab.ui.widgets.boxes import STRETCH, vbox

PREVIEW_CHARACTERS: Final = 1_000
PREVIEW_AFTER_MS: Final = 300
"""How long the inspector keeps showing the previous record while the next one is read."""


class _Preview(QWidget):
    """Shows what the trace knows about a record that has not been read."""

    def __init__(self, context: WindowContext) -> None:
        super().__init__(context.inspector)
        self.hide()
        self._cluster = context.cluster
        self._title, self._reason, self._facts = ElidedLabel("", "title", fit_name), label("", "muted", wrap=True), LinkedFacts(context)
        vbox(self._title, self._reason, self._facts, STRETCH, on=self, margins=(DOCK_PADDING, 2, DOCK_PADDING, 10), spacing=7)

    def show_record(self, record: TracedRecord, reason: str) -> None:
        self._title.set_text(str(record.position))
        self._reason.setText(reason)
        contents = [
            Fact(name, "null" if text is None else text[:PREVIEW_CHARACTERS], prose=True)
            for name, text in ((tr("key"), record.key), (tr("value"), record.value))
        ]
        self._facts.show_facts([writer_fact(self._cluster, record), *contents])


class ChosenRecord(QObject):
    """Keeps the inspector and the picture's selection in step."""

    def __init__(self, context: WindowContext, picture: TracePicture) -> None:
        super().__init__(picture)
        self._context, self._picture = context, picture
        self.detail: Detail | None = None
        """None while the record is loading, so that actions never use the previous record."""
        self._job: Job | None = None
        self._writer = LinkedFacts(context)
        browse = QPushButton(tr("Show in Records"))
        browse.clicked.connect(self.show_in_records)
        self.pane, self._show_in_pane = context.services.record_pane(self._writer, [browse])
        self.pane.setParent(context.inspector)
        self.pane.hide()
        self._preview = _Preview(context)
        self._delay = QTimer(self, singleShot=True, interval=PREVIEW_AFTER_MS)
        self._delay.timeout.connect(lambda: self._show_preview(tr("Reading…")))
        picture.record_chosen.connect(self._load)
        picture.record_opened.connect(self.show_in_records)
        context.inspector.detail_changed.connect(self._follow_inspector)

    def show_in_records(self) -> None:
        context = self._context
        if (row := self._picture.chosen) is None or not row.is_in_log:
            return
        record = row.record
        partition = context.cluster.partition(record.topic, record.partition)
        # A trace covers the whole recording, but the Records tab shows only what was written up to the displayed time.
        if row.entry is None and not context.has_cluster and (partition is None or partition.high_watermark <= record.offset):
            context.player.go_live()
        show_records(context, record.topic, record.partition, record.offset)

    def show_in_log(self) -> None:
        if (row := self._picture.chosen) is not None:
            show_log(self._context, row.record.topic, row.record.partition, row.span)

    def show_in_requests(self) -> None:
        if (row := self._picture.chosen) is None:
            return
        record = row.record
        picked = requests_of_record(record.topic, record.partition, record.offset)
        if (entry := row.entry) is not None and entry.kind in PRODUCER_KINDS:
            written = entry._replace(start_offset=row.span.start, end_offset=row.span.stop)
            title = tr("The requests that wrote {partition} @ {offsets}")
            title = title.format(partition=f"{entry.topic}-{entry.partition}", offsets=row.offsets)
            picked = Picked(title, lambda rows: [request for request, _ in appends_of(rows, written)])
        show_requests(self._context, picked=picked)

    def refresh(self) -> None:
        """Update the writer, which can become known after the record was found."""
        if (row := self._picture.chosen) is not None and self.detail is not None:
            self._writer.show_facts([writer_fact(self._context.cluster, row.record)])

    def _is_shown(self) -> bool:
        return self._context.inspector.detail in (self.pane, self._preview)

    def _load(self) -> None:
        self.detail = None
        self._context.registry.refresh()
        self._delay.stop()
        if self._job is not None:
            self._job.cancel()
        if (row := self._picture.chosen) is None:
            if self._is_shown():
                self._context.inspector.show_detail(None)
        elif row.entry is not None and not row.is_nested:
            self._context.ask_why(EntryOf.entry(row.entry))
        elif row.record.is_lost:
            self._show_preview(row.mark)
        else:
            self._job = read_record(self._context, row.record, self, self._show, self._show_preview)
            self._delay.start()

    def _show(self, detail: Detail) -> None:
        self._delay.stop()
        self.detail = detail
        self._context.registry.refresh()
        self._context.inspector.show_detail(self.pane)
        self._show_in_pane(detail)
        self.refresh()

    def _show_preview(self, reason: str) -> None:
        self._delay.stop()
        if (row := self._picture.chosen) is not None:
            self._preview.show_record(row.record, reason)
            self._context.inspector.show_detail(self._preview)

    def _follow_inspector(self) -> None:
        if not self._is_shown() and (row := self._picture.chosen) is not None and row.entry is None:
            self._picture.choose(None)
