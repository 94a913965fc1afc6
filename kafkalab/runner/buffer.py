"""Holds the end of a stream of output, so that its writer never waits for its reader."""

import threading
import time
from collections import deque
from collections.abc import Callable
from typing import Final, NamedTuple

from kafkalab.runner.code_pages import decode_line

MERGED_BYTES_MAX: Final = 4_096
MERGED_MS_MAX: Final = 20.0
"""Small pieces that arrive this close together are stored as one, once there are ``EXACT_CHUNKS`` of them."""
EXACT_CHUNKS: Final = 100
"""Ordinary output keeps its own times, which place each line between the steps of an application."""
CHUNKS_MAX: Final = 10_000


def wall_ms() -> float:
    return time.time() * 1000


class Chunk(NamedTuple):
    at_ms: float
    data: bytes


class BufferedOutput(NamedTuple):
    omitted_bytes: int
    """How much was dropped before the first chunk."""
    chunks: list[Chunk]


class OutputBuffer:
    """The latest bytes of a stream, with the times at which they arrived. All methods are thread-safe."""

    def __init__(self, bytes_max: int, on_append: Callable[[], None] = lambda: None) -> None:
        self._on_append = on_append
        self._bytes_max = bytes_max
        self._lock = threading.Lock()
        self._chunks: deque[Chunk] = deque()
        self._size = 0
        self._omitted_bytes = 0

    def append(self, data: bytes) -> None:
        chunk = Chunk(wall_ms(), data)
        with self._lock:
            last = self._chunks[-1] if len(self._chunks) >= EXACT_CHUNKS else None
            if last and len(last.data) + len(data) <= MERGED_BYTES_MAX and chunk.at_ms - last.at_ms <= MERGED_MS_MAX:
                self._chunks[-1] = Chunk(last.at_ms, last.data + data)
            else:
                self._chunks.append(chunk)
            self._size += len(data)
            while self._size > self._bytes_max or len(self._chunks) > CHUNKS_MAX:
                self._drop_oldest()
        self._on_append()

    def skip(self, count: int) -> None:
        """Note that some bytes were not read. What came before them is dropped too."""
        with self._lock:
            self._omitted_bytes += self._size + count
            self._chunks.clear()
            self._size = 0

    def take(self) -> BufferedOutput:
        """Remove and return the contents."""
        with self._lock:
            taken = BufferedOutput(self._omitted_bytes, list(self._chunks))
            self._chunks.clear()
            self._size = 0
            self._omitted_bytes = 0
        return taken

    def take_text(self) -> str:
        """Remove the contents, and return them after a line that says how much was dropped."""
        omitted_bytes, chunks = self.take()
        lines = b"".join(chunk.data for chunk in chunks).splitlines(keepends=True)
        if omitted_bytes and len(lines) > 1:
            # Masking would not recognize a secret whose start is missing.
            omitted_bytes += len(lines.pop(0))
        notice = f"[{omitted_bytes:,} earlier bytes were left out]\n" if omitted_bytes else ""
        return notice + "".join(map(decode_line, lines))

    def _drop_oldest(self) -> None:
        oldest = self._chunks.popleft()
        count = len(oldest.data)
        if 0 < (excess := self._size - self._bytes_max) < count:
            self._chunks.appendleft(Chunk(oldest.at_ms, oldest.data[excess:]))
            count = excess
        self._size -= count
        self._omitted_bytes += count
