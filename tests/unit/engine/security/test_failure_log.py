"""Tests that all failures are counted, but only a few are logged."""

import logging

import pytest

from kafkalab.engine.security.failure_log import DISTINCT_MAX, INTERVAL_MS, FailureLog
from kafkalab.engine.security.failures import HandshakeError, Reason
from kafkalab.engine.telemetry.events import HandshakeFailed
from tests.support.fakes.logged_events import LoggingSink
from tests.support.fakes.manual_clock import ManualClock


@pytest.mark.parametrize(("users", "lines_max"), [(1, 7), (10_000, 7 * (DISTINCT_MAX + 2))])
def test_ten_thousand_failures_in_a_minute(caplog: pytest.LogCaptureFixture, users: int, lines_max: int) -> None:
    caplog.set_level(logging.INFO, "kafkalab")
    clock, sink = ManualClock(), LoggingSink()
    failures = FailureLog(1, "SASL", clock, sink)
    for number in range(10_000):
        failures.report(HandshakeError(Reason.UNKNOWN_USER, f"no user {number % users}"), ("127.0.0.1", number), "a\nb")
        clock.advance(6)
    clock.advance(2 * INTERVAL_MS)
    events = sink.of(HandshakeFailed)
    assert sum(event.count for event in events) == 10_000
    assert len(events) == len(caplog.text.splitlines()) <= lines_max
    failures.report(HandshakeError(Reason.UNKNOWN_USER, "no user 0"), ("127.0.0.1", 1), "a\nb")
    assert len(sink.events) == len(events) + 1, "after a quiet interval, a failure is reported at once again"
