"""Decides when the diagram shows each measured step of one partition's records. Does not use Qt.

The real steps are about a millisecond apart. Here, each starts once it has been measured and its causes have arrived, and takes
:data:`HOP_MS`. A time of ``-inf`` means "already shown", and ``inf`` means "its cause has not been reported yet".
"""

from collections import defaultdict
from collections.abc import Sequence
from math import ceil, inf
from typing import Final, NamedTuple

from kafkalab.analysis.requests.transfers import Read, Transfers, Write
from kafkalab.ui.model.core.entities import Partition
from kafkalab.ui.model.core.rates import SAMPLE_INTERVAL_MS
from kafkalab.ui.model.state.advances import HIGH_WATERMARK, Advance, Gauge

BEAT_MS: Final = SAMPLE_INTERVAL_MS
"""Steps start and end when the model is sampled, because the diagram is laid out then anyway."""
HOP_MS: Final = 2 * BEAT_MS
CAPTURE_DELAY_MS: Final = 150.0
"""The time that a captured request needs to reach the diagram."""
DELAY_MAX_MS: Final = 3_000.0
"""No offset is shown later than this after its report."""


class Arrival(NamedTuple):
    """When the diagram shows that an offset has advanced."""

    due_ms: float
    advance: Advance


class Timetable:
    """The times for one partition.

    :param settled_ms: whatever was measured up to this time is shown without delay.
    """

    def __init__(self, partition: Partition, advances: Sequence[Advance], transfers: Transfers, settled_ms: float) -> None:
        self.partition = partition
        self.transfers = transfers
        self.arrivals: defaultdict[Gauge, list[Arrival]] = defaultdict(list)
        self.copies: list[Arrival] = []
        self._settled_ms = settled_ms
        self._leader = Gauge("log end", partition.leader)
        delayed = [advance for advance in advances if advance.at_ms > settled_ms]
        for advance in sorted(delayed, key=self._stage_of):
            arrival = Arrival(min(self._due_ms(advance), advance.at_ms + DELAY_MAX_MS), advance)
            if earlier := self.arrivals[advance.gauge]:
                arrival = arrival._replace(due_ms=max(arrival.due_ms, earlier[-1].due_ms))
            earlier.append(arrival)
            if self._is_copy(advance.gauge):
                self.copies.append(arrival)

    def withheld(self, now_ms: float) -> dict[Gauge, int]:
        """Return the value to show for each offset that has advanced further than the diagram."""
        shown: dict[Gauge, int] = {}
        for gauge, arrivals in self.arrivals.items():
            for due_ms, advance in arrivals:
                if due_ms > now_ms:
                    shown.setdefault(gauge, advance.before)
        return shown

    def write_ms(self, write: Write) -> float:
        """Return when a batch leaves its producer."""
        log_end = Gauge("log end", write.node_id)
        if write.offsets:
            return self._passed_ms(log_end, write.offsets[-1]) - HOP_MS
        if not write.error:
            # Without a response, only the time tells which append was this batch's.
            for due_ms, advance in self.arrivals.get(log_end, ()):
                if 0 <= advance.at_ms - write.at_ms <= HOP_MS:
                    return due_ms - HOP_MS
        return self._earliest_ms(write.at_ms)

    def acknowledgment_ms(self, write: Write) -> float:
        """Return when a batch's acknowledgment leaves the leader, or ``-inf`` if it has none."""
        if not write.acks or write.acknowledged_ms is None or not write.offsets:
            return -inf
        cause_ms = self._replicated_ms(write.offsets[-1]) if write.acks < 0 else self.write_ms(write) + HOP_MS
        return max(self._earliest_ms(write.acknowledged_ms), cause_ms)

    def read_ms(self, read: Read) -> float:
        """Return when fetched records leave the broker."""
        return max(self._earliest_ms(read.at_ms), self._readable_ms(read.offsets, read.at_ms))

    def _is_copy(self, gauge: Gauge) -> bool:
        replica = self.partition.replicas.get(gauge.node_id)
        return replica is not None and gauge != self._leader and not replica.believes_it_leads

    def _stage_of(self, advance: Advance) -> tuple[bool, bool, bool]:
        """Order the advances so that causes are scheduled before their effects."""
        return advance.gauge.kind == "committed", advance.gauge == HIGH_WATERMARK, advance.gauge != self._leader

    def _due_ms(self, advance: Advance) -> float:
        start_ms = self._earliest_ms(advance.at_ms)
        offsets = range(advance.before, advance.after)
        last = advance.after - 1
        if advance.gauge == HIGH_WATERMARK:
            return max([start_ms, *(self._passed_ms(Gauge("log end", node_id), last) for node_id in self.partition.isr)])
        if advance.gauge.kind == "committed":
            reads = [self.read_ms(read) for read in self.transfers.reads if last in read.offsets and read.at_ms <= advance.at_ms]
            return max(start_ms, max([self._readable_ms(offsets, advance.at_ms), *reads]) + 2 * HOP_MS)
        if self._is_copy(advance.gauge):
            early = [self.acknowledgment_ms(write) + HOP_MS for write in self._acknowledged(offsets, advance.at_ms) if write.acks > 0]
            return max(start_ms, self._passed_ms(self._leader, last), *early) + HOP_MS
        return start_ms + HOP_MS

    def _earliest_ms(self, measured_ms: float) -> float:
        return -inf if measured_ms <= self._settled_ms else ceil((measured_ms + CAPTURE_DELAY_MS) / BEAT_MS) * BEAT_MS

    def _passed_ms(self, gauge: Gauge, offset: int) -> float:
        for due_ms, advance in reversed(self.arrivals.get(gauge, ())):
            if advance.before <= offset:
                return due_ms if offset < advance.after else -inf
        return -inf

    def _replicated_ms(self, offset: int) -> float:
        return self._passed_ms(HIGH_WATERMARK, offset) if offset < self.partition.high_watermark else inf

    def _readable_ms(self, offsets: range, measured_ms: float) -> float:
        acknowledgments = (self.acknowledgment_ms(write) + HOP_MS for write in self._acknowledged(offsets, measured_ms))
        return max([self._replicated_ms(offsets.stop - 1), *acknowledgments])

    def _acknowledged(self, offsets: range, measured_ms: float) -> list[Write]:
        """Return the writes of these offsets that had been acknowledged by a time, or within the same beat."""
        writes = (write for write in self.transfers.writes if write.offsets.start < offsets.stop and offsets.start < write.offsets.stop)
        return [write for write in writes if write.acknowledged_ms is not None and write.acknowledged_ms <= measured_ms + BEAT_MS]
