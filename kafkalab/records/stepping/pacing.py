"""Decides when the next step is due while an application steps until it fails."""

from dataclasses import dataclass
from statistics import median_high
from typing import Final

from kafkalab.analysis.stepping.history import OpenStep
from kafkalab.analysis.telemetry.evidence import RecordPosition

FIRST_FETCHES_S: Final = 2.0
"""How long a step waits for the fetches from the other assigned partitions, which may have older records."""
PASS_S: Final = 55.0
"""No request shows that a handler has finished. So the records are spread over about a minute, and each gets as much time as there is."""
PAUSE_S_MIN: Final = 0.05
PAUSE_S_MAX: Final = 0.7
"""It is longer than output can be late."""
FIRST_PAUSE_S: Final = 3.0
"""The first record gets time to show how long the program takes for one."""
MEASURED_STEPS: Final = 3
"""The first record alone can mislead, because a program still warms up, and prints about that."""
WORK_MARGIN: Final = 1.5
SLOW_PASS_S: Final = 300.0
"""A slow handler stretches a pass up to this."""
SLOWER_FACTOR: Final = 4
SLOWER_PAUSE_S_MAX: Final = 12.0
CATCH_UP_S: Final = 6.0
"""A program has caught up with the quick steps once its commits stand still for this long. Clients commit every five seconds by default."""


@dataclass(slots=True)
class Pacing:
    after_step: int
    """What followed the steps up to this number is not looked at."""
    fixed_pause_s: float | None = None
    pause_from: tuple[RecordPosition, ...] = ()
    """Where the fixed pause begins. The quick steps before only rebuild the program's state. Empty once one of these is reached."""
    pause_s: float = PAUSE_S_MAX
    latest: OpenStep | None = None
    next_record: RecordPosition | None = None
    waiting_since_ms: float | None = None
    work_s: tuple[float, ...] = ()
    """How long the program went on printing or writing after each of the first steps."""
    awaits_trace: bool = False
    """Whether an error line has just appeared, so that no further step is taken."""

    @property
    def stops_at_failure(self) -> bool:
        """Before ``pause_from``, only an exit stops it. The user has already gone past the other failures there."""
        return not self.pause_from or (self.latest is not None and bool(_times_ms(self.latest, "exited")))

    def note_waiting(self, now_ms: float, next_record: RecordPosition | None) -> None:
        self.next_record = next_record
        if next_record is None:
            self.waiting_since_ms = None
        elif self.waiting_since_ms is None:
            self.waiting_since_ms = now_ms

    def is_due(self, now_ms: float, *, knows_all_partitions: bool) -> bool:
        if self.waiting_since_ms is None or (not knows_all_partitions and now_ms < self.waiting_since_ms + FIRST_FETCHES_S * 1000):
            return False
        if self.latest is None or self.latest.is_withdrawn:
            return True
        delivered_ms = self.latest.delivered_ms
        if delivered_ms is None:
            return False
        if self.next_record is not None and self._begins_pause(self.next_record):
            active_ms = max([delivered_ms, *_times_ms(self.latest, "committed")])
            return now_ms >= active_ms + CATCH_UP_S * 1000
        pause_s = max(self.pause_s, FIRST_PAUSE_S) if not self.work_s and self._fixed_now_s is None else self.pause_s
        return now_ms >= delivered_ms + pause_s * 1000

    def take_step(self, step: OpenStep, record_count: int) -> None:
        """:param record_count: how many records were stepped or wait."""
        if len(self.work_s) < MEASURED_STEPS and self.latest is not None and not self.latest.is_withdrawn:
            self.work_s += (_work_s(self.latest),)
        self.latest = step
        if self.pause_from:
            self.after_step = step.number - 1
            if self._begins_pause(step.record.position):
                self.pause_from = ()
        spread_s = min(PAUSE_S_MAX, max(PAUSE_S_MIN, PASS_S / max(1, record_count)))
        needed_s = min(median_high(self.work_s or [0.0]) * WORK_MARGIN, SLOW_PASS_S / max(1, record_count))
        self.pause_s = self._fixed_now_s or max(spread_s, needed_s)

    @property
    def _fixed_now_s(self) -> float | None:
        return None if self.pause_from else self.fixed_pause_s

    def _begins_pause(self, record: RecordPosition) -> bool:
        starts = [each for each in self.pause_from if (each.topic, each.partition) == (record.topic, record.partition)]
        return any(record.offset >= start.offset for start in starts)

    @property
    def slower_pause_s(self) -> float | None:
        """The pause of a slower pass. None if this was the slowest."""
        slower_s = max(PAUSE_S_MAX, round(self.pause_s * SLOWER_FACTOR, 1))
        return slower_s if slower_s <= SLOWER_PAUSE_S_MAX else None


def _times_ms(step: OpenStep, *kinds: str) -> list[float]:
    return [fact.at_ms for fact in step.as_step().facts if fact.kind in kinds]


def _work_s(step: OpenStep) -> float:
    """Commits do not count, because a client may send them on a timer."""
    times_ms = _times_ms(step, "printed", "wrote")
    return 0.0 if not times_ms or step.delivered_ms is None else (max(times_ms) - step.delivered_ms) / 1000
