"""Tests that the timers of many logs each fire once, at staggered times."""

from functools import partial

from kafkalab.engine.log.partition.spread_timer import SpreadTimer
from tests.support.fakes.manual_clock import ManualClock


def test_timers_that_are_started_together_are_spread() -> None:
    clock = ManualClock()
    done: dict[str, float] = {}

    def note(name: str) -> None:
        done[name] = clock.now_ms()

    names = [f"orders-{number}" for number in range(100)]
    for name in names:
        SpreadTimer(clock, delay_ms=100, spread_ms=1_000).start(name, partial(note, name))
    clock.advance(99)
    assert not done
    clock.advance(1_001)
    assert set(done) == set(names) and len(set(done.values())) > 60


def test_a_timer_fires_once_and_never_after_it_was_cancelled() -> None:
    clock = ManualClock()
    done: list[str] = []
    timer = SpreadTimer(clock, delay_ms=100, spread_ms=1)
    timer.start("orders-0", lambda: done.append("first"))
    clock.advance(50)
    timer.start("orders-0", lambda: done.append("second"))
    assert clock.next_due_ms() is not None
    clock.advance(50)
    assert done == ["first"] and clock.next_due_ms() is None
    timer.start("orders-0", lambda: done.append("third"))
    timer.cancel()
    timer.cancel()
    clock.advance(1_000)
    assert done == ["first"] and clock.next_due_ms() is None
