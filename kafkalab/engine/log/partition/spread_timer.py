"""Spreads deferred work of many logs over time, where all of them would do it at once."""

from __future__ import annotations

from collections.abc import Callable
from zlib import crc32

from kafkalab.engine.common.time import Alarm, Clock


class SpreadTimer:
    """A one-shot timer of one log.

    :param delay_ms: the shortest delay.
    :param spread_ms: the delays of all logs are spread over this time. The name of a log determines its own, so that a simulation
        can be repeated.
    """

    __slots__ = ("_clock", "_delay_ms", "_spread_ms", "_timer")

    def __init__(self, clock: Clock, *, delay_ms: int, spread_ms: int) -> None:
        self._delay_ms = delay_ms
        self._spread_ms = spread_ms
        self._timer = Alarm(clock)

    def start(self, log_name: str, action: Callable[[], None]) -> None:
        """Call ``action`` later. Does nothing while the timer runs."""
        if not self._timer.is_set:
            self._timer.set(self._delay_ms + crc32(log_name.encode()) % self._spread_ms, action)

    def cancel(self) -> None:
        """Stop the timer if it runs."""
        self._timer.cancel()
