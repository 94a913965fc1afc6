"""Loads coordinator shards one at a time, in short time slices. This keeps a broker responsive when it becomes the leader of many
partitions at once.
"""

from collections import deque
from collections.abc import Callable

from kafkalab.engine.common.time import Alarm, Clock
from kafkalab.engine.coordinator.loading import SLICE_MS_MAX

Step = Callable[[], bool]
"""A function that replays the next part of a shard's log, and returns whether there is more to replay."""


class LoadQueue:
    """The shards that are being loaded."""

    def __init__(self, clock: Clock) -> None:
        self._clock = clock
        self._steps: deque[Step] = deque()
        self._timer = Alarm(clock)
        """The timer that resumes shard loading after each time slice. Inactive while the queue is idle."""
        self._ends_ms = 0.0
        self._is_over = False
        """Whether the current time slice has been used up. If time remains, a newly queued shard starts loading immediately."""

    def add(self, step: Step) -> None:
        """Queue a shard for loading."""
        self._steps.append(step)
        if not self._timer.is_set:
            self._start_time_slice()
        elif not self._is_over:
            self._work()

    def close(self) -> None:
        """Stop loading."""
        self._steps.clear()
        self._timer.cancel()

    def _start_time_slice(self) -> None:
        if self._steps:
            self._timer.set(0, self._start_time_slice)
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
