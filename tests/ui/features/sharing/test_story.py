"""Tests for the choice of a web page's period and frames."""

import pytest

from kafkalab.engine.telemetry import events as ev
from kafkalab.ui.features.sharing.narration import LINES_MAX, lines_of
from kafkalab.ui.features.sharing.story import (
    MARGIN_MS,
    RECENT_MS,
    Moment,
    Occurrence,
    Period,
    moments_of,
    occurrences_of,
    outages_of,
    suggested_period,
)
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.rewind.history import ModelHistory
from tests.support.window.telemetry_samples import SampleCluster, TopicSpec

RECORDED = Period(0, 600_000)


def killed(at_ms: float, node_id: int = 2) -> Occurrence:
    return Occurrence(at_ms, ev.NodeKilled(at_ms=at_ms, node_id=node_id, cause="you"))


def fenced(at_ms: float) -> Occurrence:
    return Occurrence(at_ms, ev.BrokerFenced(at_ms=at_ms, node_id=101, broker_id=2, cause="", silent_ms=0))


def resumed(at_ms: float, node_id: int = 2) -> Occurrence:
    return Occurrence(at_ms, ev.NodeResumed(at_ms=at_ms, node_id=node_id, cause="you"))


def paused(at_ms: float, node_id: int = 2) -> Occurrence:
    return Occurrence(at_ms, ev.NodePaused(at_ms=at_ms, node_id=node_id, cause="you"))


def run(history: ModelHistory, cluster: SampleCluster, span_ms: int) -> None:
    for _ in range(span_ms // 250):
        cluster.advance(250)
        history.apply(*cluster.drain(), cluster.now_ms)


def test_only_events_that_concern_the_topics_are_found() -> None:
    history = ModelHistory(ClusterModel())
    cluster = SampleCluster(topics=[TopicSpec("orders", 1, 2), TopicSpec("other", 3)], session_timeout_ms=1_000)
    run(history, cluster, 1_000)
    (unrelated,) = {1, 2, 3} - set(history.live.topics["orders"].partitions[0].replicas)
    leader = history.live.topics["orders"].partitions[0].leader
    start_ms = history.end_ms
    for broker in (unrelated, leader):
        run(history, cluster, 250)
        cluster.kill(broker)
        run(history, cluster, 2_000)
    events = [each.event for each in occurrences_of(history, history.live, ["orders"]) if each.at_ms > start_ms]
    assert [event.node_id for event in events if isinstance(event, ev.NodeKilled)] == [leader]
    assert [event.broker_id for event in events if isinstance(event, ev.BrokerFenced)] == [leader]
    assert {event.topic for event in events if isinstance(event, ev.PartitionChanged)} == {"orders"}


def test_a_failover_has_frames_before_during_and_after_the_wait() -> None:
    moments = moments_of([killed(10_000), fenced(19_000), fenced(19_005)], Period(7_000, 22_000))
    assert [(moment.at_ms, moment.kind, len(moment.events)) for moment in moments] == [
        (7_000, "start", 0),
        (10_250, "events", 1),
        (14_500, "wait", 0),
        (19_255, "events", 2),
        (22_000, "end", 0),
    ]


def test_a_frame_is_taken_before_the_next_event_and_within_the_period() -> None:
    _, first, second = moments_of([killed(1_000), fenced(1_220), fenced(1_301)], Period(0, 1_300))
    assert 1_000 <= first.at_ms < 1_220
    assert second.at_ms == 1_300
    assert len(second.events) == 1


def test_a_steady_stream_of_events_does_not_become_one_frame() -> None:
    moments = moments_of([fenced(at_ms) for at_ms in range(150, 1_500, 150)], Period(0, 1_500))
    assert [len(moment.events) for moment in moments] == [0, 2, 2, 2, 2, 1]


def test_an_outage_lasts_until_its_repair_has_had_its_effects() -> None:
    occurrences = [fenced(0), paused(60_000), paused(90_000, 3), resumed(120_000), resumed(150_000, 3), fenced(152_000), fenced(200_000)]
    assert outages_of(occurrences) == [Period(60_000, 152_000)]


@pytest.mark.parametrize(("shown_ms", "start_ms"), [(600_000, 300_000), (200_000, 100_000), (0, 100_000)])
def test_the_latest_outage_as_of_the_displayed_time_is_suggested(shown_ms: float, start_ms: float) -> None:
    occurrences = [paused(100_000), resumed(120_000), paused(300_000), resumed(320_000)]
    assert suggested_period(occurrences, RECORDED, shown_ms) == (start_ms - MARGIN_MS, start_ms + 20_000 + MARGIN_MS)


def test_without_an_outage_the_last_minute_is_suggested() -> None:
    assert suggested_period([fenced(5_000)], RECORDED, RECORDED.end_ms) == (RECORDED.end_ms - RECENT_MS, RECORDED.end_ms)


def test_the_suggestion_stays_within_the_history() -> None:
    assert suggested_period([killed(1_000)], Period(0, 2_000), 2_000) == (0, 2_000)


def test_events_that_are_not_listed_are_counted(snapshot: object) -> None:
    moment = Moment(0, "events", tuple(killed(0, node_id).event for node_id in range(LINES_MAX + 3)))
    assert lines_of(moment, ClusterModel()) == snapshot
