"""Staggers the timers of different logs, so that their deferred work does not all run at once."""

from collections.abc import Callable
from zlib import crc32

from kafkalab.engine.common.time import Alarm, Clock


class SpreadTimer:
    """A one-shot timer for one log.

    :param delay_ms: the minimum delay.
    :param spread_ms: the maximum extra delay. The extra delay is derived from the log's name, so simulations are reproducible.
    """

    __slots__ = ("_clock", "_delay_ms", "_spread_ms", "_timer")

    def __init__(self, clock: Clock, *, delay_ms: int, spread_ms: int) -> None:
        self._delay_ms = delay_ms
        self._spread_ms = spread_ms
        self._timer = Alarm(clock)

    def start(self, log_name: str, action: Callable[[], None]) -> None:
        """Schedule ``action``, unless the timer is already running."""
        if not self._timer.is_set:
            self._timer.set(self._delay_ms + crc32(log_name.encode()) % self._spread_ms, action)

    def cancel(self) -> None:
        """Cancel the timer if it is running."""
        self._timer.cancel()
