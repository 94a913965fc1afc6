"""Reads records of which a page knows only the position."""

from collections.abc import Callable

from PySide6.QtCore import QObject

from kafkalab.analysis.trace.results import TracedRecord
from kafkalab.records.reading.query import RecordQuery
from kafkalab.records.reading.shown import Detail
from kafkalab.ui.bridge.jobs import Job
from kafkalab.ui.bridge.record_reader import RecordReader
from kafkalab.ui.language import tr_message
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.services.trace import source_of_records, trace_source
from kafkalab.ui.shell.services.traced_recording import TracedRecording


def read_record(
    context: WindowContext, record: TracedRecord, owner: QObject, use: Callable[[Detail], object], fail: Callable[[str], object]
) -> Job:
    """Read a whole record in the background."""
    answer = RecordReader.of(context).call("trace_detail", source_of_records(context, [record]), record)
    return context.jobs.start(lambda _: answer.result(), owner=owner, on_result=use, on_error=lambda error: fail(tr_message(str(error))))


def query_for(context: WindowContext, topic: str) -> RecordQuery:
    """Return the query for a whole topic of the window's cluster or recording, in the formats that its Records tab uses."""
    source = trace_source(context, [topic])
    return RecordQuery(
        source.bootstrap,
        topic,
        key_format=source.format(topic, "key"),
        value_format=source.format(topic, "value"),
        security=source.security,
        recorded=None if context.has_cluster else TracedRecording.of(context).topics.get(topic, {}),
    )
