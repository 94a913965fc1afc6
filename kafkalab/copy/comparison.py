"""Reads a copied partition on both sides, compares it record by record, and translates offsets on the way.

A record's sequence number at the target is its index in the copy, whatever the target has deleted since and whatever others have
written in between. The source has no such number, so each of its records is matched with the earliest possible index. That is exact
while the source has all that was copied, or has no holes. Otherwise a translated offset may be early, but is never late.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Callable, Collection, Iterator
from dataclasses import dataclass, field

from kafkalab.copy.batches import ReadBatch, committed, read_batches
from kafkalab.copy.sides import SOURCE, TARGET, CopyError, at
from kafkalab.copy.transfer import PartitionTransfer
from kafkalab.engine.common.texts import translatable
from kafkalab.engine.record.batch import SEQUENCE_MAX
from kafkalab.records.record import Standing


class SidesDiffer(CopyError):
    """The target does not have the source's records, each once and in order."""


@dataclass
class PartitionComparison:
    transfer: PartitionTransfer
    equal: int = 0
    aborted: int = 0
    translated: dict[int, int] = field(default_factory=dict)
    """The target's offset for each of the source's that was asked for."""

    def run(self, offsets: Collection[int], on_step: Callable[[int], None]) -> None:
        """``on_step`` gets the source's offset between batches, and may raise.

        :raises SidesDiffer: at the first difference.
        """
        self._index = 0
        self._asked = sorted(offsets, reverse=True)
        self._arrivals = self._arrived()
        self._twin_index, self._twin_end = 0, 0
        self._twin: ReadBatch | None = None
        with at(SOURCE, self.transfer.partition):
            for batch in committed(self._sent()):
                on_step(batch.header.base_offset)
                self._compare(batch)
        while self._asked:
            self._translate_next()
        # A duplicate may follow the last record.
        self._seek(self.transfer.bookmark.copied)

    def _sent(self) -> Iterator[ReadBatch]:
        transfer, bookmark = self.transfer, self.transfer.bookmark
        for batch in read_batches(transfer.source_logs, transfer.partition.partition, range(bookmark.source_start, bookmark.source_end)):
            if batch.standing is Standing.ABORTED:
                self.aborted += len(batch.offsets)
            yield batch

    def _arrived(self) -> Iterator[ReadBatch]:
        transfer, bookmark = self.transfer, self.transfer.bookmark
        written = range(bookmark.target_start, bookmark.target_end)
        with at(TARGET, transfer.partition):
            for batch in read_batches(transfer.target_logs, transfer.partition.partition, written):
                if batch.header.producer_id == bookmark.producer_id:
                    yield batch

    def _seek(self, index: int) -> None:
        """Let the twin be the target's batch with this index, or else the next one, or None."""
        while self._twin_end <= index:
            self._twin = next(self._arrivals, None)
            if self._twin is None:
                return
            header = self._twin.header
            ahead = (header.base_sequence - self._twin_end) & SEQUENCE_MAX
            if ahead > SEQUENCE_MAX // 2:
                text = translatable("{partition}: the target has records twice, from its offset {offset} on.")
                raise SidesDiffer(text.format(partition=self.transfer.partition, offset=header.base_offset))
            self._twin_index = self._twin_end + ahead
            self._twin_end = self._twin_index + header.last_offset_delta + 1

    def _reach(self, offset: int) -> int:
        """Go to the earliest index that a source's offset can have, and return the target's offset for it."""
        bookmark = self.transfer.bookmark
        # No more records than offsets can follow it.
        self._index = max(self._index, bookmark.copied - max(0, bookmark.source_end - offset))
        self._seek(self._index)
        return bookmark.target_end if self._twin is None else self._twin.header.base_offset + max(0, self._index - self._twin_index)

    def _translate_next(self) -> None:
        offset = self._asked.pop()
        self.translated[offset] = self._reach(offset)

    def _compare(self, batch: ReadBatch) -> None:
        offsets = batch.offsets
        if not (self._asked and self._asked[-1] <= offsets[-1]):
            self._reach(offsets[0])
            if self._is_next(batch):
                self._index += len(offsets)
                self.equal += len(offsets)
                return
        for offset, timestamp, body in zip(*batch.records, strict=True):
            while self._asked and self._asked[-1] <= offset:
                self._translate_next()
            while not self._match(offset, timestamp, body):
                pass

    def _is_next(self, batch: ReadBatch) -> bool:
        twin, begin = self._twin, self._index - self._twin_index
        if twin is None or begin < 0 or not twin.is_whole:
            return False
        return (not begin and batch.has_bytes_of(twin)) or twin.records.part(begin, begin + len(batch.offsets))[1:] == batch.records[1:]

    def _match(self, offset: int, timestamp: int, body: bytes) -> bool:
        """Pass one index. False if the target has another record there, which the source may have deleted since."""
        target_offset = self._reach(offset)
        if self._index >= self.transfer.bookmark.copied:
            text = translatable("{partition}: the target does not have the source's record at offset {offset}.")
            raise SidesDiffer(text.format(partition=self.transfer.partition, offset=offset))
        twin, self._index = self._twin, self._index + 1
        if twin is None or self._index <= self._twin_index:
            return True
        records = twin.records
        place = bisect_left(records.offsets, target_offset)
        if target_offset not in records.offsets[place : place + 1]:
            return True
        is_equal = records.bodies[place] == body and (records.timestamps[place] == timestamp or twin.header.is_log_append_time)
        self.equal += is_equal
        return is_equal
