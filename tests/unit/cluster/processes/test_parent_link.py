"""Tests for the telemetry that a child process sends to a resting parent."""

import io
from collections.abc import Iterator
from typing import Any, Final

import pytest

from kafkalab.cluster.processes import parent_link
from kafkalab.cluster.processes.parent_link import ParentLink
from kafkalab.engine.telemetry.events import NodeStopped
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.levels import GroupOffsetKey, GroupOffsetLevel
from tests.support.waiting import wait_for

pytestmark = pytest.mark.integration

KEY: Final = GroupOffsetKey("billing", "orders", 0)
HOUR_S: Final = 3_600.0


class NotingLink(ParentLink):
    def __init__(self) -> None:
        super().__init__(io.BytesIO())
        self.hub = TelemetryHub()
        self.sent: list[Any] = []

    def send(self, kind: str, value: Any) -> None:
        self.sent.append(value)

    def start_resting(self) -> None:
        self.report(self.hub.open_reader(), interval_s=0)
        self.set_resting(True)


@pytest.fixture
def link() -> Iterator[NotingLink]:
    link = NotingLink()
    yield link
    link.set_resting(False)
    link.close()


def offset(at: int) -> GroupOffsetLevel:
    return GroupOffsetLevel(offset=at, leader_epoch=0, metadata="", commit_ms=0, coordinator_epoch=0)


def test_an_event_is_sent_at_once_with_the_latest_gauges(link: NotingLink, monkeypatch: pytest.MonkeyPatch) -> None:
    waits: list[float] = []
    monkeypatch.setattr(parent_link, "_until_resting_batch_s", lambda: waits.append(HOUR_S) or HOUR_S)
    reader = link.hub.open_reader()
    reader.set_resting(True)
    link.report(reader, interval_s=0)
    wait_for(lambda: bool(waits), "the rest")
    for at in range(10_000):
        link.hub.level(KEY, offset(at))
    stopped = NodeStopped(at_ms=1.0, node_id=1, cause="you")
    link.hub.emit(stopped)
    wait_for(lambda: bool(link.sent), "the event")
    assert link.sent == [([stopped], {KEY: offset(9_999)}, 0)]


def test_gauges_are_sent_when_the_parent_wakes(link: NotingLink, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(parent_link, "_until_resting_batch_s", lambda: HOUR_S)
    link.start_resting()
    link.hub.level(KEY, offset(1))
    link.set_resting(False)
    wait_for(lambda: bool(link.sent), "the gauge")
    assert link.sent == [([], {KEY: offset(1)}, 0)]


def test_gauges_are_still_sent_without_an_event(link: NotingLink) -> None:
    link.start_resting()
    link.hub.level(KEY, offset(1))
    wait_for(lambda: bool(link.sent), "the gauge")
    assert link.sent == [([], {KEY: offset(1)}, 0)]
