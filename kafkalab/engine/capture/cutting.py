"""Cuts large record sets out of a frame. The beginning of each set stays, and the headers of its further batches.

Each connection has an allowance of bytes. A program that is being debugged stays within it; one that moves bulk data uses it up,
and then keeps only the first batch header of each partition.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any, Final

from kafkalab.engine.capture.frames import Gap
from kafkalab.engine.log.disk.region import FileRegion
from kafkalab.engine.record.batch import BATCH_LENGTH_MIN, CODEC_MASK, HEADER_BYTES, LENGTH_FIELD_END, read_header

WHOLE_BYTES_MAX: Final = 2_048
"""A frame up to this size is never cut."""
RECORD_BYTES_MAX: Final = 65_536
"""What a frame keeps of its records within the allowance; its partitions share this."""
ALLOWANCE_BYTES_MAX: Final = 4 << 20
ALLOWANCE_BYTES_PER_MS: Final = 256
DEBT_BYTES_MAX: Final = 1_000 * ALLOWANCE_BYTES_PER_MS
"""A frame takes its full size of the allowance, but even a huge one has the next ones cut for a second at most."""
HEADER_COST_BYTES: Final = 4_096
"""What a further header takes of the allowance, since it may need a read of a file."""
HEADERS_MAX: Final = 256


class Cutter:
    """Cuts the frames of one connection."""

    def __init__(self) -> None:
        self.hides_compressed = False
        """Whether the records may have secrets, which cannot be found in a compressed batch. Then frames of any size are cut."""
        self._allowance_bytes = 0.0
        self._filled_ms = float("-inf")
        self._headers_left = 0

    def cut(
        self, chunks: Sequence[Any], record_sets: Sequence[Any], now_ms: float, at: int = 0, position: int = 0
    ) -> tuple[bytes, tuple[Gap, ...]]:
        """What is kept of a frame, and its gaps.

        :param chunks: the frame, as the codec makes it: a record set is the next chunk, or lies inside the present one.
        :param record_sets: in the order of the frame; none is empty.
        :param at: where the frame begins in the first chunk.
        :param position: what that place counts as in the gaps.
        """
        allowance_bytes = self._allowance_bytes + (now_ms - self._filled_ms) * ALLOWANCE_BYTES_PER_MS
        self._filled_ms, self._headers_left = now_ms, HEADERS_MAX
        parts: list[Any] = []
        gaps: list[Gap] = []
        index, chunk = 0, chunks[0]
        for records in record_sets:
            size = len(records)
            if index + 1 < len(chunks) and chunks[index + 1] is records:
                before = chunk[at:]
                index, at = index + 2, 0
                chunk = chunks[index] if index < len(chunks) else b""
            else:
                # The header has a checksum, so it is found only at its own place, a few bytes after the set before it.
                found = chunk.index(records[:HEADER_BYTES], at)
                before, at = chunk[at:found], found + size
            parts.append(before)
            position += len(before)
            end, is_secret = 0, self.hides_compressed and _has_compressed(_read(records, 0, RECORD_BYTES_MAX))
            pieces = (
                self._pieces(records, RECORD_BYTES_MAX // len(record_sets))
                if allowance_bytes > 0 and not is_secret
                else ((0, _read(records, 0, HEADER_BYTES)),)
            )
            for start, piece in pieces:
                if start > end:
                    gaps.append((position + end, start - end, False))
                parts.append(piece)
                end = start + len(piece)
            if size > end:
                gaps.append((position + end, size - end, False))
            position += size
        kept = b"".join([*parts, chunk[at:], *chunks[index + 1 :]])
        if allowance_bytes > 0:
            cost_bytes = len(kept) + sum(length for _, length, _ in gaps) + (HEADERS_MAX - self._headers_left) * HEADER_COST_BYTES
            allowance_bytes = max(min(allowance_bytes, ALLOWANCE_BYTES_MAX) - cost_bytes, -DEBT_BYTES_MAX)
        self._allowance_bytes = allowance_bytes
        return kept, tuple(gaps)

    def _pieces(self, records: Any, share: int) -> Iterator[tuple[int, Any]]:
        """The beginning of a record set and the headers after it, with their positions."""
        size = len(records)
        head = _read(records, 0, max(share, HEADER_BYTES))
        if len(head) == size:
            yield 0, head
            return
        at = 0
        while at + HEADER_BYTES <= len(head):
            at += _batch_size(head, at) or size
        # Half a header would be read as a wrong one.
        yield 0, head[:at]
        while self._headers_left and at + HEADER_BYTES <= size:
            self._headers_left -= 1
            header = _read(records, at, HEADER_BYTES)
            yield at, header
            at += _batch_size(header, 0) or size


def _has_compressed(data: Any) -> bool:
    at = 0
    while at + HEADER_BYTES <= len(data):
        if read_header(data, at).attributes & CODEC_MASK:
            return True
        at += _batch_size(data, at) or len(data)
    return False


def _batch_size(data: Any, at: int) -> int:
    """0 if the bytes are no header."""
    length = int.from_bytes(data[at + 8 : at + LENGTH_FIELD_END], signed=True)
    return LENGTH_FIELD_END + length if length >= BATCH_LENGTH_MIN else 0


def _read(records: Any, at: int, size: int) -> Any:
    if type(records) is not FileRegion:
        return records[at : at + size]
    try:
        return records.read_part(at, min(size, len(records) - at))
    except OSError:
        # The sender of the file meets the same error, and closes the connection.
        return b""
