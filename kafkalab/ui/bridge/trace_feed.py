"""Keeps a trace up to date. The reader process finds its records, and the cluster or the recording adds their writers and readers."""

from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, Final

from PySide6.QtCore import QObject, QTimer, Signal

from kafkalab.analysis.trace.results import Trace, TracedRecord, TraceSubject
from kafkalab.ui.bridge.jobs import Job, Jobs
from kafkalab.ui.bridge.record_reader import RecordReader
from kafkalab.ui.language import tr_message

if TYPE_CHECKING:
    from kafkalab.records.tracing.search import TraceSource

ACTIVITY_INTERVAL_MS: Final = 1_000


class TraceFeed(QObject):
    """One trace at a time. Nothing runs after :meth:`pause`.

    :param describe: adds the writers and readers to a trace. It is called in a background job.
    :param is_changing: whether to ask for them repeatedly.
    """

    changed = Signal()

    def __init__(self, reader: RecordReader, describe: Callable[[Trace], Trace], jobs: Jobs, parent: QObject, *, is_changing: bool) -> None:
        super().__init__(parent)
        self.trace = Trace(TraceSubject())
        self.has_activity = False
        """Whether the records of :attr:`trace` have their writers and readers."""
        self.activity_error = ""
        self._reader = reader
        self._describe = describe
        self._jobs = jobs
        self._is_changing = is_changing
        self._found = self.trace
        self._close_search: Callable[[], None] | None = None
        self._job: Job | None = None
        self._timer = QTimer(self, interval=ACTIVITY_INTERVAL_MS)
        self._timer.timeout.connect(self._ask_activity)

    def reset(self, subject: TraceSubject, records: Sequence[TracedRecord] = ()) -> None:
        """Replace the trace with one that has only the given records."""
        self.pause()
        self.trace = self._found = Trace(subject, tuple(records))
        self.has_activity, self.activity_error = False, ""
        self.changed.emit()

    def watch(self) -> None:
        """Keep the writers and readers up to date."""
        if self._is_changing:
            self._timer.start()
        self._ask_activity()

    def search(self, source: TraceSource, *, is_live: bool) -> None:
        """Search from the start. The records that are already known stay until the search is complete."""
        self._end_search()
        known = self._found.records

        def take(found: Trace) -> None:
            nonlocal known
            if found.is_searching or found.problems:
                records = {(record.position, record.leader_epoch): record for record in (*known, *found.records)}
                found = found._replace(records=tuple(records.values()))
            else:
                known = ()
            self._set_found(found)

        def fail(reason: str) -> None:
            self._set_found(self._found._replace(is_searching=False, problems=(reason,)))

        self._close_search = self._reader.open_trace(source, self._found.subject, is_live, take, fail)
        self._found = self._found._replace(searched=0, is_searching=True)
        self._publish(self.trace._replace(searched=0, is_searching=True))
        self.watch()

    def cancel(self) -> None:
        """Stop searching, and keep the records found so far."""
        self._end_search()
        self._found = self._found._replace(is_searching=False)
        self._publish(self.trace._replace(is_searching=False))

    def pause(self) -> None:
        """Stop searching and watching."""
        self._end_search()
        self._timer.stop()
        if self._job is not None:
            self._job.cancel()
            self._job = None

    def _end_search(self) -> None:
        if self._close_search is not None:
            self._close_search()
            self._close_search = None

    def _set_found(self, found: Trace) -> None:
        self._found = found
        self._ask_activity()

    def _ask_activity(self) -> None:
        if self._job is not None:
            return
        asked = self._found

        def finish(described: Trace, error: str = "") -> None:
            self._job = None
            is_change = (self.has_activity, self.activity_error) != (not error, error)
            self.has_activity, self.activity_error = not error, error
            # The search may have been restarted or canceled meanwhile.
            is_searching = self._close_search is not None and (asked.is_searching or self._found.is_searching)
            self._publish(described._replace(is_searching=is_searching), is_change=is_change)
            if asked is not self._found:
                self._ask_activity()

        self._job = self._jobs.start(
            lambda _: self._describe(asked),
            owner=self,
            on_result=finish,
            on_error=lambda error: finish(asked, tr_message(str(error)) or type(error).__name__),
        )

    def _publish(self, trace: Trace, *, is_change: bool = False) -> None:
        if is_change or trace != self.trace:
            self.trace = trace
            self.changed.emit()
