"""An in-memory recording of compressed telemetry frames, limited by age and size. Time in which the computer slept does not count.

A snapshot of the full cluster state is stored periodically. Old data is evicted by dropping everything before a snapshot. This requires no
decoding, and ensures that the recording always starts with the complete state.
"""

import copy
import math
from bisect import bisect_right
from collections.abc import Iterator, Mapping, Sequence
from operator import attrgetter
from typing import Final

from kafkalab.analysis.gaps import Gaps
from kafkalab.analysis.recording.about import About
from kafkalab.analysis.recording.blocks import Block, BlockKind, make_block
from kafkalab.analysis.recording.classes import Layouts
from kafkalab.analysis.recording.frames import RecordedFrame, decode_frames, encode_frame, join_frames
from kafkalab.analysis.recording.state import FoldedState
from kafkalab.engine.telemetry.events import Event
from kafkalab.engine.telemetry.keys import Level, LevelKey
from kafkalab.engine.telemetry.ring import Cursor, RequestRing, RingUpdate

MINUTES: Final = 30
SIZE_MB: Final = 200
SIZE_MB_MAX: Final = 1_000
UNPACKED_BYTES_KEPT_MAX: Final = 1_000_000_000
"""A hard cap on the uncompressed size of a recording. It overrides the configured limits, so that a saved recording is never too large to
open.
"""
BLOCK_BYTES: Final = 1_000_000
"""A large gauge, such as the summary of a test suite, changes little between frames. It compresses well only if a block holds several."""
STATES_PER_TIME: Final = 30
STATES_PER_SIZE: Final = 16
"""The minimum number of state snapshots in a recording that has reached its size limit. To free space, the data between the two oldest
snapshots is dropped. With N snapshots, that is about 1/N of the recording.
"""


class Recording:
    """An in-memory recording. Not thread-safe: give other threads a :meth:`copy`."""

    def __init__(self, minutes: float = MINUTES, size_mb: float = SIZE_MB) -> None:
        self.about = About()
        self.warning = ""
        """The warning to show if the opened file is incomplete."""
        self.layouts: Layouts | None = None
        """The field order of each stored class, if the file was written by another KafkaLab version."""
        self.requests: RingUpdate | None = None
        """The captured requests, if the recording was loaded from a file. A running cluster keeps its requests in the capture buffer
        instead.
        """
        self.end_ms = 0.0
        self._wall_ms = 0.0
        self._gaps = Gaps()
        self._blocks: list[Block] = []
        self._size_bytes = self._unpacked_bytes = 0
        self._open: list[bytes] = []
        """The encoded frames that have not been compressed into a block yet."""
        self._open_ms = 0.0
        self._open_bytes = 0
        self._state = FoldedState()
        self._state_ms: float | None = None
        self._since_state = 0.0
        """The size of the blocks added since the last snapshot, as a fraction of the size limit."""
        self.set_bounds(minutes, size_mb)

    def set_bounds(self, minutes: float, size_mb: float) -> None:
        """Set the age and size limits. Excess frames are evicted when the next frame is added."""
        self._span_ms, self._bound_bytes = minutes * 60_000, size_mb * 1_000_000

    @property
    def is_empty(self) -> bool:
        return not self._blocks and not self._open

    @property
    def start_ms(self) -> float:
        """The time of the first frame."""
        return self._blocks[0].first_ms if self._blocks else self._open_ms

    @property
    def has_lost_start(self) -> bool:
        """Whether the earliest frames have been replaced by a snapshot frame."""
        return bool(self._blocks) and self._blocks[0].kind == BlockKind.STATE

    @property
    def size_bytes(self) -> int:
        """The memory used by the frames, in bytes."""
        return self._size_bytes + self._open_bytes

    # --- writing -----------------------------------------------------------------------------------

    def add(self, events: Sequence[Event], levels: Mapping[LevelKey, Level | None], dropped: int, at_ms: float) -> None:
        """Append a telemetry frame, whose timestamp becomes :attr:`end_ms`.

        Frame timestamps always increase. If the clock was set back, they advance at half speed until it has caught up with them.
        """
        slowed_ms = self.end_ms + max(at_ms - self._wall_ms, 0) / 2 if self._wall_ms else self.end_ms
        self._wall_ms = at_ms
        self.end_ms = at_ms = max(at_ms, slowed_ms, math.nextafter(self.end_ms, math.inf))
        self._gaps.take_frame(at_ms)
        frame = RecordedFrame(events, levels, dropped, at_ms)
        if not self._open:
            self._open_ms = at_ms
        if self._state_ms is None:
            self._state_ms = at_ms
        self._open.append(encode_frame(frame))
        self._open_bytes += len(self._open[-1])
        self._state.fold(frame)
        if self._open_bytes >= min(BLOCK_BYTES, self._bound_bytes / STATES_PER_SIZE):
            self._close_block()
        if at_ms - self._state_ms >= self._span_ms / STATES_PER_TIME or self._since_state >= 1 / STATES_PER_SIZE:
            self._store_state()
        while self._exceeds_limits() and self._evict():
            pass

    def forget_past(self) -> None:
        """Replace all frames with a single snapshot of the current state."""
        if not self.is_empty:
            self._store_state()
            while self._evict():
                pass

    def append_block(self, block: Block) -> None:
        """Append a block of frames without enforcing the age and size limits."""
        self._blocks.append(block)
        self._count(block, 1)
        self.end_ms = block.last_ms

    def take_blocks(self) -> list[Block]:
        """Remove and return all frames as blocks, so that the caller can write them to a file."""
        self._close_block()
        blocks, self._blocks = self._blocks, []
        self._size_bytes = self._unpacked_bytes = 0
        return blocks

    # --- reading -----------------------------------------------------------------------------------

    def copy(self) -> Recording:
        """Return a read-only copy of the recording. The copy shares its frame data with the original."""
        other = copy.copy(self)
        other._blocks, other._open = list(self._blocks), list(self._open)
        return other

    def frames(self, after_ms: float = -math.inf, until_ms: float = math.inf) -> Iterator[RecordedFrame]:
        """Yield the frames with ``after_ms < at_ms <= until_ms``, in the order in which they were added."""
        for data in self._unpacked(after_ms, until_ms):
            yield from decode_frames(data, self.layouts, after_ms, until_ms)

    def events(self, after_ms: float = -math.inf, until_ms: float = math.inf) -> Iterator[Event]:
        """The events in a time range. Faster than :meth:`frames`, because it does not decode the recorded state updates."""
        for data in self._unpacked(after_ms, until_ms):
            for frame in decode_frames(data, self.layouts, after_ms, until_ms, with_levels=False):
                yield from frame.events

    def read_requests(self, cursor: Cursor) -> RingUpdate:
        """Return the captured requests that were loaded from the file. This has the same interface as ``ClusterHost.read_requests``."""
        update = self.requests or _NO_REQUESTS
        return update._replace(finished=(), topic_names={}, matches=()) if cursor == update.cursor else update

    # --- inside ------------------------------------------------------------------------------------

    def _unpacked(self, after_ms: float, until_ms: float) -> Iterator[bytes]:
        # Take a copy, because frames may be added and evicted while the caller iterates.
        blocks, open_frames, open_ms = list(self._blocks), list(self._open), self._open_ms
        for at in range(bisect_right(blocks, after_ms, key=attrgetter("last_ms")), len(blocks)):
            if blocks[at].first_ms > until_ms:
                return
            if at == 0 or blocks[at].kind == BlockKind.FRAMES:
                yield blocks[at].unpack()
        if open_frames and open_ms <= until_ms:
            yield join_frames(open_frames)

    def _close_block(self) -> None:
        if self._open:
            block = make_block(BlockKind.FRAMES, join_frames(self._open), self._open_ms, self.end_ms)
            self._open, self._open_bytes = [], 0
            self._since_state += max(block.size_bytes / self._bound_bytes, block.unpacked_bytes / UNPACKED_BYTES_KEPT_MAX)
            self.append_block(block)

    def _store_state(self) -> None:
        self._close_block()
        data = join_frames([encode_frame(self._state.frame(self.end_ms))])
        self.append_block(make_block(BlockKind.STATE, data, self.end_ms, self.end_ms))
        self._state_ms, self._since_state = self.end_ms, 0.0

    def _exceeds_limits(self) -> bool:
        return (
            self._gaps.span_ms(self.start_ms, self.end_ms) > self._span_ms
            or self.size_bytes > self._bound_bytes
            or self._unpacked_bytes > UNPACKED_BYTES_KEPT_MAX
        )

    def _evict(self) -> bool:
        """Drop the oldest blocks, so that the recording starts at the next state snapshot. Return False if there is no later snapshot."""
        until = next((at for at, block in enumerate(self._blocks) if at and block.kind == BlockKind.STATE), 0)
        for block in self._blocks[:until]:
            self._count(block, -1)
        del self._blocks[:until]
        return until > 0

    def _count(self, block: Block, sign: int) -> None:
        self._size_bytes += sign * block.size_bytes
        self._unpacked_bytes += sign * block.unpacked_bytes


_NO_REQUESTS: Final = RequestRing().read(Cursor())
