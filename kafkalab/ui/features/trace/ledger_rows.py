"""Turns the ledger's entries into rows of a trace. The keys and values of lost records come from the captured Produce requests."""

from collections.abc import Callable, Sequence
from itertools import islice
from typing import Any, Final

from PySide6.QtCore import QObject, Signal

from kafkalab.analysis.requests.sent_records import SentRecord, records_of
from kafkalab.analysis.telemetry.ledger import LedgerEntry
from kafkalab.analysis.trace.previews import PreviewField
from kafkalab.analysis.trace.results import TracedRecord
from kafkalab.ui.bridge.jobs import Job
from kafkalab.ui.bridge.request_feed import read_rows
from kafkalab.ui.features.trace.rows import SHOWN_CHARACTERS, Row
from kafkalab.ui.language import tr, tr_message, translatable
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.client_names import full_client_name
from kafkalab.ui.model.core.states import MARKS
from kafkalab.ui.model.listings.ledger_words import COUNTS, cause_words
from kafkalab.ui.model.why import CountOf, EntryOf
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.formats import format_clock_second, format_count, short_name

RECORDS_MAX: Final = 10_000
ORDERS: Final[dict[str, Callable[[LedgerEntry], Any]]] = {
    translatable("Time"): lambda entry: -entry.step.at_ms,
    translatable("Kind"): lambda entry: list(COUNTS).index(entry.kind),
    translatable("Partition"): lambda entry: (entry.topic, entry.partition, entry.start_offset),
    translatable("Records"): lambda entry: -entry.records,
    translatable("Application"): lambda entry: (entry.application, entry.group),
}


def _entry_row(cluster: ClusterModel, entry: LedgerEntry) -> Row:
    sign = COUNTS[entry.kind]
    record = TracedRecord(entry.topic, entry.partition, entry.start_offset, int(entry.step.at_ms), entry.step.leader_epoch)
    record = record._replace(is_lost=entry.kind == "lost", writer=entry.application)
    client = entry.application and full_client_name(entry.application, entry.client_id, cluster.label_of(entry.application))
    words = tr("{count} {outcome}").format(count=format_count(entry.records), outcome=tr(sign.name))
    return Row(record, client, f"{MARKS.get(sign.tone, '')} {words}".lstrip(), sign.tone, (), cause_words(cluster, entry), (), entry)


def _lost_row(parent: Row, sent: SentRecord) -> Row:
    key, value = (None if data is None else data.decode(errors="backslashreplace") for data in (sent.key, sent.value))
    contents = {tr("key"): key, tr("value"): value}
    preview = tuple(PreviewField(name, "null" if text is None else short_name(text, SHOWN_CHARACTERS)) for name, text in contents.items())
    record = parent.record._replace(offset=sent.offset, key=key, value=value)
    return parent._replace(record=record, mark=tr(COUNTS["lost"].name), no_readers="", preview=preview, is_nested=True)


def ledger_table(rows: Sequence[Row]) -> tuple[list[str], list[list[str]]]:
    """Return the rows as a table, with the whole keys and values of the lost records."""
    lines = []
    for row in rows:
        entry = row.entry
        assert entry is not None
        line = [format_clock_second(entry.step.at_ms), tr(COUNTS[entry.kind].name), f"{entry.topic}-{entry.partition}", row.offsets]
        line += ["" if row.is_nested else format_count(entry.records), row.writer, entry.group, row.no_readers]
        contents = ["null" if text is None else text for text in (row.record.key, row.record.value)]
        lines.append(line + (contents if row.is_nested else ["", ""]))
    headers = [tr("Time"), tr("Kind"), tr("Partition"), tr("Offsets"), tr("Records"), tr("Application"), tr("Group"), tr("Cause")]
    return [*headers, tr("Key"), tr("Value")], lines


class LedgerRows(QObject):
    """Lists a range's lost records below it, once it has been selected."""

    changed = Signal()

    def __init__(self, context: WindowContext, parent: QObject) -> None:
        super().__init__(parent)
        self.problem = ""
        """Why some records of the last selected range are missing."""
        self.order = next(iter(ORDERS))
        self._context = context
        self._searched: LedgerEntry | None = None
        self._job: Job | None = None
        self._described: dict[tuple[LedgerEntry, str], Row] = {}
        """The last listed rows, by entry and application label. Finding a cause can mean searching all events."""
        self._lost: dict[EntryOf, list[Row]] = {}

    @property
    def is_searching(self) -> bool:
        return self._job is not None

    def rows(self, count: CountOf) -> list[Row]:
        """Return the rows at the displayed time."""
        cluster = self._context.cluster
        rows = []
        before = self._described
        self._described = {}
        for entry in sorted(cluster.ledger.entries(count.scope, count.kind), key=ORDERS[self.order]):
            key = entry, cluster.label_of(entry.application)
            self._described[key] = before.get(key) or _entry_row(cluster, entry)
            rows.append(self._described[key])
            rows += (row for row in self._lost.get(EntryOf.entry(entry), ()) if row.record.offset < entry.end_offset)
        return rows

    def sort(self, order: str) -> None:
        self.order = order
        self.changed.emit()

    def recover(self, row: Row | None) -> None:
        """Search for the lost records of a range. Does nothing during another search, so call it again after :attr:`changed`."""
        if row is None or row.is_nested or (entry := row.entry) is None or entry.kind != "lost" or entry == self._searched or self._job:
            return
        self._searched = entry
        self.problem = ""
        gateway = self._context.gateway
        self._job = self._context.jobs.start(
            lambda _: [_lost_row(row, sent) for sent in islice(records_of(read_rows(gateway), entry), RECORDS_MAX)],
            owner=self,
            on_result=lambda found: self._keep(entry, found),
            on_error=self._fail,
            on_end=self._end,
        )

    def _keep(self, entry: LedgerEntry, found: list[Row]) -> None:
        if not found:
            self.problem = tr(
                "These records were not found in the captured requests. Either request capture was off, the requests were evicted from the "
                "buffer, or only their headers were captured."
            )
            self._lost.pop(EntryOf.entry(entry), None)
            return
        if len(found) + sum(map(len, self._lost.values())) > RECORDS_MAX:
            self._lost.clear()
        self._lost[EntryOf.entry(entry)] = found
        if len(found) < entry.records:
            text = tr("{shown} of {total} lost records, recovered from captured requests")
            self.problem = text.format(shown=format_count(len(found)), total=format_count(entry.records))

    def _fail(self, error: Exception) -> None:
        self.problem = tr_message(str(error))

    def _end(self) -> None:
        self._job = None
        self.changed.emit()
