"""Tests for the pacing of the built-in traffic."""

import pytest

from kafkalab.lab.workload.pacing import Pace, until_burst_s


def test_records_are_due_as_time_passes() -> None:
    pace = Pace(200, 0.0)
    assert [pace.take(t / 100) for t in range(1, 6)] == [2, 2, 2, 2, 2]


def test_fractions_add_up() -> None:
    pace = Pace(1.5, 0.0)
    assert sum(pace.take(t / 10) for t in range(1, 101)) == 15


def test_a_long_pause_causes_no_catch_up_burst() -> None:
    pace = Pace(1000, 0.0)
    assert pace.take(60.0) == 250


def test_a_new_rate_applies_at_once() -> None:
    pace = Pace(100, 0.0)
    pace.set_rate(10, 0.1)
    assert pace.take(0.2) == 11


def test_a_rate_of_zero_sends_nothing_and_waits_as_long_as_it_may() -> None:
    pace = Pace(0, 0.0)
    assert pace.take(100.0) == 0
    assert pace.next_in_s(0.005, 0.1) == 0.1


def test_the_wait_is_until_the_next_record() -> None:
    pace = Pace(20, 0.0)
    assert pace.next_in_s(0.005, 0.1) == pytest.approx(0.05)
    assert Pace(50_000, 0.0).next_in_s(0.005, 0.1) == 0.005


@pytest.mark.parametrize(("rate_per_s", "wait_s"), [(0, 0.249), (200, 0.249), (201, 0.124), (1_000, 0.049), (50_000, 0.004)])
def test_bursts_keep_to_the_ticks_of_the_clock_and_come_more_often_at_high_rates(rate_per_s: float, wait_s: float) -> None:
    assert until_burst_s(rate_per_s, 100.001) == pytest.approx(wait_s)
