"""Parses the metrics that clients push, which are protobuf-encoded OpenTelemetry ``MetricsData`` messages.

Only gauges and sums are parsed, because Kafka clients push no other types. Histograms, summaries and fields that are never displayed are
skipped. Field numbers come from ``opentelemetry/proto/metrics/v1/metrics.proto``.
"""

import struct
from collections.abc import Iterator
from itertools import islice
from typing import Final

from kafkalab.engine.protocol.protobuf_wire import GROUP_END, GROUP_START, MalformedMessage, read_fields
from kafkalab.engine.telemetry.levels import ClientMetric

METRICS_READ_MAX: Final = 256
"""The maximum number of metrics to read from one PushTelemetry request. Additional metrics are ignored."""
FIELDS_READ_MAX: Final = 20_000
"""The maximum number of protobuf fields to parse per message. A limit is needed because parsing blocks the broker for a few microseconds
per field. The limit is twice the number of fields needed for ``METRICS_READ_MAX`` metrics.
"""
LABELS_READ_MAX: Final = 8
TEXT_LENGTH_MAX: Final = 200
"""The maximum length of a metric name or label. Longer strings are truncated."""

_DELTA: Final = 1
_DOUBLE: Final = struct.Struct("<d")
_INT: Final = struct.Struct("<q")


class MalformedMetrics(ValueError):
    """The bytes are not a valid ``MetricsData`` message."""


def read_metrics(data: bytes) -> tuple[ClientMetric, ...]:
    """Return the metrics in the order in which they appear in the message.

    :raises MalformedMetrics: if the message cannot be parsed or has more than :data:`FIELDS_READ_MAX` fields.
    """
    try:
        return tuple(islice(_MetricsReader().metrics(memoryview(data)), METRICS_READ_MAX))
    except MalformedMessage as error:
        raise MalformedMetrics(str(error)) from None


class _MetricsReader:
    """Parses one ``MetricsData`` message, counting protobuf fields to enforce :data:`FIELDS_READ_MAX`."""

    def __init__(self) -> None:
        self._fields_read = 0

    def metrics(self, data: memoryview) -> Iterator[ClientMetric]:
        for resource in self._messages(data, 1):
            for scope in self._messages(resource, 2):
                for metric in self._messages(scope, 2):
                    yield from self._points(metric)

    def _points(self, metric: memoryview) -> Iterator[ClientMetric]:
        name = ""
        points: list[memoryview] = []
        is_delta = False
        for number, value in self._fields(metric):
            if number == 1 and isinstance(value, memoryview):
                name = _text(value)
            elif number in (5, 7) and isinstance(value, memoryview):  # gauge, sum
                for inner, field in self._fields(value):
                    if inner == 1 and isinstance(field, memoryview):
                        points.append(field)
                    elif inner == 2:
                        is_delta = field == _DELTA
        for point in points:
            labels: list[tuple[str, str]] = []
            measured: float | None = None
            for number, value in self._fields(point):
                if not isinstance(value, memoryview):
                    continue
                if number == 7 and len(labels) < LABELS_READ_MAX:
                    labels.append(self._label(value))
                elif number in (4, 6) and len(value) == 8:
                    (measured,) = (_DOUBLE if number == 4 else _INT).unpack(value)
            if measured is not None:
                yield ClientMetric(name, tuple(sorted(labels)), measured, is_delta)

    def _label(self, data: memoryview) -> tuple[str, str]:
        key = text = ""
        for number, value in self._fields(data):
            if number == 1 and isinstance(value, memoryview):
                key = _text(value)
            elif number == 2 and isinstance(value, memoryview):
                # Decode only string and integer attribute values, which are the types that clients send.
                for kind, content in self._fields(value):
                    if kind == 1 and isinstance(content, memoryview):
                        text = _text(content)
                    elif kind == 3:
                        text = str(content)
        return key, text

    def _messages(self, data: memoryview, wanted: int) -> Iterator[memoryview]:
        for number, value in self._fields(data):
            if number == wanted and isinstance(value, memoryview):
                yield value

    def _fields(self, data: memoryview) -> Iterator[tuple[int, int | memoryview]]:
        """Yield each field's number and value. The value is an int for a varint, and bytes otherwise."""
        for number, wire_type, value in read_fields(data):
            self._fields_read += 1
            if self._fields_read > FIELDS_READ_MAX:
                raise MalformedMetrics(f"more than {FIELDS_READ_MAX} fields")
            if wire_type in (GROUP_START, GROUP_END):
                raise MalformedMetrics(f"unsupported wire type {wire_type} in field {number}")
            yield number, value


def _text(data: memoryview) -> str:
    # A UTF-8 character takes at most four bytes, so there is no need to decode more than 4 * TEXT_LENGTH_MAX bytes.
    return bytes(data[: 4 * TEXT_LENGTH_MAX]).decode(errors="replace")[:TEXT_LENGTH_MAX]
