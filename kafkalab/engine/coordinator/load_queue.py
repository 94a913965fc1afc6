"""Loads shards one after another, so that a broker that becomes the leader of many partitions at once goes on serving."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable

from kafkalab.engine.common.time import Alarm, Clock
from kafkalab.engine.coordinator.loading import SLICE_MS_MAX

Step = Callable[[], bool]
"""Loads a slice of a shard; returns whether there is more."""


class LoadQueue:
    """The shards that are being loaded."""

    def __init__(self, clock: Clock) -> None:
        self._clock = clock
        self._steps: deque[Step] = deque()
        self._timer = Alarm(clock)
        """Begins the next turn; not set when there was nothing to do in the last one."""
        self._ends_ms = 0.0
        self._is_over = False
        """Whether this turn has used up its time. A short log that is added before is loaded at once."""

    def add(self, step: Step) -> None:
        """Load a shard after those that are being loaded."""
        self._steps.append(step)
        if not self._timer.is_set:
            self._begin_turn()
        elif not self._is_over:
            self._work()

    def close(self) -> None:
        """Load nothing more."""
        self._steps.clear()
        self._timer.cancel()

    def _begin_turn(self) -> None:
        if self._steps:
            self._timer.set(0, self._begin_turn)
            self._ends_ms = self._clock.now_ms() + SLICE_MS_MAX
            self._is_over = False
            self._work()

    def _work(self) -> None:
        while self._steps:
            step = self._steps.popleft()
            is_more = step()
            if is_more:
                self._steps.appendleft(step)
            if is_more or self._clock.now_ms() >= self._ends_ms:
                self._is_over = True
                return
