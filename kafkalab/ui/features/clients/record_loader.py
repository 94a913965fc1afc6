"""Reads one record, and finds its writer, in the window's cluster or recording."""

from functools import partial
from typing import TYPE_CHECKING, Final

from PySide6.QtCore import QObject, QTimer, Signal
from PySide6.QtWidgets import QWidget

from kafkalab.analysis.telemetry.evidence import RecordPosition
from kafkalab.analysis.trace.results import TracedRecord, TraceSubject
from kafkalab.ui.bridge.jobs import Job
from kafkalab.ui.bridge.record_reader import RecordReader
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.services.formats import formats_of
from kafkalab.ui.shell.services.trace import source_of_records, trace_feed, trace_source
from kafkalab.ui.shell.services.traced_recording import TracedRecording

if TYPE_CHECKING:
    from kafkalab.records.reading.shown import Detail

RETRY_MS: Final = 5_000
"""A record that could not be read is tried again after this long, because its broker may be back."""


class RecordLoader(QObject):
    """Loads one record at a time. While it is busy, only the latest request is kept."""

    changed = Signal()

    def __init__(self, context: WindowContext, view: QWidget) -> None:
        super().__init__(view)
        self.position: RecordPosition | None = None
        self.detail: Detail | None = None
        self.problem = ""
        """Why the record cannot be shown."""
        self._context = context
        self._view = view
        self._topic_id = ""
        self._watches_formats = False
        self._job: Job | None = None
        self._feed = trace_feed(context, self)
        self._feed.changed.connect(self._take_writer)
        self._retry = QTimer(self, singleShot=True, interval=RETRY_MS)
        self._retry.timeout.connect(self._read_again)
        if not context.has_cluster:
            TracedRecording.of(context).prepared.connect(self._read)

    @property
    def traced(self) -> TracedRecord | None:
        """The record with its writer, once that has been looked up."""
        return next(iter(self._feed.trace.records), None) if self._feed.has_activity else None

    def load(self, position: RecordPosition | None) -> None:
        """Start to load a record, unless it is the current one."""
        topic = None if position is None else self._context.cluster.topics.get(position.topic)
        topic_id = "" if topic is None else topic.topic_id
        if (position, topic_id) == (self.position, self._topic_id):
            return
        self.position = position
        self._topic_id = topic_id
        self.detail = None
        self.problem = ""
        self._feed.reset(TraceSubject())
        self._retry.stop()
        self._read()

    def _read_again(self) -> None:
        if self._view.isVisible():
            self._read()
        else:
            self._forget()

    def _forget(self) -> None:
        """Let the view's next refresh read the record again."""
        self.load(None)

    def _why_unreadable(self, position: RecordPosition) -> str:
        history = self._context.player.history
        if history.recording is not None and not history.recording.about.has_contents:
            return tr("This recording was saved without keys and values.")
        topic = history.live.topics.get(position.topic)
        return tr("Its topic has been deleted.") if topic is None or topic.topic_id != self._topic_id else ""

    def _read(self) -> None:
        context = self._context
        position = self.position
        if position is None or self._job is not None:
            return
        if reason := self._why_unreadable(position):
            self.problem = reason
            self.changed.emit()
            return
        if not context.has_cluster:
            recording = TracedRecording.of(context)
            if not recording.prepare():
                return
            recording.use(trace_source(context, recording.topics))
        if not self._watches_formats:
            self._watches_formats = True
            formats_of(context).changed.connect(self._forget)
        record = TracedRecord(*position)
        answer = RecordReader.of(context).call("trace_detail", source_of_records(context, [record]), record)
        self._job = context.jobs.start(
            lambda _: answer.result(), owner=self, on_result=partial(self._finish, position), on_error=partial(self._finish, position)
        )

    def _finish(self, position: RecordPosition, outcome: Detail | Exception) -> None:
        self._job = None
        if position != self.position:
            self._read()
            return
        if isinstance(outcome, Exception):
            self.problem = tr_message(str(outcome)) or type(outcome).__name__
            if self._context.has_cluster:
                self._retry.start()
        else:
            self.detail = outcome
            self.problem = ""
            record = TracedRecord(*position, timestamp_ms=outcome.record.timestamp_ms)
            self._feed.reset(TraceSubject(record=record.position), [record])
            self._feed.watch()
        self.changed.emit()

    def _take_writer(self) -> None:
        if self._feed.has_activity or self._feed.activity_error:
            self._feed.pause()
            self.changed.emit()
