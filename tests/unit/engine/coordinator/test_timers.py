"""Tests for named timers."""

from kafkalab.engine.coordinator.result import Result
from kafkalab.engine.coordinator.timers import TimerTable
from tests.support.fakes.manual_clock import ManualClock


def test_scheduling_a_timer_again_replaces_it() -> None:
    clock = ManualClock()
    timers = TimerTable(clock, lambda result: None)
    fired: list[str] = []
    timers.schedule(("a",), 10, lambda: fired.append("first"))
    timers.schedule(("a",), 20, lambda: fired.append("second"))
    timers.schedule(("b",), 15, lambda: fired.append("b"))
    timers.cancel(("b",))
    timers.cancel(("unknown",))
    clock.advance(30)
    assert fired == ["second"]
    timers.schedule(("a",), 5, lambda: fired.append("never"))
    timers.cancel_all()
    clock.advance(30)
    assert fired == ["second"]


def test_a_timer_that_is_postponed_often_fires_once_and_in_time() -> None:
    clock = ManualClock()
    timers = TimerTable(clock, lambda result: None)
    fired: list[tuple[str, float]] = []
    for i in range(10):
        timers.schedule(("a",), 10, lambda i=i: fired.append((str(i), clock.now_ms())))  # type: ignore[misc]
        clock.advance(3)
    clock.advance(100)
    assert fired == [("9", 37)]
    timers.schedule(("a",), 50, lambda: fired.append(("late", clock.now_ms())))
    timers.schedule(("a",), 5, lambda: fired.append(("early", clock.now_ms())))
    clock.advance(100)
    assert fired[1:] == [("early", 135)]
    assert clock.next_due_ms() is None


def test_the_result_of_a_command_is_written() -> None:
    clock = ManualClock()
    written: list[Result] = []
    timers = TimerTable(clock, written.append)
    result = Result([])
    timers.schedule(("a",), 10, lambda: result)
    clock.advance(10)
    assert written == [result]
