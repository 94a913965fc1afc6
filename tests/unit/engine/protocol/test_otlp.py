"""Tests for decoding pushed OTLP metrics."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from kafkalab.engine.protocol.otlp import (
    FIELDS_READ_MAX,
    LABELS_READ_MAX,
    METRICS_READ_MAX,
    TEXT_LENGTH_MAX,
    MalformedMetrics,
    read_metrics,
)
from kafkalab.engine.telemetry.levels import ClientMetric
from tests.support.clients.otlp_writer import field, metric, metrics_data


def test_gauges_and_sums_are_read() -> None:
    data = metrics_data(
        metric("latency.avg", 2.5, node_id="1", client_id="a"),
        metric("connections", 7, is_delta=True),
        metric("bytes", -3, is_delta=False),
    )
    assert read_metrics(data) == (
        ClientMetric("latency.avg", (("client_id", "a"), ("node_id", "1")), 2.5, False),
        ClientMetric("connections", (), 7, True),
        ClientMetric("bytes", (), -3, False),
    )
    assert read_metrics(b"") == ()


def test_what_is_not_shown_is_skipped() -> None:
    histogram = field(1, "latency") + field(9, field(1, b""))
    without_value = field(1, "nothing") + field(5, field(1, b""))
    numbered = field(7, field(1, "partition") + field(2, field(3, 5)))
    point = b"\x31" + bytes(8) + numbered
    assert read_metrics(metrics_data(histogram, without_value, field(1, "m") + field(99, 1) + field(5, field(1, point)))) == (
        ClientMetric("m", (("partition", "5"),), 0, False),
    )


def test_oversized_metrics_are_truncated() -> None:
    labels = {f"label{i}": "ü" * 1_000 for i in range(2 * LABELS_READ_MAX)}
    found = read_metrics(metrics_data(*[metric("m" * 1_000, 1, **labels)] * (METRICS_READ_MAX + 1)))
    assert len(found) == METRICS_READ_MAX
    assert found[0].name == "m" * TEXT_LENGTH_MAX
    assert [len(text) for _, text in found[0].labels] == [TEXT_LENGTH_MAX] * LABELS_READ_MAX


@pytest.mark.parametrize("data", [b"\x0a", b"\x0a\x05abc", b"\x0b", b"\x09\x00", b"\xff" * 20, metrics_data(metric("m", 1))[:-1]])
def test_malformed_messages_are_rejected(data: bytes) -> None:
    with pytest.raises(MalformedMetrics):
        read_metrics(data)


def test_a_message_with_too_many_fields_is_rejected() -> None:
    # Parsing a megabyte of such fields would block the broker for a second.
    for data in (field(99, 1), field(1, b""), field(1, field(2, b""))):
        assert read_metrics(data * (FIELDS_READ_MAX // 2)) == ()
        with pytest.raises(MalformedMetrics):
            read_metrics(data * (FIELDS_READ_MAX + 1))
    full = metrics_data(*[metric("m", 1, a="b", c="d", e="f", g="h")] * METRICS_READ_MAX)
    assert len(read_metrics(full)) == METRICS_READ_MAX


@given(st.binary() | st.binary().map(lambda data: metrics_data(field(1, "m") + field(5, field(1, data)))))
def test_arbitrary_bytes_are_read_or_rejected(data: bytes) -> None:
    try:
        assert all(isinstance(metric, ClientMetric) for metric in read_metrics(data))
    except MalformedMetrics:
        pass
