"""Manages a log's ``.snapshot`` files, which store the producer state at particular offsets.

A snapshot is written on every segment roll and on clean shutdown. At startup, only the batches after the newest snapshot have to be
replayed, rather than the whole log.
"""

from collections.abc import Callable, Collection, Sequence
from pathlib import Path

from kafkalab.engine.log.disk.storage import Storage
from kafkalab.engine.log.producers.producer_state import CorruptProducerSnapshot, ProducerState
from kafkalab.engine.log.segments.segment import SNAPSHOT_SUFFIX, Segment, segment_file_name
from kafkalab.engine.record.batch import NO_PRODUCER_ID


class ProducerSnapshots:
    """A log's producer snapshots, identified by offset. Disk errors raise OSError."""

    def __init__(self, storage: Storage, directory: Path) -> None:
        self._storage = storage
        self._directory = directory
        self._offsets: list[int] = []

    def found(self, offset: int) -> None:
        """Register a snapshot file that was found in the log's directory."""
        self._offsets.append(offset)

    def newest(self, end_offset: int) -> int:
        """Return the offset of the newest snapshot at or before ``end_offset``, or -1 if there is none."""
        return max((offset for offset in self._offsets if offset <= end_offset), default=-1)

    def write(self, offset: int, state: ProducerState) -> None:
        """Write a snapshot at ``offset`` unless one already exists. The file is not synced, because it can be rebuilt from the log."""
        if offset not in self._offsets:
            self._storage.write_derived(self._path(offset), state.dump())
            self._offsets.append(offset)

    def keep(self, is_kept: Callable[[int], bool]) -> None:
        """Remove the snapshots at offsets for which ``is_kept`` returns false."""
        for offset in [offset for offset in self._offsets if not is_kept(offset)]:
            self._remove(offset)

    def restore(
        self, segments: Sequence[Segment], end_offset: int, *, index_from: int | None = None, without_producers: Collection[int] = ()
    ) -> ProducerState:
        """Rebuild the producer state at ``end_offset`` from the newest valid snapshot and the batches that follow it. Corrupt snapshots and
        snapshots beyond ``end_offset`` are removed.

        :param index_from: the base offset of the first segment whose transaction index must be rebuilt.
        :param without_producers: the base offsets of segments that can be skipped because none of their batches has a producer id.
        """
        self.keep(lambda offset: offset <= end_offset)
        indexed = [] if index_from is None else [segment for segment in segments if segment.base_offset >= index_from]
        for segment in indexed:
            segment.clear_transactions()
        state = ProducerState()
        start = segments[0].base_offset
        for offset in sorted(self._offsets, reverse=True):
            if indexed and offset > indexed[0].base_offset:
                continue
            try:
                state = ProducerState.load(self._storage.read(self._path(offset)))
            except CorruptProducerSnapshot:
                self._remove(offset)
            else:
                start = max(start, offset)
                break
        if start >= end_offset:
            return state
        for number, segment in enumerate(segments):
            if number + 1 < len(segments) and segments[number + 1].base_offset <= start:
                continue
            if segment.base_offset in without_producers:
                continue
            position = segment.locate(start) if start > segment.base_offset else 0
            for at, header in segment.headers(position):
                if header.producer_id > NO_PRODUCER_ID and header.base_offset >= start:
                    data = segment.file.read(at, header.size_bytes) if header.is_control else b""
                    aborted = state.update_from(header, data)
                    if aborted is not None and indexed and segment.base_offset >= indexed[0].base_offset:
                        segment.add_aborted(aborted)
        return state

    def moved(self, directory: Path) -> None:
        """Update the path after the log's directory has been renamed."""
        self._directory = directory

    def _remove(self, offset: int) -> None:
        self._storage.remove(self._path(offset))
        self._offsets.remove(offset)

    def _path(self, offset: int) -> Path:
        return self._directory / segment_file_name(offset, SNAPSHOT_SUFFIX)
