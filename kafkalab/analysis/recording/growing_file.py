"""Writes a recording file incrementally while the cluster runs, so that the file is readable even if the process is killed."""

import shutil
import uuid
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path
from typing import IO, Final

from kafkalab.analysis.recording.about import About
from kafkalab.analysis.recording.blocks import Block, BlockKind, make_block, read_blocks, write_block
from kafkalab.analysis.recording.file import (
    FIRST_LINE,
    about_block,
    check_writable,
    new_file,
    set_write_lock,
    storable,
    wrap_write_errors,
    write_requests,
)
from kafkalab.analysis.recording.recording import SIZE_MB, UNPACKED_BYTES_KEPT_MAX
from kafkalab.analysis.recording.requests import REQUESTS_BYTES, StoredRequests, fair_share, rows_in, stored_in
from kafkalab.common.known_secrets import own_secrets
from kafkalab.common.whole_file import whole_file
from kafkalab.engine.telemetry.ring import MATCHES_KEPT_MAX, ConnectionMatch, Cursor, RequestRing, add_topic_name

BURST_BYTES: Final = 4_000_000
BYTES_PER_MS: Final = 128
"""The rate limit for writing captured requests to the file. It keeps recording cheap under heavy load.

Requests over the limit stay in the capture buffer. They are written when the file is closed, unless they have been evicted by then.
"""
KEPT_SHARE: Final = 2 / 3
"""The fraction of a file's telemetry frames or requests to keep once they reach their size limit. The oldest data is dropped."""


class GrowingFile:
    """A recording file that is written incrementally.

    All methods raise :class:`~kafkalab.analysis.recording.file.RecordingError` if writing fails. Call :meth:`abandon` in that case.

    :param about: the recording metadata. Its ``has_contents`` and ``has_output`` fields determine what is written.
    """

    def __init__(self, path: Path, about: About, size_mb: float = SIZE_MB) -> None:
        self._path = path.absolute()
        self._about = about
        self._secrets = own_secrets()
        self._bound_bytes = size_mb * 1_000_000
        self._history_share = 0.0
        self._requests_bytes = 0
        self._cursor = Cursor()
        self._waiting: dict[int, int] = {}
        """The chunks of captured requests that have not been written yet. Maps each chunk's sequence number to its queue in the capture
        buffer.
        """
        self._budget_bytes = float(BURST_BYTES)
        self._budget_ms = 0.0
        with new_file(self._path, about):
            pass
        self._file = self._opened()

    def set_about(self, about: About) -> None:
        """Replace the file's metadata."""
        self._about = about
        with wrap_write_errors(self._path):
            write_block(self._file, about_block(about))

    def append(self, blocks: Iterable[Block], ring: RequestRing | None, now_ms: float) -> None:
        """Append telemetry frames and newly captured requests to the file, and flush it to the OS."""
        with wrap_write_errors(self._path):
            for block in blocks:
                block = storable(block, None, contents=self._about.has_contents, output=self._about.has_output, secrets=self._secrets)
                write_block(self._file, block)
                self._history_share += self._fraction_of_limit(block)
            if ring is not None:
                self._append_requests(ring, now_ms)
            self._file.flush()
            if self._history_share > 1 or self._requests_bytes > REQUESTS_BYTES:
                self._trim()

    def catch_up(self, ring: RequestRing) -> None:
        """Write all captured requests that are not in the file yet. Call this before clearing the capture buffer or closing the file."""
        update = ring.read(Cursor()) if self._waiting else None
        if update is not None and update.cursor.ring_id == self._cursor.ring_id:
            taken, _ = fair_share([entry for entry in update.finished if entry[0] in self._waiting], REQUESTS_BYTES)
            self._write_requests(StoredRequests([chunk for _, _, chunk in taken], {}, -rows_in(taken)))
        self._waiting = {}

    def save_copy(self, path: Path, ring: RequestRing) -> None:
        """Save a complete copy that includes the pending requests. If this fails, the original file remains usable."""
        check_writable(path)
        with wrap_write_errors(path), whole_file(path) as copy:
            self._file.flush()
            with self._path.open("rb") as original:
                shutil.copyfileobj(original, copy)
            write_requests(copy, StoredRequests(ring.read(self._cursor).waiting(), {}, 0), contents=self._about.has_contents)
            write_block(copy, make_block(BlockKind.END, b""))

    def close(self, ring: RequestRing | None) -> None:
        """Write the remaining requests, and mark the file as complete."""
        if ring is not None:
            self.catch_up(ring)
            self._write_requests(StoredRequests(ring.read(self._cursor).waiting(), {}, 0))
        with wrap_write_errors(self._path):
            write_block(self._file, make_block(BlockKind.END, b""))
            # Unlock explicitly, because a forked child process would otherwise keep holding the lock.
            set_write_lock(self._file, is_written=False)
            self._file.close()

    def abandon(self) -> None:
        """Close the file without finalizing it."""
        with suppress(OSError):
            self._file.close()

    def _opened(self) -> IO[bytes]:
        with wrap_write_errors(self._path):
            file = self._path.open("a+b")
        set_write_lock(file)
        return file

    def _fraction_of_limit(self, block: Block) -> float:
        return max(block.size_bytes / self._bound_bytes, block.unpacked_bytes / UNPACKED_BYTES_KEPT_MAX)

    def _append_requests(self, ring: RequestRing, now_ms: float) -> None:
        update = ring.read(self._cursor)
        is_same_ring, self._cursor = update.cursor.ring_id == self._cursor.ring_id, update.cursor
        self._budget_bytes = min(BURST_BYTES, self._budget_bytes + max(0.0, now_ms - self._budget_ms) * BYTES_PER_MS)
        self._budget_ms = now_ms
        taken, left = fair_share(update.finished, self._budget_bytes)
        still = self._waiting.items() if is_same_ring else ()
        self._waiting = {sequence: queue for sequence, queue in still if sequence > update.floors.get(queue, 0)}
        self._waiting.update((sequence, queue) for sequence, queue, _ in left)
        stored = StoredRequests([chunk for _, _, chunk in taken], update.topic_names, rows_in(left), update.matches)
        self._budget_bytes -= self._write_requests(stored)

    def _write_requests(self, requests: StoredRequests) -> int:
        with wrap_write_errors(self._path):
            size_bytes = write_requests(self._file, requests, contents=self._about.has_contents)
        self._requests_bytes += size_bytes
        return size_bytes

    def _trim(self) -> None:
        """Shrink the recording file by dropping its oldest telemetry frames or requests. The file is rewritten one block at a time."""
        history_kept = KEPT_SHARE if self._history_share > 1 else 1
        requests_kept = REQUESTS_BYTES * (KEPT_SHARE if self._requests_bytes > REQUESTS_BYTES else 1)
        is_dropping = self._history_share > history_kept
        topic_names: dict[uuid.UUID, str] = {}
        matches: list[ConnectionMatch] = []
        left_out = 0
        set_write_lock(self._file, is_written=False)
        # Windows cannot replace an open file, so the old file is closed first.
        with new_file(self._path, self._about) as shorter, self._file as longer:
            longer.seek(len(FIRST_LINE))
            for block in read_blocks(longer):
                if block.kind == BlockKind.STATE and self._history_share <= history_kept:
                    is_dropping = False
                if block.is_history and is_dropping:
                    self._history_share -= self._fraction_of_limit(block)
                elif block.kind == BlockKind.REQUESTS and self._requests_bytes > requests_kept:
                    self._requests_bytes -= block.unpacked_bytes
                    stored = stored_in(block)
                    for topic_id, name in stored.topic_names.items():
                        add_topic_name(topic_names, topic_id, name)
                    matches += stored.matches
                    left_out += stored.left_out + sum(chunk.row_count for chunk in stored.chunks)
                elif block.is_history or block.kind == BlockKind.REQUESTS:
                    write_block(shorter, block)
        self._file = self._opened()
        self._write_requests(StoredRequests((), topic_names, left_out, matches[-MATCHES_KEPT_MAX:]))
