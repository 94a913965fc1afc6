"""Counts the size-prefixed frames in a byte stream without buffering them."""

from typing import Final

PREFIX_BYTES: Final = 4


class FrameCounter:
    """Counts the frames in a byte stream. ``count`` is the number of complete frames so far."""

    __slots__ = ("_missing", "_prefix", "count")

    def __init__(self) -> None:
        self.count = 0
        self._prefix = b""
        self._missing = 0  # bytes remaining in the current frame

    def feed(self, data: bytes) -> None:
        """Process the next chunk of the stream. Chunks do not have to be aligned with frame boundaries."""
        data, at = self._prefix + data, 0
        while True:
            if not self._missing:
                if at + PREFIX_BYTES > len(data):
                    break
                self._missing = int.from_bytes(data[at : at + PREFIX_BYTES])
                at += PREFIX_BYTES
            skipped = min(self._missing, len(data) - at)
            self._missing -= skipped
            at += skipped
            if self._missing:
                break
            self.count += 1
        self._prefix = data[at:]
