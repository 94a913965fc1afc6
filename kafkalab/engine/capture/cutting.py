"""Truncates large record sets in captured messages. The start of each record set is kept intact. For the rest, only the batch headers are
kept.

Each connection has a capture budget, measured in bytes, that refills over time. Light traffic, such as a debugging session, stays within
the budget. Once heavy traffic has exhausted it, only the first batch header is captured for each partition.
"""

from collections.abc import Iterator, Sequence
from typing import Any, Final

from kafkalab.engine.capture.frames import Gap
from kafkalab.engine.log.disk.region import FileRegion
from kafkalab.engine.record.batch import BATCH_LENGTH_MIN, CODEC_MASK, HEADER_BYTES, LENGTH_FIELD_END, read_header
from kafkalab.engine.record.message_sets import is_message_set

WHOLE_BYTES_MAX: Final = 2_048
"""Frames up to this size are never truncated."""
RECORD_BYTES_MAX: Final = 65_536
"""The maximum number of record bytes to capture from one request or response. All partitions in the message share this limit.

This limit applies as long as the connection has not exhausted its capture budget.
"""
ALLOWANCE_BYTES_MAX: Final = 4 << 20
ALLOWANCE_BYTES_PER_MS: Final = 256
DEBT_BYTES_MAX: Final = 1_000 * ALLOWANCE_BYTES_PER_MS
"""The maximum number of bytes by which a connection can exceed its capture budget.

Each frame's full size is deducted from the budget, so a huge frame can take the budget far below zero. This limit ensures that the budget
recovers within a second.
"""
HEADER_COST_BYTES: Final = 4_096
"""The number of bytes charged against a connection's capture limit for each additional batch header. The value is high because the header
may have to be read from disk.
"""
HEADERS_MAX: Final = 256
"""The number of batch headers kept for the records of a message that are not stored."""


class Cutter:
    """Truncates the frames captured on a connection."""

    def __init__(self) -> None:
        self.hides_compressed = False
        """Whether to truncate all compressed record sets, regardless of size. This is set if the records may contain secrets, which cannot
        be redacted inside a compressed batch.
        """
        self._allowance_bytes = 0.0
        self._filled_ms = float("-inf")
        self._headers_left = 0

    def cut(
        self, chunks: Sequence[Any], record_sets: Sequence[Any], now_ms: float, at: int = 0, position: int = 0
    ) -> tuple[bytes, tuple[Gap, ...]]:
        """Truncate the record sets in a frame. Return the retained bytes and the omitted byte ranges.

        :param chunks: the frame as encoded by the codec. Each record set is either a separate chunk or embedded in a chunk.
        :param record_sets: the non-empty record sets, in frame order.
        :param at: the start position of the frame data in the first chunk.
        :param position: the position of ``at`` in the original frame. Omitted ranges are expressed relative to the original frame.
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
                # Locate the record set by searching for its first batch header, which is unique because of its checksum. The search is
                # fast, because the header starts only a few bytes after the previous record set.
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
            if is_secret and is_message_set(_read(records, 0, HEADER_BYTES)):
                pieces = ((0, b""),)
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
        """Choose which parts of a record set to capture, and yield them as (position, bytes). The leading bytes come first, followed by the
        headers of the remaining batches.
        """
        size = len(records)
        head = _read(records, 0, max(share, HEADER_BYTES))
        # Stop here for legacy message sets, which have no batch headers to capture.
        if len(head) == size or is_message_set(head):
            yield 0, head
            return
        at = 0
        while at + HEADER_BYTES <= len(head):
            at += _batch_size(head, at) or size
        # Drop a trailing partial batch header, because it would be misparsed.
        yield 0, head[:at]
        while self._headers_left and at + HEADER_BYTES <= size:
            self._headers_left -= 1
            header = _read(records, at, HEADER_BYTES)
            yield at, header
            at += _batch_size(header, 0) or size


def _has_compressed(data: Any) -> bool:
    """Whether a record set may contain compressed records. Record sets in message formats 0 and 1 are always assumed to be compressed."""
    if is_message_set(data):
        return True
    at = 0
    while at + HEADER_BYTES <= len(data):
        if read_header(data, at).attributes & CODEC_MASK:
            return True
        at += _batch_size(data, at) or len(data)
    return False


def _batch_size(data: Any, at: int) -> int:
    """Return the size of the batch that starts at the given position, or 0 if there is no valid batch header there."""
    length = int.from_bytes(data[at + 8 : at + LENGTH_FIELD_END], signed=True)
    return LENGTH_FIELD_END + length if length >= BATCH_LENGTH_MIN else 0


def _read(records: Any, at: int, size: int) -> Any:
    if type(records) is not FileRegion:
        return records[at : at + size]
    try:
        return records.read_part(at, min(size, len(records) - at))
    except OSError:
        # Ignore the error. Sending the file region will fail in the same way and close the connection.
        return b""
