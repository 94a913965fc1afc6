"""Decides what the topic diagram shows of a producer's buffer. Does not use Qt."""

from collections import deque
from collections.abc import Sequence
from typing import TYPE_CHECKING, Final, NamedTuple

from kafkalab.lab.workload.programs.report import REPORT_INTERVAL_MS
from kafkalab.ui.bridge.programs import ProgramState, ProgramStatus, WaitingBatch
from kafkalab.ui.features.flow.controls import BufferLane
from kafkalab.ui.language import tr

if TYPE_CHECKING:
    from kafkalab.lab.workload.status import WorkloadStatus

VISIBLE_LINGER_MS: Final = 300
"""A batch that waits for less time than this leaves too quickly to be seen."""
WATCHED_MS: Final = 1_000
"""Records count as held up once the buffer has been fuller than normal for this long."""
LANES_MAX: Final = 4


def _held_up(counts: Sequence[int], rate_per_s: float, linger_ms: float) -> int:
    """Return the last of a buffer's recent sizes, if all of them exceed what the rate and ``linger.ms`` explain."""
    normal = rate_per_s * (linger_ms + VISIBLE_LINGER_MS) / 1000
    return counts[-1] if min(counts) > normal else 0


def held_up_records(program: ProgramStatus) -> int:
    """Return the number of records that are held up in a built-in producer's buffer."""
    needed = WATCHED_MS // REPORT_INTERVAL_MS
    if not program.is_alive or len(program.history) < needed:
        return 0
    counts = [report.buffered for report in program.history[-needed:]]
    return _held_up(counts, program.spec.number("rate"), program.spec.number("linger.ms"))


class _Sample(NamedTuple):
    at_s: float
    records: int


class DemoBuffer:
    """Watches the demo producer's counters, which have no history of their own."""

    def __init__(self) -> None:
        self._samples: deque[_Sample] = deque()

    def held_up(self, status: WorkloadStatus, now_s: float) -> int:
        """Note the counters, and return the number of records that are held up."""
        samples = self._samples
        since_s = now_s - WATCHED_MS / 1000
        if samples and samples[-1].at_s < since_s:
            # Nothing is known about the time in which the diagram was hidden.
            samples.clear()
        samples.append(_Sample(now_s, status.sent - status.acknowledged - status.failed))
        while len(samples) > 1 and samples[1].at_s <= since_s:
            samples.popleft()
        return _held_up([sample.records for sample in samples], status.rate_per_s, 0) if samples[0].at_s <= since_s else 0


def buffer_lanes(program: ProgramStatus, partition_count: int) -> tuple[BufferLane, ...]:
    """Describe the batches that a producer is collecting. Their number depends only on ``partition_count``."""
    linger_ms = program.spec.number("linger.ms")
    reports = program.report.partitions if program.state is ProgramState.RUNNING else ()
    batches = {
        each.partition: each.waiting for each in reports if each.waiting and max(each.waiting.age_ms, linger_ms) >= VISIBLE_LINGER_MS
    }
    shown = sorted(range(partition_count), key=lambda number: number not in batches)[:LANES_MAX]
    return tuple(_lane(number, batches.get(number), linger_ms) for number in sorted(shown))


def _lane(partition: int, batch: WaitingBatch | None, linger_ms: int) -> BufferLane:
    if batch is None:
        # Short-lived batches are not watched, so the lane may not be empty.
        return BufferLane(partition, tr("empty") if linger_ms >= VISIBLE_LINGER_MS else tr("no batch waiting"), 0, (), 0)
    left_s = (linger_ms - batch.age_ms) / 1000
    if left_s <= 0:
        return BufferLane(partition, tr("waiting"), batch.records, batch.keys, 1)
    remark = tr("due in {seconds} s").format(seconds=f"{left_s:.1f}")
    return BufferLane(partition, remark, batch.records, batch.keys, batch.age_ms / linger_ms)
