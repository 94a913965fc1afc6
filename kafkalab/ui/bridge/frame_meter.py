"""Measures how long the Qt thread is busy per frame."""

from collections import deque
from collections.abc import Iterator
from contextlib import contextmanager
from time import perf_counter
from typing import Final

FRAMES_KEPT: Final = 600


class FrameMeter:
    """Tracks UI frame times for roughly the last ten seconds.

    A frame's time is the total time spent applying telemetry and updating views. Each timer tick or paint ends a frame. Wall-clock time is
    used instead of CPU time, because waiting for the GIL also delays a frame.
    """

    def __init__(self) -> None:
        self._frames: deque[float] = deque(maxlen=FRAMES_KEPT)
        self._busy_ms = 0.0

    @contextmanager
    def measure(self) -> Iterator[None]:
        """Add the time spent in the ``with`` block to the current frame."""
        start = perf_counter()
        try:
            yield
        finally:
            self._busy_ms += (perf_counter() - start) * 1000

    def add_paint(self, took_ms: float) -> None:
        """Add a view's paint time to the current frame, and finish the frame."""
        self._busy_ms += took_ms
        self.end_frame()

    def end_frame(self) -> None:
        """Finish the current frame. A tick in which no work was done is not counted as a frame."""
        if self._busy_ms > 0:
            self._frames.append(self._busy_ms)
            self._busy_ms = 0.0

    def percentile_ms(self, share: float = 0.99) -> float:
        """Return the given frame time percentile, or 0 if no frame has been measured yet."""
        if not self._frames:
            return 0.0
        ordered = sorted(self._frames)
        return ordered[min(int(len(ordered) * share), len(ordered) - 1)]
