"""Tests for the log messages about rejected batches."""

import logging

import pytest

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.replica.refusals import INTERVAL_MS, DenialLog
from tests.support.fakes.manual_clock import ManualClock


def test_rejections_are_logged_with_their_reason_at_most_once_a_second(caplog: pytest.LogCaptureFixture) -> None:
    caplog.set_level(logging.INFO)
    clock = ManualClock()
    refusals = DenialLog(1, clock)
    for _ in range(500):
        refusals.log("t-0", "billing", ApiError(Errors.INVALID_RECORD, "the stream is truncated"))
    refusals.log("t-0", "billing", ApiError(Errors.NOT_ENOUGH_REPLICAS, "nothing is wrong with it"))
    clock.advance(INTERVAL_MS)
    refusals.log("t-1", None, ApiError(Errors.MESSAGE_TOO_LARGE, "too large"))
    assert caplog.messages == [
        "broker 1 rejected a batch from client 'billing' for t-0: INVALID_RECORD: the stream is truncated",
        "broker 1 rejected a batch from client None for t-1: MESSAGE_TOO_LARGE: too large (499 more rejected since the last message)",
    ]
