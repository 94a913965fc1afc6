"""Tracks the acknowledged writes to one partition, and what later happened to those records."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Final

from kafkalab.analysis.ledger.lineage import Lineage
from kafkalab.analysis.ledger.overlaps import ConnectionOverlaps
from kafkalab.analysis.ledger.passages import Write
from kafkalab.analysis.ledger.rejections import PendingRejections
from kafkalab.analysis.ledger.retries import FailedRun, Retries
from kafkalab.analysis.ledger.spans import Spans, without
from kafkalab.analysis.ledger.totals import KEYLESS_IN_DOUBT, UNEXPLAINED, TopicTotals, Writer
from kafkalab.analysis.ledger.verdicts import joined, judge
from kafkalab.analysis.telemetry.ledger import LedgerCause, LedgerEntry, LedgerStep
from kafkalab.engine.telemetry.ledger_reports import LogPlace, Rejection, WrittenRuns

CLOCK_TOLERANCE_MS: Final = 1.0
"""The tolerance for comparing the timestamps in broker reports, which have millisecond resolution."""
STREAMS_MAX: Final = 256
CASES_MAX: Final = 1_000
"""The maximum number of ``FailedRun`` entries to keep per partition. Each entry describes records for which a produce attempt failed.

When an entry is evicted, its records are still counted under their last known outcome.
"""

_Ranges = dict[tuple[Writer, int], list[tuple[int, int]]]
"""Offset ranges, keyed by (writer, leader epoch)."""


@dataclass(slots=True, eq=False)
class _Stream:
    """A group of writes that share a producer, leader epoch and acks value."""

    writer: Writer
    leader_epoch: int
    acks: int
    node_id: int
    is_idempotent: bool
    last_ms: float = 0.0
    spans: Spans = field(default_factory=Spans)


class PartitionWrites:
    """Tracks the writes to one partition. Call :meth:`settle` before reading the entries or the topic's totals."""

    def __init__(self, place: LogPlace, lineage: Lineage, totals: TopicTotals) -> None:
        self.retries: dict[Writer, Retries] = {}
        self.entries: Sequence[LedgerEntry] = ()
        self.limits = totals.limits
        self.is_dirty = False
        """Whether anything other than the number of acknowledged records may have changed."""
        self._place = place
        self._lineage = lineage
        self._streams: dict[tuple[Writer, int, int], _Stream] = {}
        self._cases: tuple[FailedRun, ...] = ()
        self._tally = totals.written
        self._judged: Mapping[tuple[Writer, str], int] = {}
        """The counts that were added to the topic's totals when this partition was last evaluated. They are subtracted before the new
        counts are added.
        """
        self._unheard: _Ranges = {}
        self._forgotten_ends: dict[Writer, int] = {}
        self._rejections: dict[tuple[Writer, str], PendingRejections] = {}
        """The rejected batches that may still be retried, keyed by producer and application instance."""
        self._overlaps: ConnectionOverlaps | None = None

    @property
    def stream_count(self) -> int:
        return len(self._streams)

    def add(self, node_id: int, written: WrittenRuns, spans_max: int) -> None:
        """Add records that were acknowledged, or sent with acks=0."""
        key = (Writer.of(written), written.leader_epoch, written.acks)
        stream = self._streams.get(key)
        if stream is None:
            stream = self._streams[key] = _Stream(*key, node_id, written.is_idempotent)
        stream.last_ms = max(stream.last_ms, written.last_ms)
        added = stream.spans.add(written.runs)
        if len(stream.spans) > spans_max:
            stream.spans.shrink(spans_max)
        if written.acks:
            self._tally[stream.writer, "acknowledged"] += added
        else:
            self.limits.add((stream.writer, "acks_0"))
            self._overlaps = self._overlaps or ConnectionOverlaps()
            self._tally[stream.writer, "overlaps"] += self._overlaps.add(written)
        self.is_dirty |= not written.acks or stream.spans.end > self._lineage.kept_end(stream.leader_epoch)
        pending = self._rejections.get((stream.writer, written.instance))
        if pending is not None and pending.last_ms <= written.last_ms + CLOCK_TOLERANCE_MS:
            self._tally[stream.writer, "rejected"] -= self._rejections.pop((stream.writer, written.instance)).records
        if len(self._streams) > STREAMS_MAX:
            self._evict_stream()

    def reject(self, rejection: Rejection) -> None:
        """Count a rejected batch."""
        writer = Writer.of(rejection)
        if not rejection.is_retriable:
            self._tally[writer, "rejected"] += rejection.records
        # Ignore this rejection if the producer has already made a later, successful write. Reports can arrive out of order: the new leader
        # may report the successful retry before the old leader reports the rejection.
        elif not any(
            stream.writer == writer and stream.last_ms > rejection.at_ms + CLOCK_TOLERANCE_MS for stream in self._streams.values()
        ):
            self._tally[writer, "rejected"] += self._rejections.setdefault((writer, rejection.instance), PendingRejections()).add(rejection)
            if len(self._rejections) > STREAMS_MAX:
                del self._rejections[next(iter(self._rejections))]

    def _evict_stream(self) -> None:
        key, stream = min(self._streams.items(), key=lambda item: item[1].last_ms)
        for entry in self._entries_of(stream, ()):
            self._tally[stream.writer, entry.kind] += entry.records
        self._forgotten_ends[stream.writer] = max(self._forgotten_ends.get(stream.writer, 0), stream.spans.end)
        del self._streams[key]
        self.is_dirty = True

    def close(self, cases: Sequence[FailedRun]) -> None:
        """Store the ``FailedRun`` entries that can no longer be affected by later produce attempts."""
        if not cases:
            return
        self._cases = (*self._cases, *cases)
        for case in self._cases[:-CASES_MAX]:
            verdict, writer = judge(case, self._lineage), Writer.of(case.copies[0].attempt)
            self._tally[writer, "acknowledged"] -= case.records * len(verdict.unheard)
            self._tally[writer, "lost"] -= case.records * len(verdict.excused)
            for entry in verdict.entries:
                self._tally[writer, entry.kind] += entry.records
                self._tally[writer, KEYLESS_IN_DOUBT] += case.has_keyless and entry.kind == "in_doubt"
            self._forgotten_ends[writer] = max(self._forgotten_ends.get(writer, 0), *(copy.offset + 1 for copy in case.copies))
        self._cases = self._cases[-CASES_MAX:]
        self.is_dirty = True

    def end_retries(self, writer: Writer) -> None:
        """Stop looking for a producer's retries. Whatever is still unexplained stays so."""
        if self.retries.pop(writer).unexplained:
            self.limits.add((writer, "untraced_retry"))

    def new_leader(self) -> None:
        """Handle a change in the partition's leader epoch history."""
        self.is_dirty = True
        self.limits.update((writer, "bounds") for writer, end in self._forgotten_ends.items() if end > self._lineage.leader.offset)

    def settle(self) -> None:
        """Update the partition's record counts and ledger entries."""
        if self.is_dirty:
            self.is_dirty = False
            self._evaluate()

    def acknowledged(self) -> Iterator[tuple[Writer, int, int]]:
        """Yield (writer, start offset, end offset) for each acknowledged range that is still tracked."""
        for stream in self._streams.values():
            unheard = sorted(self._unheard.get((stream.writer, stream.leader_epoch), ()))
            for span in stream.spans.since(0) if stream.acks else ():
                for start, end in without(span.start, span.end, unheard):
                    yield stream.writer, start, end

    def is_lost(self, offset: int, leader_epoch: int) -> bool:
        """Whether the record that was written at an offset in a leader epoch counts as lost."""
        lost = (entry for entry in self.entries if entry.kind == "lost" and entry.step.leader_epoch == leader_epoch)
        return any(entry.start_offset <= offset < entry.end_offset for entry in lost)

    def write_of(self, offset: int, record_epoch: int, *, is_lost: bool) -> Write:
        """Return who wrote the record that has this offset and leader epoch."""

        def fits(leader_epoch: int) -> bool:
            return leader_epoch == record_epoch if is_lost else self._lineage.has(leader_epoch, offset)

        possible = {writer.application for writer, end in self._forgotten_ends.items() if offset < end}
        covering = set()
        for stream in self._streams.values():
            if (span := stream.spans.around(offset)) is not None and fits(stream.leader_epoch):
                if span.size == span.end - span.start:
                    # A later leader can acknowledge the retry of a record that is already in the log.
                    is_timed = offset >= stream.spans.timed_from and stream.leader_epoch == record_epoch
                    until_ms = stream.spans.time_after(offset) or stream.last_ms
                    return Write(stream.writer.application, span.at_ms if is_timed else None, until_ms + CLOCK_TOLERANCE_MS)
                covering.add(stream.writer.application)
        for entry in self.entries:
            is_whole = entry.start_offset <= offset < entry.end_offset == entry.start_offset + entry.records
            if is_whole and fits(entry.step.leader_epoch):
                return Write(entry.application, entry.step.at_ms if offset == entry.start_offset else None)
        # Old spans have been merged across their gaps, so they are conclusive only if they all belong to one application.
        return Write(covering.pop()) if len(covering) == 1 and possible <= covering else Write()

    def _evaluate(self) -> None:
        entries: list[LedgerEntry] = []
        excused: _Ranges = {}
        judged: Counter[tuple[Writer, str]] = Counter()
        self._unheard = {}
        for case in (*self._cases, *(case for retries in self.retries.values() for case in retries.cases)):
            verdict, writer = judge(case, self._lineage), Writer.of(case.copies[0].attempt)
            entries += verdict.entries
            judged[writer, "acknowledged"] -= case.records * len(verdict.unheard)
            judged[writer, KEYLESS_IN_DOUBT] += case.has_keyless and any(entry.kind == "in_doubt" for entry in verdict.entries)
            for ranges, positions in ((excused, verdict.excused), (self._unheard, verdict.unheard)):
                for epoch, offset in positions:
                    ranges.setdefault((writer, epoch), []).append((offset, offset + case.records))
        for writer, retries in self.retries.items():
            if retries.unexplained:
                judged[writer, UNEXPLAINED] += len(retries.unexplained)
        entries = joined(entries)
        for stream in self._streams.values():
            entries += self._entries_of(stream, tuple(sorted(excused.get((stream.writer, stream.leader_epoch), ()))))
        for entry in entries:
            judged[Writer.of(entry), entry.kind] += entry.records
        self._tally.subtract(self._judged)
        self._tally.update(judged)
        self.entries, self._judged = tuple(entries), dict(judged)

    def _entries_of(self, stream: _Stream, excused: tuple[tuple[int, int], ...]) -> Iterator[LedgerEntry]:
        spans, cut = stream.spans, self._lineage.kept_end(stream.leader_epoch)
        if spans.is_approximate_at(cut):
            self.limits.add((stream.writer, "bounds"))
        if not stream.acks:
            whole = spans.whole
            if kept := whole.size - sum(span.size for span in spans.since(cut)):
                yield self._entry(stream, whole.start, min(whole.end, cut), kept, whole.at_ms)
            return
        for span in spans.since(cut):
            parts = list(without(span.start, span.end, excused))
            if span.size == span.end - span.start:
                yield from (self._entry(stream, start, end, end - start, span.at_ms) for start, end in parts)
            elif (records := span.size - (span.end - span.start - sum(end - start for start, end in parts))) > 0:
                yield self._entry(stream, span.start, span.end, records, span.at_ms)

    def _entry(self, stream: _Stream, start: int, end: int, records: int, at_ms: float) -> LedgerEntry:
        successor = self._lineage.successor(stream.leader_epoch)
        cause: LedgerCause = "unreplicated" if stream.acks == 1 else "incomplete_leader"
        if successor.node_id == stream.node_id:
            cause = "not_on_disk"
        return LedgerEntry(
            "lost" if stream.acks else "in_doubt",
            self._place.topic,
            self._place.partition,
            start,
            end,
            records,
            cause if stream.acks else "acks_0",
            LedgerStep(float(at_ms), stream.node_id, stream.leader_epoch, start, *stream.writer),
            successor if stream.acks else LedgerStep(),
            last_ms=stream.last_ms,
            acks=stream.acks,
            is_idempotent=stream.is_idempotent,
        )
