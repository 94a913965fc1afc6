"""Tests for loading many logs in time slices."""

from collections.abc import Callable

from kafkalab.engine.coordinator.load_queue import LoadQueue
from tests.support.fakes.manual_clock import ManualClock


class BusyClock(ManualClock):
    """A clock that also advances while a step runs."""

    def __init__(self) -> None:
        super().__init__()
        self.busy_ms = 0.0

    def now_ms(self) -> float:
        return super().now_ms() + self.busy_ms


class Loader:
    def __init__(self) -> None:
        self.clock = BusyClock()
        self.queue = LoadQueue(self.clock)
        self.done: list[str] = []

    def load(self, name: str, *, slices: int = 1, slice_ms: float = 0) -> None:
        """Add a log that takes the given number of slices to load."""
        self.queue.add(self._step(name, slices, slice_ms))

    def _step(self, name: str, slices: int, slice_ms: float) -> Callable[[], bool]:
        left = slices

        def step() -> bool:
            nonlocal left
            left -= 1
            self.clock.busy_ms += slice_ms
            if not left:
                self.done.append(name)
            return left > 0

        return step


def test_short_logs_are_loaded_at_once() -> None:
    loader = Loader()
    for name in "abc":
        loader.load(name)
    assert loader.done == ["a", "b", "c"]
    loader.clock.advance(0)
    assert loader.clock.next_due_ms() is None


def test_a_long_log_is_loaded_slice_by_slice_and_others_wait_for_it() -> None:
    loader = Loader()
    loader.load("long", slices=3)
    loader.load("short")
    assert loader.done == []
    loader.clock.advance(0)
    assert loader.done == ["long", "short"]


def test_a_load_turn_ends_at_its_time_limit() -> None:
    loader = Loader()
    turns: list[int] = []

    def count() -> None:
        turns.append(len(loader.done))
        if len(loader.done) < 6:
            loader.clock.call_later(0, count)

    loader.clock.call_later(0, count)
    for name in "abcdef":
        loader.load(name, slice_ms=3)
    assert loader.done == ["a", "b"]
    loader.clock.advance(0)
    assert turns == [2, 4, 6], "other work had its turn in between"


def test_nothing_is_loaded_after_close() -> None:
    loader = Loader()
    loader.load("long", slices=2)
    loader.queue.close()
    assert loader.clock.next_due_ms() is None
