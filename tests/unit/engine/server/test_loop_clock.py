"""Tests for deadlines that share a single event loop timer."""

import asyncio
from functools import partial
from typing import Any

import pytest

from kafkalab.engine.common.time import SampleDelay
from kafkalab.engine.server import loop_clock
from kafkalab.engine.server.loop_clock import CANCELLED_MIN, TRAFFIC_DEADLINES, LoopClock
from tests.support.fakes.manual_clock import ManualClock


class ManualLoop:
    def __init__(self) -> None:
        self.time = ManualClock()
        self.timers = self.reports = 0
        loop: Any = self
        self.clock = LoopClock(loop, on_traffic=self.report)

    def call_later(self, delay_s: float, callback: Any) -> Any:
        self.timers += 1
        return self.time.call_later(delay_s * 1000, callback)

    def report(self) -> None:
        self.reports += 1


@pytest.fixture
def loop(monkeypatch: pytest.MonkeyPatch) -> ManualLoop:
    loop = ManualLoop()
    monkeypatch.setattr(loop_clock, "running_s", lambda: loop.time.now_ms() / 1000)
    return loop


def test_each_timer_runs_at_its_time_unless_it_is_cancelled(loop: ManualLoop) -> None:
    ran: list[tuple[str, float]] = []

    def note(name: str) -> None:
        ran.append((name, loop.time.now_ms()))

    for name, delay_ms in (("last", 9_000), ("first", 1_000), ("second", 1_000), ("short", 125)):
        loop.clock.call_later(delay_ms, partial(note, name))
    loop.clock.call_later(500, partial(note, "cancelled")).cancel()
    loop.clock.call_later(2_000, partial(loop.clock.call_later, 500, partial(note, "nested")))
    loop.time.advance(60_000)
    assert ran == [("short", 125), ("first", 1_000), ("second", 1_000), ("nested", 2_500), ("last", 9_000)]


def test_a_deadline_waits_for_the_running_clock_when_the_loop_counts_a_sleep(loop, monkeypatch):
    ran = []
    loop.clock.call_later(6_000, lambda: ran.append(loop.time.now_ms()))
    loop.time.advance(1_000)
    monkeypatch.setattr(loop_clock, "running_s", lambda: max(1_000, loop.time.now_ms() - 3_600_000) / 1000)
    loop.time.advance(7_200_000)
    assert ran == [3_606_000]


def test_cancelled_deadlines_cost_neither_timers_nor_memory(loop: ManualLoop) -> None:
    ran = asyncio.Event()
    loop.clock.call_later(1_000, ran.set)
    for _ in range(100 * TRAFFIC_DEADLINES):
        loop.clock.call_later(30_000, pytest.fail).cancel()
    assert (loop.timers, loop.reports) == (1, 100)
    assert len(loop.clock._deadlines) < 2 * CANCELLED_MIN
    loop.time.advance(60_000)
    assert ran.is_set()


def test_samples_run_once_when_they_are_asked_for_and_other_timers_keep_their_time(loop: ManualLoop) -> None:
    ran: list[str] = []

    def first() -> None:
        loop.clock.call_later(SampleDelay(0), partial(ran.append, "rest"))
        loop.clock.call_later(SampleDelay(50), partial(ran.append, "next"))
        overtaken.cancel()

    loop.clock.call_later(SampleDelay(50), first)
    overtaken = loop.clock.call_later(SampleDelay(50), pytest.fail)
    loop.clock.call_later(SampleDelay(500), partial(ran.append, "slow"))
    loop.clock.call_later(10, partial(ran.append, "timer"))
    loop.clock.sample_now()
    assert ran == ["slow", "rest"]
    loop.time.advance(1_000)
    loop.clock.sample_now()
    assert ran == ["slow", "rest", "timer", "next"]


def test_a_callback_that_fails_does_not_stop_the_others(loop: ManualLoop) -> None:
    ran = asyncio.Event()
    loop.clock.call_later(1_000, [].pop)
    loop.clock.call_later(1_000, ran.set)
    with pytest.raises(IndexError):
        loop.time.advance(1_000)
    loop.time.advance(0)
    assert ran.is_set()
