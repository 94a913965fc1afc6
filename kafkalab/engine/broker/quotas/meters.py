"""Measures a client's use of a quota, and computes throttle times with Kafka's formulas."""

from collections import deque
from typing import NamedTuple


class Windows(NamedTuple):
    """The number and length of the sample windows over which quota usage is measured."""

    number: int
    size_ms: float


class Rate:
    """A per-second rate over the most recent sample windows.

    With N windows, the rate is always averaged over at least N - 1 of them. A client that has been idle can therefore use N - 1 windows'
    worth of quota in a single burst.
    """

    __slots__ = ("_samples", "_windows")

    def __init__(self, windows: Windows) -> None:
        self._windows = windows
        self._samples: deque[list[float]] = deque(maxlen=windows.number + 1)
        """The samples, oldest first. Each sample is [start time in ms, last update time in ms, amount]."""

    def add(self, amount: float, now_ms: float) -> None:
        """Record quota usage. Pass a negative amount to undo the previous call."""
        samples = self._samples
        if not samples or now_ms - samples[-1][0] >= self._windows.size_ms:
            samples.append([now_ms, now_ms, amount])
        else:
            samples[-1][1] = now_ms
            samples[-1][2] += amount

    def throttle_ms(self, limit: float, now_ms: float) -> float:
        """How long the client must pause for its rate to fall to the limit; 0 if it is within the limit."""
        samples, (number, size_ms) = self._samples, self._windows
        while samples and now_ms - samples[0][1] >= number * size_ms:
            samples.popleft()
        if not samples:
            return 0.0
        span_ms = now_ms - samples[0][0]
        span_ms += max(0, number - 1 - span_ms // size_ms) * size_ms
        return max(0.0, sum(sample[2] for sample in samples) * 1_000.0 / limit - max(span_ms, 1.0))


class TokenBucket:
    """A token bucket whose capacity is the total quota across all sample windows.

    A single request is allowed to consume more tokens than the bucket holds. Otherwise, a topic with many partitions could never be
    created.
    """

    __slots__ = ("_at_ms", "_burst_ms", "_used")

    def __init__(self, windows: Windows) -> None:
        self._burst_ms = windows.number * windows.size_ms
        self._used = 0.0
        self._at_ms = 0.0

    def add(self, amount: float, now_ms: float) -> None:
        """Consume tokens. Call :meth:`throttle_ms` first to refill the bucket."""
        self._used += amount

    def throttle_ms(self, limit: float, now_ms: float) -> float:
        """Refill the bucket, and return the time until its token count is no longer negative."""
        self._used = max(0.0, self._used - limit * (now_ms - self._at_ms) / 1_000.0)
        self._at_ms = now_ms
        return max(0.0, self._used * 1_000.0 / limit - self._burst_ms)
