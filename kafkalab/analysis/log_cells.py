"""Reads a small range of records from a replica. For compacted topics, it also checks whether each record has been superseded by a newer
record with the same key.
"""

from collections.abc import Callable, Iterator
from typing import Final, Literal, NamedTuple

from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.log.pieces import LogPiece
from kafkalab.engine.record.batch import NO_SEQUENCE, SEQUENCE_MAX, BatchHeader, Record, iter_headers, records_of, records_payload
from kafkalab.engine.record.control import ControlType, decode_key
from kafkalab.engine.record.keys import iter_stretches

CELLS_MAX: Final = 256
KEY_BYTES_MAX: Final = 64
VALUE_BYTES_MAX: Final = 256
PIECE_BYTES: Final = 128 * 1024
"""The number of bytes to read at a time. Reads are kept small because the node cannot serve requests during a read."""
READ_BYTES_MAX: Final = 8 * 1024 * 1024
"""The maximum number of decompressed bytes to process. The limit applies separately to two steps: reading the requested records, and
searching for newer records with the same keys.
"""
SEARCHED_RECORDS_MAX: Final = 50_000
_RECORDS_PER_HEADER: Final = 4

CellStatus = Literal["plain", "committed", "open", "aborted", "commit", "abort"]
"""A record's transaction status. A record is non-transactional, belongs to a transaction (committed, open or aborted), or is a transaction
marker.
"""


class RecordCell(NamedTuple):
    """A single record. Long keys and values are truncated."""

    offset: int
    timestamp: int
    key: bytes | None
    value: bytes | None
    key_bytes: int = -1  # the key size before truncation, or -1 for a null key
    value_bytes: int = -1
    leader_epoch: int = -1
    producer_id: int = -1
    producer_epoch: int = -1
    sequence: int = NO_SEQUENCE
    batch_offset: int = -1  # the base offset of the batch that contains the record
    transaction_status: CellStatus = "plain"
    replaced_by: int = -1  # in a compacted topic, the offset of the next committed record with the same key

    @property
    def is_marker(self) -> bool:
        """Whether the record is a transaction marker."""
        return self.transaction_status in ("commit", "abort")

    @property
    def is_tombstone(self) -> bool:
        """Whether the record has a key and a null value."""
        return self.key is not None and self.value is None


class Cells(NamedTuple):
    """The records from ``first_offset`` up to ``end_offset``. If an offset in this range is missing from ``cells``, the log has no record
    at that offset.
    """

    cells: tuple[RecordCell, ...]
    first_offset: int
    end_offset: int
    is_search_cut: bool = False  # the search for newer records stopped early, so ``replaced_by`` may be missing for some records


def read_cells(read: Callable[[int], LogPiece], first_offset: int, end_offset: int) -> Cells:
    """Read the records in an offset range, stopping early at the end of the log or when a read limit is reached.

    :param read: reads a chunk of the log, starting at the given offset.
    :raises ApiError: if a batch in the range is corrupt.
    """
    piece = read(first_offset)
    first_offset = max(first_offset, piece.log_start_offset)
    end_offset = max(first_offset, min(end_offset, first_offset + CELLS_MAX, piece.log_end_offset))
    if first_offset == end_offset:
        return Cells((), first_offset, end_offset)
    cells: list[RecordCell] = []
    search = _Replacements()
    bytes_left = READ_BYTES_MAX
    for part, at, header in _batches(read, piece, end_offset):
        if bytes_left <= 0:
            end_offset = header.base_offset
            break
        status = _transaction_status(part, header)
        for record in records_of(part.data, at, header):
            bytes_left -= len(record.key or b"") + len(record.value or b"")
            if record.offset >= end_offset:
                break
            if record.offset >= first_offset:
                cells.append(_cell(record, header, status))
                if piece.is_compacted and record.key is not None and not header.is_control and status != "aborted":
                    search.add(record.key, record.offset)
    is_cut = not search.run(_batches(read, piece, piece.high_watermark))
    return Cells(tuple(cell._replace(replaced_by=search.found.get(cell.offset, -1)) for cell in cells), first_offset, end_offset, is_cut)


def _batches(read: Callable[[int], LogPiece], piece: LogPiece, end_offset: int) -> Iterator[tuple[LogPiece, int, BatchHeader]]:
    """Yield the batches that start before ``end_offset``, reading from ``piece`` onwards."""
    next_offset = -1
    while True:
        before = next_offset
        for at, header in iter_headers(piece.data):
            if header.base_offset >= end_offset:
                return
            # A corrupt file can contain batches that do not advance the offset. Skip them.
            if header.next_offset > next_offset:
                next_offset = header.next_offset
                yield piece, at, header
        if next_offset == before or next_offset >= end_offset:
            return
        piece = read(next_offset)


def _transaction_status(piece: LogPiece, header: BatchHeader) -> CellStatus:
    if not header.is_transactional:
        return "plain"
    producer_id, offset = header.producer_id, header.base_offset
    if any(aborted.producer_id == producer_id and aborted.first_offset <= offset <= aborted.last_offset for aborted in piece.aborted):
        return "aborted"
    return "open" if any(open_id == producer_id and first <= offset for open_id, first in piece.open_since) else "committed"


def _cell(record: Record, header: BatchHeader, status: CellStatus) -> RecordCell:
    key, value = record.key, record.value
    if header.is_control:
        status = "abort" if decode_key(key) is ControlType.ABORT else "commit"
    has_sequence = header.base_sequence != NO_SEQUENCE
    return RecordCell(
        offset=record.offset,
        timestamp=record.timestamp,
        key=key and key[:KEY_BYTES_MAX],
        value=value and value[:VALUE_BYTES_MAX],
        key_bytes=-1 if key is None else len(key),
        value_bytes=-1 if value is None else len(value),
        leader_epoch=header.partition_leader_epoch,
        producer_id=header.producer_id,
        producer_epoch=header.producer_epoch,
        sequence=(header.base_sequence + record.offset - header.base_offset) & SEQUENCE_MAX if has_sequence else NO_SEQUENCE,
        batch_offset=header.base_offset,
        transaction_status=status,
    )


class _Replacements:
    """For each given record, finds the next record that has the same key. Like the log cleaner, it considers only committed records."""

    def __init__(self) -> None:
        self.found: dict[int, int] = {}
        self._waiting: dict[bytes | None, list[int]] = {}

    def add(self, key: bytes, offset: int) -> None:
        self._waiting.setdefault(key, []).append(offset)

    def run(self, batches: Iterator[tuple[LogPiece, int, BatchHeader]]) -> bool:
        """Search the batches for newer records with the same keys. Return False if a read limit or a corrupt batch stopped the search
        early.
        """
        records_left, bytes_left = SEARCHED_RECORDS_MAX, READ_BYTES_MAX
        try:
            while self._waiting and (batch := next(batches, None)) is not None:
                if records_left <= 0 or bytes_left <= 0:
                    return False
                piece, at, header = batch
                records_left -= header.record_count + _RECORDS_PER_HEADER
                bytes_left -= header.size_bytes
                if header.record_count and not header.is_control and _transaction_status(piece, header) in ("plain", "committed"):
                    payload = bytes(records_payload(piece.data, at, header))
                    bytes_left -= max(0, len(payload) - header.size_bytes)
                    self._search(payload, header)
        except ApiError:
            return False
        return True

    def _search(self, payload: bytes, header: BatchHeader) -> None:
        waiting = self._waiting
        for stretch in iter_stretches(payload, header.record_count):
            for key, delta in zip(stretch.keys, stretch.offset_deltas, strict=True):
                if (offsets := waiting.get(key)) is not None:
                    while offsets and offsets[0] < header.base_offset + delta:
                        self.found[offsets.pop(0)] = header.base_offset + delta
                    if not offsets:
                        del waiting[key]
