"""The metrics subscription that clients get while request capture is on, and what their values mean.

It is given only to libraries that have the metrics, and are known to behave the same with a subscription.
"""

import re
from collections import Counter
from collections.abc import Sequence
from typing import Final

from kafkalab.engine.protocol.otlp import METRICS_READ_MAX, TEXT_LENGTH_MAX
from kafkalab.engine.telemetry.client_reports import (
    STREAMS_ENTRIES_MAX,
    ClientReport,
    PollReport,
    StreamsReport,
    SubtopologyDrops,
    SubtopologyItem,
)
from kafkalab.engine.telemetry.frameworks import is_main_consumer
from kafkalab.engine.telemetry.levels import ClientMetric

CAPTURE_INTERVAL_MS: Final = 3_000
VALUE_MAX: Final = 1e12
"""A value that is higher, negative or not a number is ignored."""

LAST_POLL_SECONDS: Final = "org.apache.kafka.consumer.last.poll.seconds.ago"
POLL_IDLE_RATIO: Final = "org.apache.kafka.consumer.poll.idle.ratio.avg"
RECORD_ERRORS: Final = "org.apache.kafka.producer.record.error.total"
BATCHED_RECORD_ERRORS: Final = "org.apache.kafka.producer.topic.record.error.total"
"""The part of ``RECORD_ERRORS`` that was in a batch which a broker rejected or which expired, with one value for each topic."""
STREAMS_DROPS: Final = "org.apache.kafka.stream.task.dropped.records.total"
STREAMS_WRITES: Final = "org.apache.kafka.stream.topic.records.produced.total"
STREAMS_STORES: Final = "org.apache.kafka.stream.state.restore.rate"
STREAMS_BUFFERS: Final = "org.apache.kafka.stream.state.suppression.buffer.count.max"
"""Only the labels of these three are used. They name each task's sinks and stores, which the classic protocol does not report."""

_JAVA_METRICS: Final = (LAST_POLL_SECONDS, RECORD_ERRORS, BATCHED_RECORD_ERRORS)
_STREAMS_METRICS: Final = (STREAMS_DROPS, STREAMS_WRITES, STREAMS_STORES, STREAMS_BUFFERS)
_LIBRDKAFKA_VERSION_MIN: Final = (2, 11)
"""If none of its metrics matches, as in a producer, an older librdkafka aborts the process or sends a malformed request."""
_LIBRDKAFKA_VERSION: Final = re.compile(r"(?:.*rdkafka-)?v?(\d{1,4})\.(\d{1,4})")
"""A wrapper either has the same version as librdkafka, or appends that version to its own."""
_JAVA_SLOW_TO_CLOSE: Final = re.compile(r"3\.7\.[01]\b|3\.8\.0\b|7\.[78]\.|\D|$")
"""The versions whose ``close()`` can wait for its whole timeout for a last push, Confluent's builds of them, and unknown versions."""


def capture_metrics(software_name: str, software_version: str, client_id: str = "") -> tuple[str, ...]:
    """Return the names of the metrics to request from a client."""
    if software_name == "apache-kafka-java":
        if _JAVA_SLOW_TO_CLOSE.match(software_version):
            return ()
        return (*_JAVA_METRICS, *_STREAMS_METRICS) if is_main_consumer(client_id) else _JAVA_METRICS
    version = _LIBRDKAFKA_VERSION.match(software_version) if _is_librdkafka(software_name) else None
    return (POLL_IDLE_RATIO,) if version is not None and tuple(map(int, version.groups())) >= _LIBRDKAFKA_VERSION_MIN else ()


def _is_librdkafka(software_name: str) -> bool:
    return "rdkafka" in software_name or "confluent-kafka" in software_name


class ReportBuilder:
    """Adds up one client instance's pushes over one connection. They may also be the ones that a user has subscribed to."""

    def __init__(self, client_instance_id: str, software_name: str) -> None:
        self.report = ClientReport(client_instance_id)
        # Java has an idle ratio too, but it keeps its old value when the polls stop.
        self._has_idle_ratio = _is_librdkafka(software_name)
        self._pushed_ms: float | None = None
        self._unbatched_errors = 0.0
        self._drops: Counter[str] = Counter()
        self._items: set[SubtopologyItem] = set()

    def add(self, metrics: Sequence[ClientMetric], requested: Sequence[str], interval_ms: float, now_ms: float) -> None:
        """Take a push for a subscription to the ``requested`` prefixes."""
        elapsed_ms = None if self._pushed_ms is None else now_ms - self._pushed_ms
        if elapsed_ms is not None and elapsed_ms >= 2 * interval_ms:
            # Another broker may have received a push in between.
            elapsed_ms = None
        self._pushed_ms = now_ms
        valid = [metric for metric in metrics if 0 <= metric.value <= VALUE_MAX]
        self.report = self.report._replace(pushes=self.report.pushes + 1, poll=self._poll(valid, elapsed_ms, interval_ms))
        if len(metrics) < METRICS_READ_MAX and _has_error_metrics(requested):
            self._count_errors([metric for metric in valid if metric.is_delta])
        if of_tasks := [metric for metric in metrics if metric.name in _STREAMS_METRICS]:
            for metric in of_tasks:
                self._add_task_metric(metric)
            counters = tuple(SubtopologyDrops(name, drops) for name, drops in sorted(self._drops.items()))
            self.report = self.report._replace(streams=StreamsReport(counters, tuple(sorted(self._items))))

    def _add_task_metric(self, metric: ClientMetric) -> None:
        # A global store has the task -1_-1.
        subtopology_id = dict(metric.labels).get("task_id", "").partition("_")[0]
        if not subtopology_id.isdigit():
            return
        has_room = subtopology_id in self._drops or len(self._drops) < STREAMS_ENTRIES_MAX
        if metric.name == STREAMS_DROPS and metric.is_delta and 0 <= metric.value <= VALUE_MAX and has_room:
            self._drops[subtopology_id] += round(metric.value)
        for label, name in metric.labels:
            is_whole_name = (label == "topic" or label.endswith("_state_id")) and len(name) < TEXT_LENGTH_MAX
            if is_whole_name and len(self._items) < STREAMS_ENTRIES_MAX:
                self._items.add(SubtopologyItem(subtopology_id, "sink" if label == "topic" else "store", name))

    def _count_errors(self, changes: Sequence[ClientMetric]) -> None:
        batched = sum(metric.value for metric in changes if metric.name == BATCHED_RECORD_ERRORS)
        self._unbatched_errors += sum(metric.value for metric in changes if metric.name == RECORD_ERRORS) - batched
        # The client does not read its metrics at one instant, so the two agree only while no batches fail.
        if not batched:
            self.report = self.report._replace(failed_sends=max(self.report.failed_sends, round(self._unbatched_errors)))

    def _poll(self, metrics: Sequence[ClientMetric], elapsed_ms: float | None, interval_ms: float) -> PollReport | None:
        values = {metric.name: metric.value for metric in metrics}
        if (seconds := values.get(LAST_POLL_SECONDS)) is not None:
            return PollReport(seconds * 1000, (seconds + 1) * 1000)
        if not self._has_idle_ratio or POLL_IDLE_RATIO not in values:
            return None
        # The ratio is an average of the polls that began since the previous push, and exactly 0 if there were none.
        if values[POLL_IDLE_RATIO]:
            return PollReport(0.0, interval_ms if elapsed_ms is None else elapsed_ms)
        before = self.report.poll
        if before is None or elapsed_ms is None:
            return PollReport(0.0)
        return PollReport(before.ago_ms_min + elapsed_ms, None if before.ago_ms_max is None else before.ago_ms_max + elapsed_ms)


def _has_error_metrics(requested: Sequence[str]) -> bool:
    """Whether a subscription has both metrics that tell the errors in the client from those in responses."""
    return all(any(prefix == "*" or name.startswith(prefix) for prefix in requested) for name in (RECORD_ERRORS, BATCHED_RECORD_ERRORS))
