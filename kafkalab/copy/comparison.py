"""Compares a copied partition with its source, record by record. The same pass translates source offsets to target offsets.

Copied records are numbered in the order in which they were copied. On the target, this index is given by the producer sequence number, even
if records are deleted or other producers write to the partition. The source does not store the index, so the comparison assumes the lowest
possible index for each source record.

Offset translation is exact if the source still has every copied record, or if the source offsets have no gaps. Otherwise, a translated
offset can be too low, but never too high.
"""

from bisect import bisect_left
from collections.abc import Callable, Collection, Iterator
from dataclasses import dataclass, field

from kafkalab.common.texts import translatable
from kafkalab.copy.batches import ReadBatch, committed, read_batches
from kafkalab.copy.sides import SOURCE, TARGET, CopyError, at
from kafkalab.copy.transfer import PartitionTransfer
from kafkalab.engine.record.batch import SEQUENCE_MAX
from kafkalab.records.record import TransactionStatus


class SidesDiffer(CopyError):
    """Raised when copied records are missing, duplicated or out of order on the target."""


@dataclass
class PartitionComparison:
    transfer: PartitionTransfer
    equal: int = 0
    aborted: int = 0
    translated: dict[int, int] = field(default_factory=dict)
    """The target offset for each requested source offset."""
    source_count: int = 0
    target_count: int = 0
    """How many of the copied records still exist on the source (``source_count``) and on the target (``target_count``)."""
    foreign_count: int = 0
    """The number of records from other producers that are interleaved with the copied records."""
    has_new_timestamps: bool = False

    def run(self, offsets: Collection[int], on_step: Callable[[int], None]) -> None:
        """Compare the partition and translate ``offsets``.

        :param on_step: called between batches. It receives the current source offset, and may raise an exception to abort the comparison.
        :raises SidesDiffer: at the first difference.
        """
        self._index = 0
        self._asked = sorted(offsets, reverse=True)
        self._arrivals = self._target_batches()
        self._target_index, self._target_end = 0, 0
        self._target_batch: ReadBatch | None = None
        with at(SOURCE, self.transfer.partition):
            for batch in committed(self._source_batches()):
                on_step(batch.header.base_offset)
                self.source_count += len(batch.offsets)
                self._compare(batch)
        while self._asked:
            self._translate_next()
        # Read the remaining records on the target, because there may be a duplicate after the last expected record.
        self._seek(self.transfer.bookmark.copied)

    def _source_batches(self) -> Iterator[ReadBatch]:
        transfer, bookmark = self.transfer, self.transfer.bookmark
        for batch in read_batches(transfer.source_logs, transfer.partition.partition, range(bookmark.source_start, bookmark.source_end)):
            if batch.transaction_status is TransactionStatus.ABORTED:
                self.aborted += len(batch.offsets)
            yield batch

    def _target_batches(self) -> Iterator[ReadBatch]:
        transfer, bookmark = self.transfer, self.transfer.bookmark
        written = range(bookmark.target_start, bookmark.target_end)
        with at(TARGET, transfer.partition):
            for batch in read_batches(transfer.target_logs, transfer.partition.partition, written):
                if batch.header.producer_id == bookmark.producer_id:
                    self.target_count += len(batch.offsets)
                    self.has_new_timestamps |= batch.header.is_log_append_time
                    yield batch
                else:
                    self.foreign_count += batch.header.record_count

    def _seek(self, index: int) -> None:
        """Advance to the batch on the target cluster that contains copied record number ``index``. If that batch no longer exists, advance
        to the next batch, if any.
        """
        while self._target_end <= index:
            self._target_batch = next(self._arrivals, None)
            if self._target_batch is None:
                return
            header = self._target_batch.header
            ahead = (header.base_sequence - self._target_end) & SEQUENCE_MAX
            if ahead > SEQUENCE_MAX // 2:
                text = translatable("{partition}: the target has duplicate records starting at offset {offset}.")
                raise SidesDiffer(text.format(partition=self.transfer.partition, offset=header.base_offset))
            self._target_index = self._target_end + ahead
            self._target_end = self._target_index + header.last_offset_delta + 1

    def _advance_to(self, offset: int) -> int:
        """Skip ahead on the target cluster to the first record that could be a copy of the record at the given source offset. Return the
        target offset.
        """
        bookmark = self.transfer.bookmark
        # Compute a lower bound for this record's index in the copy. Each record takes up at least one source offset, so the index is at
        # least the number of copied records minus the number of remaining offsets.
        self._index = max(self._index, bookmark.copied - max(0, bookmark.source_end - offset))
        self._seek(self._index)
        return (
            bookmark.target_end
            if self._target_batch is None
            else self._target_batch.header.base_offset + max(0, self._index - self._target_index)
        )

    def _translate_next(self) -> None:
        offset = self._asked.pop()
        self.translated[offset] = self._advance_to(offset)

    def _compare(self, batch: ReadBatch) -> None:
        offsets = batch.offsets
        if not (self._asked and self._asked[-1] <= offsets[-1]):
            self._advance_to(offsets[0])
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
        target_batch, begin = self._target_batch, self._index - self._target_index
        if target_batch is None or begin < 0 or not target_batch.is_whole:
            return False
        return (not begin and batch.has_bytes_of(target_batch)) or target_batch.records.part(begin, begin + len(batch.offsets))[
            1:
        ] == batch.records[1:]

    def _match(self, offset: int, timestamp: int, body: bytes) -> bool:
        """Compare a source record with the next copied record on the target, and advance past that record.

        Return False if the records differ. This can happen if a record was deleted from the source after it was copied.
        """
        target_offset = self._advance_to(offset)
        if self._index >= self.transfer.bookmark.copied:
            text = translatable("{partition}: the source record at offset {offset} is missing from the target.")
            raise SidesDiffer(text.format(partition=self.transfer.partition, offset=offset))
        target_batch, self._index = self._target_batch, self._index + 1
        if target_batch is None or self._index <= self._target_index:
            return True
        records = target_batch.records
        place = bisect_left(records.offsets, target_offset)
        if target_offset not in records.offsets[place : place + 1]:
            return True
        is_equal = records.bodies[place] == body and (records.timestamps[place] == timestamp or target_batch.header.is_log_append_time)
        self.equal += is_equal
        return is_equal
