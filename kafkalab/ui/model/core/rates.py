"""Computes rates from counters, and stores short time series for charts."""

from array import array
from typing import Final

from kafkalab.engine.telemetry.levels import RESTING_INTERVAL_MS

SAMPLE_INTERVAL_MS: Final = 250.0
"""The sampling interval. All rates are sampled at the same time, so that individual rates add up to the totals."""
SKIM_INTERVAL_MS: Final = RESTING_INTERVAL_MS
"""The sampling interval for uneventful periods while the window rests or a recording is loading."""
WINDOW_SAMPLES: Final = 4
"""The number of samples that a rate is averaged over. Together they cover one second."""
HISTORY_POINTS_MAX: Final = 480
"""The number of samples to keep. Together they cover two minutes."""
SPARSE_WINDOW_MS: Final = 30_000.0
"""The longest averaging window used for infrequent traffic. The rate always drops to 0 after this long without traffic."""
SPARSE_ARRIVALS_MAX: Final = 12
MISSED_ARRIVALS_MAX: Final = 3
"""The idle timeout for infrequent traffic, as a multiple of the average time between counter increases. If the counter does not increase
within the timeout, the traffic is considered to have stopped.
"""


def is_sample_due(sampled_at_ms: float, now_ms: float, interval_ms: float = SAMPLE_INTERVAL_MS) -> bool:
    """Whether it is time for the next sample. Samples are aligned to fixed clock intervals. If the sample times drifted, traffic that
    arrives in regular bursts would appear to have an oscillating rate.
    """
    return now_ms // interval_ms > sampled_at_ms // interval_ms and now_ms - sampled_at_ms >= SAMPLE_INTERVAL_MS / 2


class RateMeter:
    """Computes a rate over a one-second window from an increasing counter. The counter resets to 0 when its node restarts.

    ``update`` is cheap. The rate is calculated in ``sample``, which is called on every meter once per interval.
    """

    __slots__ = ("_counter", "_deltas", "_pending", "_spans", "rate")

    def __init__(self) -> None:
        self.rate = 0.0  # the counter's increase per second
        self._counter = -1
        self._pending = 0
        # Use tuples because they are immutable, so they do not need to be copied when the model is checkpointed.
        self._deltas: tuple[int, ...] = ()
        self._spans: tuple[float, ...] = ()

    def update(self, counter: int, *, may_shrink: bool = False) -> None:
        """Record the counter's new value. The first value only sets the baseline.

        :param may_shrink: treat a decrease as zero growth rather than as a counter reset.
        """
        previous = self._counter
        if previous >= 0:
            # A smaller value means that the node's counter was reset to 0.
            self._pending += counter - previous if counter >= previous else 0 if may_shrink else counter
        self._counter = counter

    def rebase(self) -> None:
        """Reset the baseline. The next counter value becomes the new baseline and does not add to the rate."""
        self._counter = -1

    @property
    def deltas(self) -> tuple[int, ...]:
        """How much the counter increased during each sampling interval in the averaging window, oldest first."""
        return self._deltas

    @property
    def is_idle(self) -> bool:
        """Whether the rate is 0 and nothing has been counted since the last sample."""
        return self.rate == 0.0 and self._pending == 0

    def sample(self, span_ms: float) -> float:
        """Finish a sampling interval that lasted ``span_ms``, and return the rate."""
        if self.rate == 0.0 and self._pending == 0:
            return 0.0
        self._deltas = (*self._deltas, self._pending)[-WINDOW_SAMPLES:]
        self._spans = (*self._spans, span_ms)[-WINDOW_SAMPLES:]
        self._pending = 0
        # No samples are taken while there is no traffic, so the averaging window is only partly filled when traffic resumes. Divide by the
        # full window length anyway, to avoid overestimating the rate.
        shortest_ms = WINDOW_SAMPLES * SAMPLE_INTERVAL_MS if len(self._spans) < WINDOW_SAMPLES else 1.0
        self.rate = sum(self._deltas) * 1000.0 / max(sum(self._spans), shortest_ms)
        return self.rate

    # Pickle the state as a tuple, which is twice as fast as the default of storing fields by name. Speed matters because each model
    # checkpoint pickles four rate meters per connection.
    def __getstate__(self) -> tuple[float, int, int, tuple[int, ...], tuple[float, ...]]:
        return self.rate, self._counter, self._pending, self._deltas, self._spans

    def __setstate__(self, state: tuple[float, int, int, tuple[int, ...], tuple[float, ...]]) -> None:
        self.rate, self._counter, self._pending, self._deltas, self._spans = state


class SteadyRateMeter:
    """A rate meter that does not drop to 0 between records when a producer is slow.

    If the counter increases in every sample, the result is the same as with :class:`RateMeter`. Otherwise, the rate is averaged over the
    period that covers the last few increases (called arrivals in the code).
    """

    __slots__ = ("_arrivals", "_growth", "_meter", "_pause_ms", "_period_ms", "rate")

    def __init__(self) -> None:
        self.rate = 0.0  # the counter's increase per second
        self._meter = RateMeter()
        self._pause_ms = SPARSE_WINDOW_MS  # the time since the counter last increased
        self._arrivals: tuple[tuple[float, int], ...] = ()  # for each counter increase: (time since the previous increase, amount)
        self._period_ms, self._growth = 0.0, 0  # the totals of the arrivals

    def update(self, counter: int, *, may_shrink: bool = False) -> None:
        """Record the counter's new value; see :meth:`RateMeter.update`."""
        self._meter.update(counter, may_shrink=may_shrink)

    @property
    def is_idle(self) -> bool:
        """Whether sampling can be skipped until the counter grows again."""
        return self._meter.is_idle and self._pause_ms >= SPARSE_WINDOW_MS

    def sample(self, span_ms: float) -> float:
        """Finish a sampling interval that lasted ``span_ms``, and return the rate."""
        self.rate = self._meter.sample(span_ms)
        self._pause_ms += span_ms
        deltas = self._meter.deltas
        if deltas and deltas[-1]:
            self._add_arrival(deltas[-1])
        if all(deltas) or self._pause_ms >= SPARSE_WINDOW_MS:
            self._arrivals, self._period_ms, self._growth = (), 0.0, 0
        period_ms = self._period_ms
        if period_ms >= WINDOW_SAMPLES * SAMPLE_INTERVAL_MS and self._pause_ms < MISSED_ARRIVALS_MAX * period_ms / len(self._arrivals):
            self.rate = self._growth * 1000 / period_ms
        return self.rate

    def _add_arrival(self, growth: int) -> None:
        self._arrivals += ((self._pause_ms, growth),)
        self._period_ms += self._pause_ms
        self._growth += growth
        self._pause_ms = 0.0
        while self._period_ms > SPARSE_WINDOW_MS or len(self._arrivals) > SPARSE_ARRIVALS_MAX:
            (oldest_ms, oldest_growth), self._arrivals = self._arrivals[0], self._arrivals[1:]
            self._period_ms -= oldest_ms
            self._growth -= oldest_growth

    def __getstate__(self) -> tuple[float, RateMeter, float, tuple[tuple[float, int], ...], float, int]:
        return self.rate, self._meter, self._pause_ms, self._arrivals, self._period_ms, self._growth

    def __setstate__(self, state: tuple[float, RateMeter, float, tuple[tuple[float, int], ...], float, int]) -> None:
        self.rate, self._meter, self._pause_ms, self._arrivals, self._period_ms, self._growth = state


class TimeSeries:
    """The most recent samples of a value, with their timestamps."""

    __slots__ = ("_points_max", "times_ms", "values")

    def __init__(self, points_max: int = HISTORY_POINTS_MAX) -> None:
        self.times_ms = array("d")
        self.values = array("d")
        self._points_max = points_max

    def add(self, at_ms: float, value: float) -> None:
        """Append a sample, dropping the oldest sample if the series is full."""
        if self.times_ms and at_ms < self.times_ms[-1]:
            # The clock was set back. Move the earlier samples with it, so that they stay in order.
            step_ms = at_ms - SAMPLE_INTERVAL_MS - self.times_ms[-1]
            self.times_ms = array("d", (time_ms + step_ms for time_ms in self.times_ms))
        self.times_ms.append(at_ms)
        self.values.append(value)
        if len(self.values) > self._points_max:
            del self.times_ms[0], self.values[0]

    def hold_until(self, now_ms: float) -> None:
        """Repeat the last value in place of the samples that were skipped before ``now_ms``. Sparklines and trends rely on even spacing."""
        if self.values:
            skipped = min(round((now_ms - self.times_ms[-1]) / SAMPLE_INTERVAL_MS) - 1, self._points_max)
            for age in range(skipped, 0, -1):
                self.add(now_ms - age * SAMPLE_INTERVAL_MS, self.values[-1])

    def __len__(self) -> int:
        return len(self.values)
