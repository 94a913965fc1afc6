"""Tests for telling sleep, a clock that was set back and CPU starvation apart."""

import pytest

from kafkalab.analysis.telemetry.sleep import ClockSetBack, ComputerSlept
from kafkalab.analysis.telemetry.starvation import StarvationBegan
from kafkalab.cluster.nodes.starvation import StarvationDetector
from kafkalab.cluster.watchers.sleep import ClockReading, SleepDetector
from kafkalab.engine.telemetry.hub import TelemetryHub

HOUR_MS = 3_600_000


def events_after(*, running_ms=0, monotonic_ms=0, wall_ms=0):
    """Return what is reported if the clocks have advanced by this much more than the interval between two readings."""
    hub = TelemetryHub()
    events = []
    hub.on_event = events.append
    detector = SleepDetector(hub, ClockReading(0, 0, 0, 0), StarvationDetector(hub))
    detector.take(ClockReading(200 + running_ms, 200 + monotonic_ms, 200 + wall_ms, 0))
    return events


@pytest.mark.parametrize("counts_sleep", [False, True])
def test_sleep_is_reported_with_its_duration_and_not_as_starvation(counts_sleep):
    events = events_after(monotonic_ms=HOUR_MS * counts_sleep, wall_ms=HOUR_MS)
    assert events == [ComputerSlept(at_ms=HOUR_MS + 200, node_id=-1, duration_ms=HOUR_MS, may_be_suspension=counts_sleep)]


def test_a_clock_that_was_set_back_is_reported():
    assert events_after(wall_ms=-HOUR_MS) == [ClockSetBack(at_ms=200 - HOUR_MS, node_id=-1, duration_ms=HOUR_MS)]


@pytest.mark.parametrize("step_ms", [0, 900, -900])
def test_a_small_correction_of_the_clock_is_not_reported(step_ms):
    assert events_after(wall_ms=step_ms) == []


def test_a_gap_of_a_few_seconds_is_starvation():
    assert [type(event) for event in events_after(monotonic_ms=4_000, wall_ms=4_000)] == [StarvationBegan]


def test_it_is_no_sleep_if_nodes_in_other_processes_ran():
    events = events_after(running_ms=HOUR_MS, monotonic_ms=HOUR_MS, wall_ms=HOUR_MS)
    assert [type(event) for event in events] == [StarvationBegan]
