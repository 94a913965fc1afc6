"""Implements the engine's clock interface on top of an asyncio event loop.

Most long timers are request deadlines that are canceled within a millisecond. Creating a libuv timer for each deadline would be too
expensive, because closing a timer takes an extra loop iteration and requires the GIL. Instead, the deadlines are kept in a heap and share a
single event loop timer.
"""

import asyncio
import heapq
import math
import time
from collections.abc import Callable
from typing import Final

from kafkalab.engine.common.time import SampleDelay, Timer
from kafkalab.engine.telemetry.running_clock import running_s

DEADLINE_MIN_MS: Final = 400.0
"""Timers with at least this delay are kept in the clock's own heap, where they are cheap to cancel. Shorter timers are rarely canceled, so
they are scheduled directly on the event loop.
"""
ROUNDING_MS: Final = 2.0
TRAFFIC_DEADLINES: Final = 64
CANCELLED_MIN: Final = 64
"""Canceled timers are purged when the heap size exceeds ``2 * size_after_last_purge + CANCELLED_MIN``."""


class _Deadline:
    __slots__ = ("callback",)
    callback: Callable[[], None] | None

    def cancel(self) -> None:
        self.callback = None


class _Sample:
    """A timer for telemetry sampling. It counts as pending until it fires or is cancelled."""

    __slots__ = ("_callback", "_pending", "_timer", "delay_ms")

    def __init__(
        self, loop: asyncio.AbstractEventLoop, pending: dict[_Sample, None], delay_ms: float, callback: Callable[[], None]
    ) -> None:
        self.delay_ms = delay_ms
        self._callback = callback
        self._timer = loop.call_later(delay_ms / 1000.0, self.run)
        self._pending = pending
        pending[self] = None

    def cancel(self) -> None:
        self._pending.pop(self, None)
        self._timer.cancel()

    def run(self) -> None:
        if self in self._pending:
            self.cancel()
            self._callback()


class LoopClock:
    """Time and timers for one event loop. Durations are on the running clock, so no timeout expires while the computer sleeps.

    Use it only from the loop's thread.

    :param offset_ms: the offset added to the system wall clock.
    :param on_traffic: called once for every :data:`TRAFFIC_DEADLINES` deadline timers that are scheduled. The number of these timers is a
        rough measure of request traffic.
    """

    def __init__(self, loop: asyncio.AbstractEventLoop, offset_ms: int = 0, on_traffic: Callable[[], None] = lambda: None) -> None:
        self._loop = loop
        self.offset_ms = offset_ms
        self._deadlines: list[tuple[float, int, _Deadline]] = []
        self._on_traffic = on_traffic
        self._count = 0
        self._sweep_at = CANCELLED_MIN
        self._timer: Timer | None = None
        self._timer_due_ms = math.inf
        self._samples: dict[_Sample, None] = {}

    def now_ms(self) -> float:
        # Avoid loop.time(): in uvloop it does not advance during a callback.
        return running_s() * 1000.0

    def wall_ms(self) -> int:
        return time.time_ns() // 1_000_000 + self.offset_ms

    def call_later(self, delay_ms: float, callback: Callable[[], None]) -> Timer:
        if type(delay_ms) is SampleDelay:
            return _Sample(self._loop, self._samples, delay_ms, callback)
        if delay_ms < DEADLINE_MIN_MS:
            return self._loop.call_later(max(0.0, delay_ms) / 1000.0, callback)
        deadline = _Deadline()
        deadline.callback = callback
        due_ms = running_s() * 1000.0 + delay_ms
        self._count += 1
        heapq.heappush(self._deadlines, (due_ms, self._count, deadline))
        if due_ms < self._timer_due_ms:
            self._arm(due_ms)
        if len(self._deadlines) > self._sweep_at:
            self._deadlines[:] = sorted([entry for entry in self._deadlines if entry[2].callback is not None])
            self._sweep_at = 2 * len(self._deadlines) + CANCELLED_MIN
        if not self._count % TRAFFIC_DEADLINES:
            self._on_traffic()
        return deadline

    def sample_now(self) -> None:
        """Immediately run all pending telemetry sampling callbacks (see :class:`SampleDelay`). Also run any sampling callbacks that they
        schedule with zero delay.
        """
        due = list(self._samples)
        while due:
            for sample in due:
                sample.run()
            due = [sample for sample in self._samples if not sample.delay_ms]

    def _arm(self, due_ms: float) -> None:
        if self._timer is not None:
            self._timer.cancel()
        self._timer_due_ms = due_ms
        self._timer = self._loop.call_later(max(0.0, due_ms - self.now_ms()) / 1000.0, self._run_due)

    def _run_due(self) -> None:
        # The event loop's timer can be early: slightly because it rounds, and by much because its clock may count a suspension.
        until_ms = self.now_ms() + ROUNDING_MS
        deadlines = self._deadlines
        try:
            while deadlines and (deadlines[0][0] <= until_ms or deadlines[0][2].callback is None):
                deadline = heapq.heappop(deadlines)[2]
                callback, deadline.callback = deadline.callback, None
                if callback is not None:
                    callback()
        finally:
            self._timer_due_ms = math.inf
            if deadlines:
                self._arm(deadlines[0][0])
