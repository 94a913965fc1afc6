"""Prepares a recording file for tracing, when a trace first needs it."""

from collections.abc import Iterable, Mapping
from dataclasses import replace
from typing import TYPE_CHECKING

from PySide6.QtCore import QObject, Signal

from kafkalab.analysis.trace.results import Trace, TracedRecord
from kafkalab.engine.telemetry.keys import Level, LevelKey
from kafkalab.ui.bridge.jobs import Job
from kafkalab.ui.bridge.record_reader import RecordReader
from kafkalab.ui.shell.context import WindowContext

if TYPE_CHECKING:
    from kafkalab.records.reading.query import RecordedPartition
    from kafkalab.records.tracing.coverage import RecordedTopics
    from kafkalab.records.tracing.search import TraceSource
    from kafkalab.ui.bridge.recorded_traces import RecordedTraces


class TracedRecording(QObject):
    """Waits until the window's recording has loaded, and then collects its records in the background."""

    prepared = Signal()

    def __init__(self, context: WindowContext) -> None:
        super().__init__(context)
        self.is_prepared = False
        self.error = ""
        """Why the records could not be collected."""
        self._context = context
        self._is_wanted = False
        self._traces: RecordedTraces | None = None
        self._source: TraceSource | None = None

    @classmethod
    def of(cls, context: WindowContext) -> TracedRecording:
        """Return the instance that belongs to a window."""
        return context.findChild(cls) or cls(context)

    @property
    def topics(self) -> RecordedTopics:
        """The captured records of the topics that traces search."""
        return {} if self._traces is None else self._traces.topics

    def prepare(self) -> bool:
        """Return whether the records have been collected. If not, :attr:`prepared` is emitted when they have."""
        # Import lazily: a window with a cluster needs none of this.
        from kafkalab.ui.bridge.recording_feed import RecordingFeed

        if not self._is_wanted and (feed := self._context.findChild(RecordingFeed)) is not None:
            self._is_wanted = True
            RecordReader.of(self._context).start()
            if feed.is_reading:
                feed.finished.connect(lambda: self._collect(feed.state.levels))
            else:
                self._collect(feed.state.levels)
        return self.is_prepared

    def use(self, source: TraceSource) -> TraceSource:
        """Return a source that searches the recording. Its formats also apply to lost records."""
        self._source = source
        return replace(source, recorded=self.topics)

    def batches_of(self, records: Iterable[TracedRecord]) -> RecordedTopics:
        """Return only the batches that hold some records, which is less to send to the reader process."""
        wanted: dict[tuple[str, int], list[int]] = {}
        for record in records:
            wanted.setdefault((record.topic, record.partition), []).append(record.offset)
        topics: dict[str, dict[int, RecordedPartition]] = {}
        for (topic, number), offsets in wanted.items():
            if (partition := self.topics.get(topic, {}).get(number)) is not None:
                batches = (
                    batch
                    for batch in partition.batches
                    if any(batch.header.base_offset <= offset < batch.header.next_offset for offset in offsets)
                )
                topics.setdefault(topic, {})[number] = partition._replace(batches=tuple(batches))
        return topics

    def trace_activity(self, trace: Trace) -> Trace:
        """Add the writers and readers to a trace. Call this in a background job."""
        if self._traces is None or self._source is None:
            return trace
        return self._traces.trace_activity(trace, self._source)

    def _collect(self, levels: Mapping[LevelKey, Level]) -> None:
        history = self._context.player.history
        gateway = self._context.gateway
        requests = None if history.recording is None else history.recording.requests

        def work(_: Job) -> RecordedTraces:
            from kafkalab.ui.bridge.recorded_traces import RecordedTraces
            from kafkalab.ui.bridge.request_feed import read_rows

            return RecordedTraces(history.live, levels, read_rows(gateway), is_complete=requests is not None and not requests.dropped)

        self._context.jobs.start(work, owner=self, on_result=self._finish, on_error=lambda error: self._finish(None, repr(error)))

    def _finish(self, traces: RecordedTraces | None, error: str = "") -> None:
        self._traces = traces
        self.error = error
        self.is_prepared = True
        self.prepared.emit()
