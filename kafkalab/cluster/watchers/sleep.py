"""Keeps the running clock going for a cluster, and reports when the computer has slept or its clock was set back."""

import time
from contextlib import AbstractContextManager
from typing import NamedTuple

from kafkalab.analysis.telemetry.sleep import ClockSetBack, ComputerSlept
from kafkalab.analysis.telemetry.starvation import SUSPENSION_MS
from kafkalab.cluster.nodes.starvation import StarvationDetector
from kafkalab.engine.telemetry.hub import TelemetrySink
from kafkalab.engine.telemetry.running_clock import READ_INTERVAL_S, kept_running, running_ms, wall_offset_ms


class ClockReading(NamedTuple):
    """The time on each clock."""

    running_ms: float
    monotonic_ms: float
    wall_ms: float
    cpu_ms: float


def read_clocks() -> ClockReading:
    """Read all clocks at nearly the same moment."""
    while True:
        offset_ms = wall_offset_ms()
        now_ms = running_ms()
        reading = ClockReading(now_ms, time.monotonic() * 1000, now_ms + offset_ms, time.process_time() * 1000)
        # The computer can fall asleep between any two of them.
        if abs(wall_offset_ms() - offset_ms) < SUSPENSION_MS / 2:
            return reading


class SleepDetector:
    """Compares successive readings of the clocks.

    :param starvation: receives the delays that are too short for sleep.
    """

    def __init__(self, sink: TelemetrySink, first: ClockReading, starvation: StarvationDetector | None) -> None:
        self._sink = sink
        self._last = first
        self._starvation = starvation

    def take(self, reading: ClockReading) -> None:
        """Take a reading, which is due ``READ_INTERVAL_S`` after the last one."""
        last = self._last
        self._last = reading
        ran_ms = reading.running_ms - last.running_ms
        waited_ms = reading.monotonic_ms - last.monotonic_ms
        jump_ms = reading.wall_ms - last.wall_ms - ran_ms
        if jump_ms >= SUSPENSION_MS:
            may_be_suspension = waited_ms - ran_ms >= jump_ms / 2
            self._sink.emit(ComputerSlept(at_ms=reading.wall_ms, node_id=-1, duration_ms=jump_ms, may_be_suspension=may_be_suspension))
            waited_ms = ran_ms
        elif jump_ms <= -SUSPENSION_MS:
            self._sink.emit(ClockSetBack(at_ms=reading.wall_ms, node_id=-1, duration_ms=-jump_ms))
        if self._starvation is not None:
            late_ms = waited_ms - READ_INTERVAL_S * 1000
            self._starvation.woke(reading.running_ms, late_ms=late_ms, worked_ms=reading.cpu_ms - last.cpu_ms)


def watch_clocks(sink: TelemetrySink, *, has_own_process: bool) -> AbstractContextManager[None]:
    """Watch the clocks during a ``with`` block.

    :param has_own_process: whether to report CPU starvation too. In a shared process, the CPU time of other threads would hide it.
    """
    detector = SleepDetector(sink, read_clocks(), StarvationDetector(sink) if has_own_process else None)
    return kept_running(lambda: detector.take(read_clocks()))
