"""Gives traces what a recording file has in place of a cluster: its captured records, and their writers and readers."""

import threading
from collections import defaultdict
from collections.abc import Mapping, Sequence

from kafkalab.analysis.requests.row import Row
from kafkalab.analysis.requests.sent_records import whole_records_of
from kafkalab.analysis.trace.activity import with_activity, with_lost_records
from kafkalab.analysis.trace.captured import CapturedTopic, losses_in, lost_batches
from kafkalab.analysis.trace.resets import resets_in
from kafkalab.analysis.trace.results import RECORDS_DEFAULT, Trace, TracedRecord
from kafkalab.engine.telemetry.keys import Level, LevelKey
from kafkalab.engine.telemetry.view import LevelView
from kafkalab.records.reading.query import RecordedPartition
from kafkalab.records.tracing.coverage import is_covered
from kafkalab.records.tracing.search import TraceSource
from kafkalab.ui.bridge.recorded_logs import created_at, recorded_partitions, seen_batches
from kafkalab.ui.model.cluster import ClusterModel


class RecordedTraces:
    """The state at the end of a recording. Create and use it in background jobs, because it decodes requests.

    :param cluster: the model after the last frame, which no longer changes.
    :param levels: the gauges after the last frame.
    :param is_complete: whether the capture has kept all of its requests.
    """

    def __init__(self, cluster: ClusterModel, levels: Mapping[LevelKey, Level], rows: Sequence[Row], *, is_complete: bool) -> None:
        self._cluster = cluster
        self._levels = levels
        self._rows = [row for row in rows if not row.is_idle and row.at_ms <= cluster.now_ms]
        self._is_complete = is_complete
        self._losses = losses_in(LevelView(levels))
        self._resets = resets_in(cluster.events)
        self._captured: dict[str, CapturedTopic] = {}
        self._lock = threading.Lock()
        rows_of_topic = defaultdict(list)
        for row in self._rows:
            for name in row.topics:
                rows_of_topic[name].append(row)
        names = [name for name, topic in cluster.topics.items() if is_covered(name, is_internal=topic.internal)]
        self.topics = {name: self._partitions(name, rows_of_topic[name]) for name in names}

    def trace_activity(self, trace: Trace, source: TraceSource) -> Trace:
        """Add the lost records to a trace, and the writers and readers to its records."""
        lost: list[TracedRecord] = []
        if trace.subject.value:
            for entry in self._losses:
                lost += source.lost(trace.subject, entry, whole_records_of(self._rows, entry))
        trace = with_lost_records(trace, lost, RECORDS_DEFAULT)
        return with_activity(trace, self._levels, [self._topic(record.topic).passage(record) for record in trace.records], self._resets)

    def _partitions(self, topic: str, rows: Sequence[Row]) -> dict[int, RecordedPartition]:
        losses = [entry for entry in self._losses if entry.topic == topic]
        lost = {(entry.partition, *batch) for entry in losses for batch in lost_batches(rows, entry)}
        seen = (batch for batch in seen_batches(rows, topic) if (batch.partition, batch.header.base_offset, batch.header.crc) not in lost)
        return recorded_partitions(self._cluster, topic, seen, self._cluster.now_ms)

    def _topic(self, name: str) -> CapturedTopic:
        with self._lock:
            if name not in self._captured:
                created_ms = created_at(self._cluster, name)
                rows = [row for row in self._rows if row.at_ms + row.latency_ms >= created_ms]
                self._captured[name] = CapturedTopic(name, rows, LevelView(self._levels), self._resets, is_complete=self._is_complete)
            return self._captured[name]
