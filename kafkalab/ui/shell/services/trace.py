"""Lets other features trace a value without importing the Trace page's modules."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from functools import partial
from itertools import groupby
from typing import TYPE_CHECKING, Final, Protocol, cast

from PySide6.QtCore import QObject, Qt
from PySide6.QtWidgets import QMenu, QWidget
from shiboken6 import isValid

from kafkalab.analysis.trace.results import Trace, TracedRecord, TraceSubject
from kafkalab.ui.bridge.record_reader import RecordReader
from kafkalab.ui.bridge.trace_feed import TraceFeed
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.model.core.links import TRACE, Link, LinkKind
from kafkalab.ui.model.why import CountOf
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.services.traced_recording import TracedRecording
from kafkalab.ui.theme.formats import short_name
from kafkalab.ui.theme.plain_text import caption

if TYPE_CHECKING:
    from kafkalab.records.reading.shown import Detail
    from kafkalab.records.tracing.details import NamedValue
    from kafkalab.records.tracing.search import TraceSource

VALUES_MAX: Final = 20


class _Host(Protocol):
    def trace_activity(self, trace: Trace) -> Trace: ...


def why_no_trace(context: WindowContext) -> str:
    """Say why the window's recording has no records to trace. Empty if it may have some, or if there is a cluster."""
    if context.has_cluster or (recording := context.player.history.recording) is None:
        return ""
    if not recording.about.has_contents:
        return tr("This recording was saved without keys and values, so there is nothing to trace.")
    if recording.requests is None or not recording.requests.finished:
        return tr("This recording has no captured requests, so it has no records to trace.")
    return ""


def show_trace(context: WindowContext, subject: str | TraceSubject | CountOf) -> None:
    """Switch to the records of all topics that contain a value, to a single record, or to the records behind a count of the ledger."""
    context.show_link(Link.trace(subject) if isinstance(subject, str) else Link(LinkKind.PLACE, TRACE, query=subject))


def is_traced(context: WindowContext, topic: str) -> bool:
    """Whether traces search a topic."""
    from kafkalab.records.tracing.coverage import is_covered

    known = context.cluster.topics.get(topic)
    return not why_no_trace(context) and is_covered(topic, is_internal=known is not None and known.internal)


def trace_title(value: str) -> str:
    """Return the title of a command that traces a value."""
    return tr("Trace “{value}”").format(value=short_name(value, 48))


def trace_feed(context: WindowContext, parent: QObject) -> TraceFeed:
    """Create a feed for the window's cluster or recording."""
    gateway = context.gateway

    def ask_cluster(trace: Trace) -> Trace:
        return cast("_Host", gateway.host).trace_activity(trace)

    describe = ask_cluster if context.has_cluster else TracedRecording.of(context).trace_activity
    return TraceFeed(RecordReader.of(context), describe, context.jobs, parent, is_changing=context.has_cluster)


def trace_source(context: WindowContext, topics: Iterable[str]) -> TraceSource:
    """Describe the window's cluster, with the formats that the Records tab uses for these topics."""
    # Import lazily: the client and the decoders would slow down the app's startup.
    from kafkalab.records.tracing.search import TraceSource
    from kafkalab.ui.shell.services.formats import formats_of

    access, store = context.gateway.access(), formats_of(context)
    formats = {(topic, part): store.choice(topic, part) for topic in topics for part in ("key", "value")}
    return TraceSource(access.bootstrap_servers, access.security, store.registry, formats)


def source_of_records(context: WindowContext, records: Sequence[TracedRecord]) -> TraceSource:
    """Describe where to read some records. Of a recording, which must have been prepared, only their batches are included."""
    source = trace_source(context, {record.topic for record in records})
    return source if context.has_cluster else replace(source, recorded=TracedRecording.of(context).batches_of(records))


class TraceMenu(QMenu):
    """Offers to trace the keys, fields and headers of some records. It reads them when it opens.

    :param without: a value to leave out.
    """

    def __init__(self, context: WindowContext, records: Sequence[TracedRecord], parent: QWidget, *, without: str = "") -> None:
        super().__init__(tr("Trace", "a value"), parent)
        self._context, self._records, self._without = context, records, without
        self._note = self.addAction(tr("Reading…"))
        self._note.setEnabled(False)
        self.aboutToShow.connect(self._read, Qt.ConnectionType.SingleShotConnection)

    def open_below(self, button: QWidget) -> None:
        """Open the menu once, below a button."""
        self.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        self.popup(button.mapToGlobal(button.rect().bottomLeft()))

    def _read(self) -> None:
        if reason := why_no_trace(self._context):
            self._note.setText(caption(reason))
        else:
            self._read_values()

    def _check_coverage(self, topic: str) -> bool:
        """Return whether traces search a topic. If they do not, say so in the menu."""
        from kafkalab.records.tracing.coverage import NOT_COVERED

        if is_traced(self._context, topic):
            return True
        self._note.setText(caption(tr_message(NOT_COVERED.format(topic=topic))))
        return False

    def _read_values(self) -> None:
        if not all(self._check_coverage(record.topic) for record in self._records):
            return
        context = self._context
        if not context.has_cluster and not (recording := TracedRecording.of(context)).prepare():
            recording.prepared.connect(self._read_values)
            return
        answer = RecordReader.of(context).call("trace_values", source_of_records(context, self._records), self._records)
        context.jobs.start(lambda _: answer.result(), owner=self, on_result=self._fill, on_error=self._show_error)

    def _show_error(self, error: Exception) -> None:
        self._note.setText(caption(short_name(tr_message(str(error)), 120)))

    def _fill(self, values: Sequence[NamedValue]) -> None:
        offered = [named for named in values if named.value != self._without][:VALUES_MAX]
        if not offered:
            self._note.setText(tr("No values to trace"))
            return
        self.removeAction(self._note)
        for _, similar in groupby(offered, lambda named: named.rank):
            self.addSeparator()
            for _, name, value in similar:
                self.addAction(caption(f"{short_name(name)}: {short_name(value, 48)}"), partial(show_trace, self._context, value))
        if self.isVisible():
            # Place the menu again, because it may have grown beyond the screen.
            self.popup(self.pos())


class DetailTraceMenu(TraceMenu):
    """Offers the values of a record that its page reads. The brokers cannot serve every such record, such as one of the metadata log.

    :param with_detail: passes the record to a callback, now or later.
    """

    def __init__(self, context: WindowContext, with_detail: Callable[[Callable[[Detail], object]], object], parent: QWidget) -> None:
        super().__init__(context, (), parent)
        self._with_detail = with_detail

    def _read_values(self) -> None:
        self._with_detail(self._offer)

    def _offer(self, detail: Detail) -> None:
        from kafkalab.records.tracing.details import best_first, values_of

        if isValid(self) and self._check_coverage(detail.record.topic):
            self._fill(best_first(values_of(detail)))
