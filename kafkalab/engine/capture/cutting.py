"""Cuts large record sets out of a frame. The beginning of each set stays, and the headers of its further batches.

Each connection has an allowance of bytes. A program that is being debugged stays within it; one that moves bulk data uses it up,
and then costs the node one short copy for each partition.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Final

from kafkalab.engine.capture.frames import Frame, Gap
from kafkalab.engine.log.disk.region import FileRegion
from kafkalab.engine.protocol.codec import JOIN_BELOW_BYTES
from kafkalab.engine.record.batch import BATCH_LENGTH_MIN, HEADER_BYTES, LENGTH_FIELD_END

WHOLE_BYTES_MAX: Final = 2_048
"""A frame up to this size is never cut."""
RECORD_BYTES_MAX: Final = 65_536
"""What a frame keeps of its records within the allowance; its partitions share this."""
RECORD_BYTES_MIN: Final = 512
"""The same when the allowance is used up. Each partition keeps at least its first batch header."""
ALLOWANCE_BYTES_MAX: Final = 4 << 20
ALLOWANCE_BYTES_PER_MS: Final = 256
HEADER_COST_BYTES: Final = 2_048
"""What a further header takes of the allowance, since it may need a read of a file."""
HEADERS_MAX: Final = 256


class Cutter:
    """Cuts the frames of one connection."""

    def __init__(self) -> None:
        self._allowance_bytes = 0.0
        self._filled_ms = float("-inf")
        self._parts: list[Any] = []
        self._gaps: list[Gap] = []
        self._position = 0
        self._headers_left = 0

    def cut(self, chunks: Sequence[Any], record_sets: Sequence[Any], now_ms: float, position: int = 0) -> Frame:
        """What is kept of a frame.

        :param chunks: the frame, as the codec makes it. A record set is one of the chunks, or lies inside one.
        :param record_sets: in the order of the frame.
        :param position: where the first chunk begins in the frame.
        """
        self._allowance_bytes = min(ALLOWANCE_BYTES_MAX, self._allowance_bytes + (now_ms - self._filled_ms) * ALLOWANCE_BYTES_PER_MS)
        self._filled_ms = now_ms
        is_generous = self._allowance_bytes > 0
        share = max(HEADER_BYTES, (RECORD_BYTES_MAX if is_generous else RECORD_BYTES_MIN) // max(1, len(record_sets)))
        self._position, self._headers_left = position, HEADERS_MAX if is_generous else 0
        left = list(reversed(record_sets))
        for chunk in chunks:
            if left and chunk is left[-1]:
                self._keep_records(left.pop(), share)
                continue
            at = 0
            # The header has a checksum, so it is found only at its own place, a few bytes after the set before it.
            while left and (len(chunks) == 1 or len(left[-1]) < JOIN_BELOW_BYTES):
                if (found := chunk.find(left[-1][:HEADER_BYTES], at)) < 0:
                    break
                self._keep(chunk[at:found])
                at = found + len(left[-1])
                self._keep_records(left.pop(), share)
            self._keep(_read(chunk, at, len(chunk) - at))
        frame = Frame(b"".join(self._parts), tuple(self._gaps))
        self._parts.clear()
        self._gaps.clear()
        if is_generous:
            self._allowance_bytes -= len(frame.kept) + (HEADERS_MAX - self._headers_left) * HEADER_COST_BYTES
        return frame

    def _keep(self, data: Any) -> None:
        self._parts.append(data)
        self._position += len(data)

    def _skip_to(self, position: int) -> None:
        if position > self._position:
            self._gaps.append((self._position, position - self._position, False))
            self._position = position

    def _keep_records(self, records: Any, share: int) -> None:
        start, size = self._position, len(records)
        head = _read(records, 0, min(size, share))
        at = 0
        while len(head) < size and at + HEADER_BYTES <= len(head):
            at += _batch_size(head, at) or size
        # Half a header would be read as a wrong one.
        self._keep(head[:at] if len(head) < size else head)
        while len(head) < size and self._headers_left and at + HEADER_BYTES <= size:
            self._headers_left -= 1
            header = _read(records, at, HEADER_BYTES)
            self._skip_to(start + at)
            self._keep(header)
            at += _batch_size(header, 0) or size
        self._skip_to(start + size)


def _batch_size(data: Any, at: int) -> int:
    """0 if the header is none."""
    length = int.from_bytes(data[at + 8 : at + LENGTH_FIELD_END], signed=True)
    return LENGTH_FIELD_END + length if length >= BATCH_LENGTH_MIN else 0


def _read(source: Any, at: int, size: int) -> Any:
    if type(source) is not FileRegion:
        return source[at : at + size]
    try:
        return source.read_part(at, size)
    except OSError:
        # The sender of the file meets the same error, and closes the connection.
        return b""
