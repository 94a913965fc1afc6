"""Tests for computing rates from counters."""

import pytest

from kafkalab.ui.model.core.applications import TopicTraffic
from kafkalab.ui.model.core.rates import RateMeter, SteadyRateMeter
from kafkalab.ui.theme.formats import format_record_rate


def test_a_rate_is_the_mean_over_a_second_and_falls_to_zero() -> None:
    meter = RateMeter()
    meter.update(1_000)
    assert meter.sample(250) == 0
    for counter in (1_250, 1_500, 1_750, 2_000):
        meter.update(counter)
        meter.sample(250)
    assert meter.rate == 1_000
    for _ in range(4):
        meter.sample(250)
    assert meter.rate == 0 and meter.is_idle


def test_a_log_that_shrinks_did_not_restart() -> None:
    meter = RateMeter()
    for size in (5_000_000, 5_000_250, 150_000, 150_250):
        meter.update(size, may_shrink=True)
        meter.sample(250)
    assert meter.rate == 500, "compaction took nearly all of it away; what came is two times 250 bytes"


def test_a_counter_that_restarts_gives_no_negative_rate() -> None:
    meter = RateMeter()
    meter.update(10_000)
    meter.update(500)
    assert meter.sample(1_000) == 500


def test_sparse_traffic_adds_up_to_its_true_rate() -> None:
    """Two records per second are spread over three partitions, so each partition's rate meter goes idle between records."""
    meters, counters, totals = [RateMeter() for _ in range(3)], [0, 0, 0], []
    for tick in range(24):
        counters[tick % 3] += tick % 2
        for meter, counter in zip(meters, counters, strict=True):
            meter.update(counter)
        totals.append(sum(meter.sample(250) for meter in meters))
    assert totals == [0, 1, 1] + [2] * 21


@pytest.mark.parametrize(("interval_s", "expected"), [(1.03, "1 record/s"), (3.1, "0.3 records/s"), (12, "0.08 records/s")])
def test_a_slow_producer_has_one_steady_rate_until_it_stops(interval_s: float, expected: str) -> None:
    meter, traffic, shown = SteadyRateMeter(), TopicTraffic(), set()
    for now_ms in range(0, 131_000, 250):
        records = int(min(now_ms / 1000, 100) / interval_s)
        meter.update(records)
        meter.sample(250)
        traffic.count(records, now_ms)
        if 25_000 < now_ms < 100_000:
            shown |= {format_record_rate(meter.rate), format_record_rate(traffic.rate)}
    assert shown == {expected}
    assert meter.rate == traffic.rate == 0 and meter.is_idle


def test_fast_traffic_is_not_smoothed() -> None:
    plain, steady = RateMeter(), SteadyRateMeter()
    for counter in (*range(0, 1_000, 100), *range(1_000, 9_000, 1_000), *[9_000] * 6):
        plain.update(counter)
        steady.update(counter)
        assert steady.sample(250) == plain.sample(250)
    assert steady.rate == 0
