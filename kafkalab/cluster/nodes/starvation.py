"""Detects when the process that runs the nodes is starved of CPU.

A monitoring thread sleeps briefly and measures how late it wakes up. Like the nodes, this thread needs both a CPU and the GIL, so it sees
the same delays. This includes delays that occur when the operating system preempts the thread that holds the GIL.

Busy nodes also delay the monitoring thread, but that does not count as starvation. The two cases can be told apart because busy nodes
consume CPU time during the delay.
"""

from collections import deque
from typing import Final

from kafkalab.analysis.telemetry.starvation import StarvationBegan, StarvationEnded
from kafkalab.cluster.nodes.node_supervisor import wall_ms
from kafkalab.engine.telemetry.hub import TelemetrySink

RECENT_MS: Final = 3_000.0
LOST_MAX_MS: Final = 1_000.0
"""The threshold for CPU starvation. The nodes are considered starved if their total scheduling delay over the last ``RECENT_MS`` reaches
this value.

The delays are summed because a single vote in a leader election can be delayed several times, and has only one second in total to arrive.
"""
RECOVERY_MS: Final = 10_000.0
"""How long the process must run without CPU starvation before it is considered to have recovered.

This period is longer than the broker session timeout, because a session can still expire some time after the starvation has ended.
"""


class StarvationDetector:
    """Reports the start and end of CPU starvation, based on measured wake-up delays."""

    def __init__(self, sink: TelemetrySink) -> None:
        self._sink = sink
        self._recent: deque[tuple[float, float]] = deque()
        """The (end time, duration) of each recent thread scheduling delay, in milliseconds."""
        self._starved_at_ms: float | None = None
        self._longest_ms = 0.0

    def woke(self, now_ms: float, *, late_ms: float, worked_ms: float) -> None:
        """Record how late the monitoring thread woke up.

        :param now_ms: the time on the running clock.
        :param worked_ms: the CPU time that the process has used since the previous wake-up.
        """
        recent = self._recent
        recent.append((now_ms, max(late_ms - worked_ms, 0.0)))
        while recent[0][0] <= now_ms - RECENT_MS:
            recent.popleft()
        waits_ms = [wait_ms for _, wait_ms in recent]
        if sum(waits_ms) >= LOST_MAX_MS:
            self._longest_ms = max(self._longest_ms, *waits_ms)
            if self._starved_at_ms is None:
                self._sink.emit(StarvationBegan(at_ms=wall_ms(), node_id=-1, wait_ms=self._longest_ms))
            self._starved_at_ms = now_ms
        elif self._starved_at_ms is not None and now_ms - self._starved_at_ms >= RECOVERY_MS:
            self._sink.emit(StarvationEnded(at_ms=wall_ms(), node_id=-1, wait_ms=self._longest_ms))
            self._starved_at_ms, self._longest_ms = None, 0.0
