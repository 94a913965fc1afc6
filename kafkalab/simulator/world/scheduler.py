"""Implements virtual time with a single event queue shared by all loops.

The seed determines the order of simultaneous events on different nodes. Simultaneous events on the same node run in the order in which they
were scheduled.
"""

from collections.abc import Callable
from heapq import heapify, heappop, heappush
from random import Random
from typing import Any, Final, Protocol

CANCELLED_MAX: Final = 256
"""The threshold for removing cancelled timers from the event queue. They are removed once they exceed this count and make up more than half
of the queue. Most timers are cancelled long before they are due.
"""


class ScheduledLoop(Protocol):
    """The event loop interface that the scheduler uses."""

    scheduler: Scheduler
    tie: float
    """The tiebreaker that orders simultaneous events from different loops."""
    is_paused: bool
    on_step: Callable[[], None] | None
    """A hook that the simulation calls after this loop has run an event."""

    def run(self, callback: Callable[..., object], args: tuple[Any, ...] = ()) -> None:
        """Run a callback now."""

    def defer(self, handle: Handle) -> None:
        """Postpone a due event until the loop resumes."""


class Handle:
    """A scheduled callback that can be cancelled."""

    __slots__ = ("args", "callback", "loop", "when_ms")

    def __init__(self, when_ms: float, loop: ScheduledLoop, callback: Callable[..., object], args: tuple[Any, ...]) -> None:
        self.when_ms = when_ms
        self.loop = loop
        self.callback: Callable[..., object] | None = callback
        self.args = args

    def cancel(self) -> None:
        """Cancel the callback. Does nothing if it has already run."""
        if self.callback is not None:
            self.callback = None
            self.args = ()
            self.loop.scheduler.cancelled += 1

    def cancelled(self) -> bool:
        return self.callback is None

    def when(self) -> float:
        """Return the callback's scheduled time, in seconds on the loop's clock."""
        return self.when_ms / 1000.0


class Scheduler:
    """The clock and the event queue of the simulation."""

    def __init__(self, rng: Random) -> None:
        self.now_ms = 0.0
        self.steps = 0
        """The number of events that have run."""
        self.touched: ScheduledLoop | None = None
        """The simulated event loop that ran most recently."""
        self.cancelled = 0
        """The number of cancelled events in the queue."""
        self._rng = rng
        self._heap: list[tuple[float, float, int, Handle]] = []
        self._sequence = 0

    def tie(self) -> float:
        """Return a random tiebreaker for ordering simultaneous events from different loops."""
        return self._rng.random()

    def at(self, when_ms: float, loop: ScheduledLoop, callback: Callable[..., object], args: tuple[Any, ...] = ()) -> Handle:
        """Schedule a callback on an event loop. If the given time is in the past, the callback is due immediately."""
        handle = Handle(when_ms, loop, callback, args)
        self._sequence = sequence = self._sequence + 1
        heappush(self._heap, (when_ms, loop.tie, sequence, handle))
        if self.cancelled > CANCELLED_MAX and self.cancelled * 2 > len(self._heap):
            self._purge_cancelled()
        return handle

    def _purge_cancelled(self) -> None:
        self._heap[:] = [entry for entry in self._heap if entry[3].callback is not None]
        heapify(self._heap)
        self.cancelled = 0

    def next_ms(self) -> float | None:
        """When the next event is due; None when there are no events."""
        heap = self._heap
        while heap and heap[0][3].callback is None:
            heappop(heap)
        return heap[0][0] if heap else None

    def step(self, until_ms: float) -> bool:
        """Run the next event due by ``until_ms``. If there is none, advance the clock to that time and return False."""
        heap = self._heap
        while heap:
            entry = heap[0]
            handle = entry[3]
            callback = handle.callback
            if callback is None:
                heappop(heap)
                continue
            when_ms = entry[0]
            if when_ms > until_ms:
                break
            heappop(heap)
            if when_ms > self.now_ms:
                self.now_ms = when_ms
            self.steps += 1
            loop = handle.loop
            if loop.is_paused:
                # Queue the handle rather than its callback, so that the call can still be cancelled. After the loop resumes, a callback
                # ahead of it in the queue may cancel it.
                loop.defer(handle)
                return True
            args = handle.args
            handle.callback = None
            loop.run(callback, args)
            return True
        if until_ms > self.now_ms:
            self.now_ms = until_ms
        return False
