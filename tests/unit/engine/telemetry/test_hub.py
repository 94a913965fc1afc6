"""Tests for what hub readers see when two nodes send conflicting reports."""

from unittest.mock import Mock

import pytest

from kafkalab.engine.telemetry.events import NodeStopped
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.keys import Level, LevelKey
from kafkalab.engine.telemetry.levels import GroupKey, GroupLevel, GroupOffsetKey, GroupOffsetLevel, NodeKey

GROUP, OFFSET = GroupKey("billing"), GroupOffsetKey("billing", "orders", 0)


def group(coordinator_id: int, epoch: int) -> GroupLevel:
    return GroupLevel(
        coordinator_id=coordinator_id, state="Stable", generation=1, protocol_type="", protocol="", leader_id="", members=(),
        coordinator_epoch=epoch,
    )  # fmt: skip


def offset(at: int, epoch: int) -> GroupOffsetLevel:
    return GroupOffsetLevel(offset=at, leader_epoch=0, metadata="", commit_ms=0, coordinator_epoch=epoch)


@pytest.mark.parametrize("comes_from_another_process", [False, True])
@pytest.mark.parametrize(
    ("key", "older", "newer", "newest"),
    [(GROUP, group(1, 4), group(2, 5), group(2, 5)), (OFFSET, offset(9, 4), offset(7, 5), offset(8, 5))],
)
def test_a_replaced_coordinator_does_not_overwrite_its_successors_telemetry(
    key: LevelKey, older: Level, newer: Level, newest: Level, comes_from_another_process: bool
) -> None:
    hub = TelemetryHub()

    def tell(level: Level) -> Level | None:
        if comes_from_another_process:
            hub.take_in([], {key: level}, 0)
        else:
            hub.level(key, level)
        return hub.levels().get(key)

    assert tell(older) == older
    assert tell(newer) == newer
    assert tell(older) == newer, "it was paused, and has not heard yet that it coordinates no more"
    assert tell(newest) == newest


@pytest.mark.parametrize("wakes_for_counters", [True, False])
def test_counter_updates_need_not_wake_a_reader(wakes_for_counters: bool) -> None:
    hub = TelemetryHub()
    reader = hub.open_reader()
    reader.wakes_for_counters, reader._waiting = wakes_for_counters, True

    def wakes(key: LevelKey, level: Level | None) -> bool:
        news = reader._news = Mock()
        hub.take_in([], {key: level}, 0)
        assert reader.drain()[1] == {key: level}
        return bool(news.notify.called)

    assert [wakes(NodeKey(1), level) for level in (Mock(), Mock(), None)] == [True, wakes_for_counters, True]
    assert wakes(OFFSET, offset(1, 1)) and wakes(OFFSET, offset(2, 1))


def test_an_unchanged_gauge_is_sent_again_only_after_an_event() -> None:
    hub = TelemetryHub()
    reader, event = hub.open_reader(), NodeStopped(at_ms=0.0, node_id=1, cause="")

    def is_sent(at: int | None) -> bool:
        hub.level(OFFSET, None if at is None else offset(at, 1))
        return OFFSET in reader.drain()[1]

    assert [is_sent(at) for at in (7, 7, 8, None, None, 8)] == [True, False, True, True, False, True]
    hub.emit(event)
    assert [is_sent(8), is_sent(8)] == [True, False]
    hub.take_in([event], {}, 0)
    assert [is_sent(8), is_sent(8)] == [True, False]


def test_only_events_are_news_to_a_resting_reader() -> None:
    hub = TelemetryHub()
    resting = hub.open_reader()
    watching = hub.open_reader()
    resting.set_resting(True)
    hub.level(OFFSET, offset(1, 1))
    assert watching.wait_changed(0)
    assert not resting.wait_changed(0)
    stopped = NodeStopped(at_ms=1.0, node_id=1, cause="you")
    hub.emit(stopped)
    assert resting.wait_changed(0)
    assert resting.drain() == ([stopped], {OFFSET: offset(1, 1)}, 0)


def test_a_reader_that_wakes_gets_the_gauges_that_changed_during_its_rest() -> None:
    hub = TelemetryHub()
    reader = hub.open_reader()
    reader.set_resting(True)
    hub.take_in([], {OFFSET: offset(1, 1)}, 0)
    reader.set_resting(False)
    assert reader.wait_changed(0)
