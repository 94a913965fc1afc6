"""Tests for group lag and rebalances."""

import pytest

from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.changes import ChangeSet
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.rates import HISTORY_POINTS_MAX, SAMPLE_INTERVAL_MS
from kafkalab.ui.model.listings.lag_trend import trend_per_minute
from kafkalab.ui.model.state.groups import _Watermarks, lag_samples
from tests.support.window import telemetry_samples as samples


@pytest.mark.integration
def test_lag_in_records_and_in_time() -> None:
    model = ClusterModel()
    cluster = samples.running(model)
    group = model.groups["billing"]
    assert group.lag == sum(place.lag for place in group.partitions.values()) == 6 * 25
    assert {place.member_id.split("-6")[0] for place in group.partitions.values()} == {"billing-1", "billing-2", "billing-3"}
    # The members stop reading while records keep arriving.
    cluster.members = 0
    cluster.run(model, 4_000)
    assert group.lag > 7_000
    assert 3_800 <= group.lag_ms <= 4_400
    assert len(group.lag_history) > 10
    assert model.clients["g:billing"].subtitle.startswith("range assignor · offset lag ")


def test_a_first_commit_does_not_look_like_growing_lag() -> None:
    model = ClusterModel()
    samples.running(model)
    tracker, group = model._groups, model.groups["billing"]
    for second in range(40):
        for place in group.partitions.values():
            place.committed = -1 if second < 5 else 0
        tracker.sample(model.topics, model.now_ms + 1_000 * second, ChangeSet())
    assert group.lag > 0
    assert trend_per_minute(group.lag_history) == 0


def test_a_rebalance_is_measured_once_it_is_over() -> None:
    model = ClusterModel()
    samples.running(model)
    assert model.groups["billing"].last_rebalance_ms == 212
    row = next(row for row in model.timeline if "is stable" in row.headline)
    assert row.detail.endswith("3 members · rebalance took 212 ms")
    assert row.link == Link.group("billing")


def test_lag_in_time_is_read_between_two_samples() -> None:
    marks = _Watermarks()
    marks.add(1_000.0, 100)
    marks.add(1_250.0, 200)
    assert marks.passed_at(150) == 1_125.0
    assert marks.passed_at(200) == -1.0, "nothing is behind"
    marks.add(60_000.0, 300)
    assert marks.passed_at(200) == 60_000.0 - SAMPLE_INTERVAL_MS, "nothing came in the minute before"


@pytest.mark.integration
def test_the_curves_of_a_partition_are_its_lag_at_each_sample() -> None:
    model = ClusterModel()
    cluster = samples.running(model)
    group = model.groups["billing"]
    place, seen = next(iter(group.partitions.values())), []
    for number in range(HISTORY_POINTS_MAX + 20):
        if number < 12:
            cluster.members = 0 if number < 8 else 3
            cluster.advance(SAMPLE_INTERVAL_MS)
            cluster.feed(model)
        else:
            model.apply([], {}, 0, model.now_ms + SAMPLE_INTERVAL_MS)
        seen.append((model.now_ms, place.lag, place.lag_ms))
        if number == 11:
            assert list(lag_samples(group, place))[-11:] == seen[-11:] and len({lag for _, lag, _ in seen}) > 5
    assert list(lag_samples(group, place)) == seen[-HISTORY_POINTS_MAX:]
