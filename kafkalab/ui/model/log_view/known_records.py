"""Finds out which record a replica has at a given offset, without querying the broker. This is needed when the broker is down, or when the
user is viewing a past state and the log has changed since then.
"""

from collections.abc import Iterable, Sequence
from itertools import islice
from typing import Final

from kafkalab.analysis.log_cells import KEY_BYTES_MAX, Cells, CellStatus, RecordCell
from kafkalab.analysis.requests.transfers import Write
from kafkalab.ui.model.core.entities import Partition, Replica
from kafkalab.ui.model.log_view.divergence import diverges_at

RECORDS_KEPT: Final = 5_000


def epoch_at(replica: Replica, offset: int) -> int:
    """Return the leader epoch of the record at an offset, or -1 if it is unknown."""
    return next((epoch for epoch, start in reversed(replica.outline.epochs) if start <= offset), -1)


class KnownRecords:
    """A cache of records that were recently read from replica logs. The cache key includes the leader epoch, because a log reuses offsets
    after a truncation.
    """

    def __init__(self) -> None:
        self._cells: dict[tuple[str, int, int, int], RecordCell] = {}

    def add(self, topic_id: str, partition: int, cells: Iterable[RecordCell]) -> None:
        self._cells.update(((topic_id, partition, cell.leader_epoch, cell.offset), cell) for cell in cells)
        for key in list(islice(self._cells, max(len(self._cells) - RECORDS_KEPT, 0))):
            del self._cells[key]

    def find(self, topic_id: str, partition: Partition, replica: Replica, offset: int, writes: Sequence[Write]) -> RecordCell | None:
        """Look up a record in the cache. If it is not cached, search the topic's captured Produce requests (``writes``)."""
        epoch = epoch_at(replica, offset)
        if (cell := self._cells.get((topic_id, partition.partition, epoch, offset))) is not None:
            return cell
        for write in reversed(writes):
            if write.partition != partition.partition or offset not in write.offsets:
                continue
            if write.node_id == partition.leader:
                is_other_record = 0 <= diverges_at(partition, replica) <= offset
            else:
                is_other_record = epoch == partition.leader_epoch
            if not is_other_record:
                content = write.contents.get(offset - write.offsets.start)
                return (
                    None
                    if content is None
                    else RecordCell(
                        offset,
                        -1,
                        content.key,
                        content.value,
                        leader_epoch=epoch,
                        producer_id=write.producer_id,
                        batch_offset=write.offsets.start,
                    )
                )
        return None

    def recall(self, topic_id: str, partition: Partition, replica: Replica, offsets: range, writes: Sequence[Write]) -> Cells:
        """Return the known records in an offset range. The transaction and compaction status of each record is recomputed from the state of
        ``replica``.
        """
        writes = [write for write in writes if write.partition == partition.partition and write.offsets.stop > offsets.start]
        cells = []
        newer: dict[bytes, int] = {}
        for offset in reversed(range(offsets.start, min(offsets.stop, replica.log_end_offset))):
            if (cell := self.find(topic_id, partition, replica, offset, writes)) is None:
                continue
            status = _transaction_status(cell, replica)
            replaced_by = cell.replaced_by if cell.replaced_by < replica.high_watermark else -1
            if replica.outline.cleaner is not None and cell.key is not None and status in ("plain", "committed"):
                replaced_by = newer.get(cell.key, replaced_by)
                # Skip long keys. They are stored truncated, so two different keys could appear equal.
                if offset < replica.high_watermark and len(cell.key) < KEY_BYTES_MAX:
                    newer[cell.key] = offset
            cells.append(cell._replace(transaction_status=status, replaced_by=replaced_by))
        # Return an empty offset range, because nothing was read from the log. Otherwise, any record that is not in the cache would be drawn
        # as a gap in the log.
        return Cells(tuple(reversed(cells)), 0, 0)


def _transaction_status(cell: RecordCell, replica: Replica) -> CellStatus:
    if cell.is_marker:
        return cell.transaction_status
    for transaction in replica.outline.transactions:
        if transaction.producer_id == cell.producer_id and transaction.first_offset <= cell.offset < transaction.end_offset:
            return "aborted" if transaction.is_aborted else "open"
    return "committed" if cell.transaction_status == "open" else cell.transaction_status
