"""A kept frame: the bytes of a request or response, without the ranges that were cut or are secret."""

from __future__ import annotations

from typing import Final, NamedTuple

SIZE_BYTES: Final = 4
Gap = tuple[int, int, bool]
"""Position in the whole frame, length, and whether the bytes are secret; otherwise they were cut for their size."""


class KeptFrame(NamedTuple):
    """A frame with its size in front."""

    kept: bytes
    gaps: tuple[Gap, ...] = ()

    @property
    def size(self) -> int:
        """The number of bytes on the wire."""
        return len(self.kept) + sum(length for _, length, _ in self.gaps)

    def whole(self) -> bytes:
        """The frame at its true length: secret bytes read ``*``, and cut ones are zero."""
        if not self.gaps:
            return self.kept
        parts, at, missing = [], 0, 0
        for position, length, is_secret in self.gaps:
            parts += [self.kept[at : position - missing], b"*" * length if is_secret else bytes(length)]
            at = position - missing
            missing += length
        return b"".join([*parts, self.kept[at:]])

    def gap_in(self, start: int, end: int) -> Gap | None:
        """The first gap that overlaps a range."""
        return next((gap for gap in self.gaps if gap[0] < end and gap[0] + gap[1] > start), None)
