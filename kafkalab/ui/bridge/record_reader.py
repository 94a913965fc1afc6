"""The UI-side proxy for the record reader process (:mod:`kafkalab.records.reader_process`)."""

import itertools
import threading
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import Future
from functools import partial
from typing import TYPE_CHECKING, Any, Final, NamedTuple, Protocol

from PySide6.QtCore import QObject

from kafkalab.analysis.trace.results import RECORDS_DEFAULT, Trace, TraceSubject
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.processes.child_process import ChildEnded, ChildProcess
from kafkalab.engine.common.ids import METADATA_PARTITION
from kafkalab.ui.bridge.relay import application_relay
from kafkalab.ui.language import tr

if TYPE_CHECKING:
    from kafkalab.records.reading.query import RecordQuery, Status
    from kafkalab.records.record import ListedRecord, Progress
    from kafkalab.records.tracing.search import TraceSource

RECORDS_PER_CALL: Final = 1000


class _OpenTrace(NamedTuple):
    process: ChildProcess
    on_trace: Callable[[Trace], object]
    on_failure: Callable[[str], object]


class RecordReader(QObject):
    """Manages the reader process that all record lists in a window share. The process is started on demand, and restarted if it
    has died.
    """

    def __init__(self, parent: QObject) -> None:
        super().__init__(parent)
        self.process: ChildProcess | None = None
        self.listings: dict[int, RemoteListing] = {}
        self.traces: dict[int, _OpenTrace] = {}
        self.is_closed = False
        self._numbers = itertools.count()
        self._relay = application_relay()

    @classmethod
    def of(cls, context: Any) -> RecordReader:
        """Return the record reader that belongs to a ``WindowContext``."""
        reader: RecordReader | None = context.findChild(cls)
        if reader is None:
            reader = cls(context)
            context.closing.connect(reader.close)
        return reader

    def start(self) -> None:
        """Start the record reader process in advance, so that the first query does not have to wait for it."""
        if not self.is_closed and (self.process is None or self.process.end is not None):
            process = self.process = ChildProcess("kafkalab.records.reader_process")
            process.listen(lambda _kind, said: self.post(partial(self._report, *said)), lambda _: self.post(partial(self._ended, process)))

    def open(self, query: RecordQuery, rows: int, listener: ListingListener) -> RemoteListing:
        """Start a record query and request the first ``rows`` results."""
        self.start()
        assert self.process is not None
        number = next(self._numbers)
        listing = self.listings[number] = RemoteListing(self, self.process, number, query, listener)
        listing.ask("open", query, rows, then=lambda mistake: listener.on_filter_error(listing, mistake) if mistake else None)
        return listing

    def open_trace(
        self,
        source: TraceSource,
        subject: TraceSubject,
        is_live: bool,
        on_trace: Callable[[Trace], object],
        on_failure: Callable[[str], object],
    ) -> Callable[[], None]:
        """Start a trace, and return the function that ends it. The callbacks run in the Qt thread until then."""
        number = next(self._numbers)
        self.call("open_trace", number, source, subject, RECORDS_DEFAULT, is_live)
        if self.process is not None and not self.is_closed:
            self.traces[number] = _OpenTrace(self.process, on_trace, on_failure)
        return partial(self._close_trace, number)

    def _close_trace(self, number: int) -> None:
        if (trace := self.traces.pop(number, None)) is not None:
            trace.process.call("close_trace", number)

    def call(self, method: str, *args: object) -> Future[Any]:
        """Call a ``Reader`` method in the reader process."""
        self.start()
        if self.process is None:
            closed: Future[Any] = Future()
            closed.cancel()
            return closed
        return self.process.call(method, *args)

    def post(self, call: Callable[[], object]) -> None:
        """Schedule a call in the Qt thread."""
        self._relay.post_to(self, call)

    def close(self) -> None:
        self.is_closed = True
        self.listings.clear()
        self.traces.clear()
        if self.process is not None:
            # Killing the process is safe: it has no state to save, and the operating system deletes its temporary files.
            self.process.kill()
            self.process.close()

    def _report(self, number: int, status: Status | Trace) -> None:
        if isinstance(status, Trace):
            if number in self.traces:
                self.traces[number].on_trace(status)
        elif (listing := self.listings.get(number)) is not None:
            listing.listener.on_status(listing, status)

    def _ended(self, process: ChildProcess) -> None:
        reason = tr("The record reader process exited ({how}).").format(how=process.end)
        for listing in list(self.listings.values()):
            if listing.process is process:
                listing.listener.on_failure(listing, reason)
        for trace in list(self.traces.values()):
            if trace.process is process:
                trace.on_failure(reason)


class ListingListener(Protocol):
    """The callbacks that receive updates about a record query. They run in the Qt thread, and are no longer called once the query is
    closed.
    """

    def on_status(self, listing: RemoteListing, status: Status) -> None: ...

    def on_filter_error(self, listing: RemoteListing, mistake: str) -> None:
        """Called when the query's filter is invalid."""

    def on_failure(self, listing: RemoteListing, reason: str) -> None: ...


class RemoteListing:
    """A handle to the results of one query in the reader process."""

    def __init__(self, reader: RecordReader, process: ChildProcess, number: int, query: RecordQuery, listener: ListingListener) -> None:
        self._reader, self._number = reader, number
        self.process, self.query, self.listener = process, query, listener

    def ask(self, method: str, *args: object, then: Callable[[Any], object] = lambda _answer: None) -> None:
        """Call a ``Reader`` method in the reader process. The ``then`` callback receives the result in the Qt thread."""

        def deliver(answer: Future[Any]) -> None:
            error = answer.exception()
            if self._number not in self._reader.listings or isinstance(error, ChildEnded):
                return
            if error is None:
                then(answer.result())
            else:
                self.listener.on_failure(self, str(error))

        self.process.call(method, self._number, *args).add_done_callback(lambda answer: self._reader.post(partial(deliver, answer)))

    def read(self, ranges: Sequence[range], cancel: threading.Event, progress: Progress) -> Iterator[ListedRecord]:
        """Yield the records in the given row ranges, skipping control records. This method blocks, so call it from a background job.

        :raises ClientError: if a row stands for a batch that cannot be read.
        """
        from kafkalab.records.sources import raise_if_incomplete  # The UI process needs the client only for exports.

        done, total = 0, sum(map(len, ranges))
        for rows in ranges:
            while rows and not cancel.is_set():
                records: list[ListedRecord] = self.process.call("records", self._number, rows[:RECORDS_PER_CALL]).result()
                raise_if_incomplete({record.partition: record.problem for record in records if record.problem})
                yield from (record for record in records if record.is_data)
                rows, done = rows[len(records) :], done + len(records)
                progress(done, total)

    def close(self) -> None:
        self._reader.listings.pop(self._number, None)
        self.process.call("close", self._number)


def metadata_log_directory(host: object, node_id: int) -> str:
    """Return a node's metadata log directory if the app hosts the cluster. Otherwise, return an empty string."""
    try:
        folder = getattr(host, "data_dir", None)
    except HostError:
        return ""
    places = (f"*-{node_id}/", f"*-{node_id}/dir-1/", "")
    return next((str(path) for place in places for path in folder.glob(f"{place}{METADATA_PARTITION}")), "") if folder else ""
