"""Throttles the log cleaner so that it does not slow down clients or exceed ``log.cleaner.io.max.bytes.per.second``."""

from typing import Final

SLICE_MS: Final = 1.0
SLICE_MS_MAX: Final = 4.0
"""The maximum length of a compaction time slice. If the cleaner resumes late because the event loop was busy, its next slice is extended to
compensate, up to this limit.
"""
SLICE_BYTES_MAX: Final = 4 * 1024 * 1024
BUSY_SHARE: Final = 0.5
"""The fraction of the event loop's time that the cleaner may use while clients are active. A dedicated cleaner thread would get the same
share if it ran on the same CPU core as the event loop.
"""
IDLE_SHARE: Final = 0.9
"""The fraction of the event loop's time that the cleaner may use when there are no requests."""

_PORTION_SECONDS: Final = 0.1


class CleanerPace:
    """Computes the length of the cleaner's time slices and the pauses between them."""

    def __init__(self) -> None:
        self._share = BUSY_SHARE
        # The scheduled end of the current pause.
        self._due_ms = 0.0
        # Extra time added to the current time slice, to make up for a pause that lasted longer than planned.
        self._credit_ms = 0.0
        # How long the cleaner has to wait to get back under its I/O rate limit. This is the time that its I/O would have taken at that
        # rate, minus the time that has actually elapsed.
        self._io_debt_ms = 0.0
        self._io_debt_at_ms = 0.0

    def begin(self, now_ms: float) -> None:
        """Called when a compaction starts."""
        self._io_debt_ms = 0.0
        self._io_debt_at_ms = self._due_ms = now_ms

    def next_slice_ms(self, now_ms: float) -> float:
        """Return how long the cleaner may work before its next pause."""
        earned_ms = max(0.0, now_ms - self._due_ms) * self._share / (1.0 - self._share)
        self._credit_ms = min(earned_ms, SLICE_MS_MAX - SLICE_MS)
        return SLICE_MS + self._credit_ms

    @staticmethod
    def slice_bytes(bytes_per_second: float) -> float:
        """Return the maximum number of bytes that the cleaner may process between two pauses. The result depends on the I/O rate limit."""
        return min(SLICE_BYTES_MAX, bytes_per_second * _PORTION_SECONDS)

    def next_pause_ms(self, now_ms: float, *, worked_ms: float, moved_bytes: int, bytes_per_second: float, is_busy: bool) -> float:
        """Return how long the cleaner should pause before its next time slice.

        :param is_busy: whether any client requests were served since the previous slice.
        """
        self._share = BUSY_SHARE if is_busy else IDLE_SHARE
        unpaid_ms = max(0.0, worked_ms - self._credit_ms)
        pause_ms = unpaid_ms * (1.0 - self._share) / self._share if is_busy else 0.0
        self._io_debt_ms = max(0.0, self._io_debt_ms - (now_ms - self._io_debt_at_ms)) + 1000.0 * moved_bytes / bytes_per_second
        self._io_debt_at_ms = now_ms
        pause_ms = max(pause_ms, self._io_debt_ms)
        self._due_ms = now_ms + pause_ms
        return pause_ms
