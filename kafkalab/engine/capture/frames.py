"""A captured frame: the bytes of a request or response, excluding truncated and redacted ranges."""

import mmap
from typing import Any, Final, NamedTuple, cast

SIZE_BYTES: Final = 4
Gap = tuple[int, int, bool]
"""A byte range that was omitted from a captured frame. The tuple holds its position in the original frame, its length, and whether it was
redacted.

The last element is True if the bytes were redacted as a secret, and False if they were dropped to save space.
"""
SPARSE_FROM_BYTES: Final = 65_536


class _SparseFrame(mmap.mmap):
    """A buffer whose memory pages are allocated on first access. Large slices are returned as views, so slicing does not allocate pages."""

    def __getitem__(self, where: Any) -> Any:
        is_large = type(where) is slice and where.stop - where.start > SPARSE_FROM_BYTES
        return memoryview(self)[where] if is_large else super().__getitem__(where)


class KeptFrame(NamedTuple):
    """A captured frame, including its size prefix."""

    kept: bytes
    gaps: tuple[Gap, ...] = ()

    @property
    def size(self) -> int:
        """The number of bytes on the wire."""
        return len(self.kept) + (sum(length for _, length, _ in self.gaps) if self.gaps else 0)

    def whole(self) -> bytes:
        """Return the frame padded to its original length. Redacted bytes are replaced with ``*``, and truncated bytes with zeros."""
        if not self.gaps:
            return self.kept
        parts, at, missing = [], 0, 0
        for position, length, is_secret in self.gaps:
            parts += [self.kept[at : position - missing], b"*" * length if is_secret else bytes(length)]
            at = position - missing
            missing += length
        return b"".join([*parts, self.kept[at:]])

    def sparse(self) -> bytes:
        """Like :meth:`whole`, but allocate memory only for the bytes that were captured.

        Pass the result to the protocol decoder, which then returns large record sets as memoryviews instead of copying them.
        """
        size = self.size
        if size - len(self.kept) <= SPARSE_FROM_BYTES or any(is_secret for _, _, is_secret in self.gaps):
            return self.whole()
        frame, at = _SparseFrame(-1, size), 0
        for position, length, _ in self.gaps:
            at += frame.write(self.kept[at : at + position - frame.tell()])
            frame.seek(position + length)
        frame.write(self.kept[at:])
        return cast(bytes, frame)

    def gap_in(self, start: int, end: int) -> Gap | None:
        """Return the first redacted or truncated byte range that overlaps the given range, or None."""
        return next((gap for gap in self.gaps if gap[0] < end and gap[0] + gap[1] > start), None)
