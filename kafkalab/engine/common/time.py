"""The engine's clock interface. Clocks are injected, and the engine never reads the system time directly.

A real node uses its event loop's clock. Tests and the simulator use clocks that must be advanced manually.
"""

from collections.abc import Callable
from typing import Protocol


class Timer(Protocol):
    """A scheduled callback."""

    def cancel(self) -> None:
        """Cancel the callback. Does nothing if it has already run."""


class SampleDelay(float):
    """A timer delay in ms. This type identifies timers whose only purpose is to limit how often telemetry is sampled.

    Outside the simulator, a node fires these timers early when it is asked for up-to-date telemetry.
    """

    __slots__ = ()


class Clock(Protocol):
    """A monotonic clock, a wall clock, and timers."""

    def now_ms(self) -> float:
        """Milliseconds on a monotonic clock; only differences are meaningful."""

    def wall_ms(self) -> int:
        """Milliseconds since 1970-01-01 UTC, for timestamps that are stored or shown."""

    def call_later(self, delay_ms: float, callback: Callable[[], None]) -> Timer:
        """Run the callback once after the delay, on the thread that owns the clock."""


class Alarm:
    """A timer with at most one pending callback. Setting it again replaces that callback."""

    __slots__ = ("_clock", "_timer", "is_set")

    def __init__(self, clock: Clock) -> None:
        self._clock = clock
        self._timer: Timer | None = None
        self.is_set = False
        """Whether a callback is pending. Cleared just before the callback runs, so that the callback can reschedule itself."""

    def set(self, delay_ms: float, callback: Callable[[], None]) -> None:
        def ring() -> None:
            self._timer, self.is_set = None, False
            callback()

        self.cancel()
        self._timer, self.is_set = self._clock.call_later(delay_ms, ring), True

    def cancel(self) -> None:
        if self._timer is not None:
            self._timer.cancel()
            self._timer, self.is_set = None, False
