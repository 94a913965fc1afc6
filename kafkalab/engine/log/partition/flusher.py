"""Flushes a log and tracks its recovery point. Everything below that offset is on disk, so recovery starts there.

The log's directory is also synced. Even a synced file can be lost in a power failure if its directory entry has not been synced.
"""

from bisect import bisect_right
from collections.abc import Callable
from pathlib import Path
from typing import Protocol

from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.common.time import Alarm, Clock
from kafkalab.engine.log.config import LONG_MAX, LogConfig
from kafkalab.engine.log.disk.storage import Storage
from kafkalab.engine.log.partition.epoch_file import LeaderEpochFile
from kafkalab.engine.log.segments.segment import Segment
from kafkalab.engine.log.segments.segments import LogSegments, base_offset


class FlushedLog(Protocol):
    """The log interface that :class:`LogFlusher` depends on."""

    @property
    def config(self) -> LogConfig: ...

    @property
    def directory(self) -> Path: ...

    @property
    def log_dir(self) -> Path: ...

    @property
    def log_end_offset(self) -> int: ...

    def flushed(self) -> None:
        """Called after the recovery point has advanced."""


class LogFlusher:
    """Flushes one log to disk.

    :param failed: called with a disk error and a description of the failed operation. It returns the exception to report to the caller.
    """

    __slots__ = (
        "_clock",
        "_epoch_file",
        "_failed",
        "_flushed_at_ms",
        "_log",
        "_names_synced",
        "_segments",
        "_storage",
        "_syncing",
        "_timer",
        "directory_unsynced",
        "is_closed",
        "names_made",
        "recovery_point",
        "truncations",
    )

    def __init__(
        self,
        log: FlushedLog,
        segments: LogSegments,
        epoch_file: LeaderEpochFile,
        storage: Storage,
        clock: Clock,
        *,
        recovery_point: int,
        failed: Callable[[str, OSError], ApiError],
    ) -> None:
        self.recovery_point = recovery_point
        """The offset below which all records are synced to disk. It never exceeds the log end offset."""
        self.names_made = 1
        """A counter that is incremented whenever a file is created or replaced in the log's directory. Until the directory is synced, such
        files can be lost in a power failure.
        """
        self.directory_unsynced = True
        """Whether the parent directory still needs to be synced. Until it is synced, the partition directory could be lost in a power
        failure.
        """
        self.truncations = 0
        """The number of times the log has been truncated. If the log is truncated during a sync, its segments are not marked as synced."""
        self._log = log
        self._segments = segments
        self._epoch_file = epoch_file
        self._storage = storage
        self._clock = clock
        self._failed = failed
        self._names_synced = 0
        self._flushed_at_ms = clock.now_ms()
        self._timer = Alarm(clock)
        # Maps each segment that is being synced to the value of ``truncations`` at the start of the sync.
        self._syncing: dict[Segment, int] = {}
        self.is_closed = False
        """Whether the log has been closed or abandoned."""

    def flush(self, done: Callable[[ApiError | None], None]) -> None:
        """Sync the log's current contents without blocking the event loop.

        :param done: always called on completion, with the error if the sync failed. If there is nothing to sync, it is called before this
            method returns.
        """
        end_offset, truncations = self._log.log_end_offset, self.truncations
        if self.recovery_point == end_offset:
            done(None)
            return
        self._flushed_at_ms = self._clock.now_ms()

        def synced(refusal: ApiError | None) -> None:
            if refusal is None and truncations == self.truncations:
                self._advance(end_offset)
            done(refusal)

        self._sync([segment for segment in self._segments if segment.unsynced], synced)

    def flush_inactive(self) -> None:
        """Sync all inactive segments, to minimize recovery work after a crash."""
        inactive = self._segments[:-1]
        first = bisect_right(inactive, self.recovery_point, key=base_offset) - 1
        # Skip segments that are already being synced. This avoids duplicate syncs when segments roll quickly on a slow disk.
        segments = [segment for segment in inactive[max(0, first) :] if segment.unsynced and self._syncing.get(segment) != self.truncations]
        if segments:
            self._sync(segments, self._inactive_synced)

    def _inactive_synced(self, refusal: ApiError | None) -> None:
        """Called after the inactive segments have been synced. On success, advances the recovery point to the start of the first unsynced
        segment.
        """
        if refusal is not None:
            return
        for segment in self._segments:
            if segment.unsynced or segment is self._segments[-1]:
                self._advance(segment.base_offset)
                break

    def _advance(self, offset: int) -> None:
        if offset > self.recovery_point:
            self.recovery_point = offset
            self._log.flushed()

    @property
    def is_due(self) -> bool:
        """Whether ``flush.messages`` requires a flush."""
        return self._log.log_end_offset - self.recovery_point >= self._log.config.flush_messages

    def schedule_flush(self) -> None:
        """Schedule a flush within ``flush.ms``. Called after an append."""
        flush_ms = self._log.config.flush_ms
        if flush_ms != LONG_MAX and not self._timer.is_set:
            self._timer.set(flush_ms, self._flush_now)

    def _flush_now(self) -> None:
        self.flush(_ignore)

    def maybe_flush(self) -> None:
        """Flush if the last flush was more than ``flush.ms`` ago."""
        flush_ms = self._log.config.flush_ms
        if flush_ms != LONG_MAX and self._clock.now_ms() - self._flushed_at_ms >= flush_ms:
            self.flush(_ignore)

    def _sync(self, segments: list[Segment], then: Callable[[ApiError | None], None]) -> None:
        """Sync the segments, oldest first, followed by the directories. The ``then`` callback receives the error, or None on success."""
        truncations, names_made = self.truncations, self.names_made
        sizes = {segment: segment.size for segment in segments}
        self._syncing.update(dict.fromkeys(segments, truncations))
        files = [file for segment in segments for file in segment.unsynced_files()]
        directories = [self._log.directory] if names_made != self._names_synced else []
        if self.directory_unsynced:
            directories.append(self._log.log_dir)
        epochs_revision = -1

        def synced(error: OSError | None) -> None:
            for segment in segments:
                if self._syncing.get(segment) == truncations:
                    del self._syncing[segment]
            if self.is_closed:
                # The log was deleted or its directory failed during the sync, so file errors no longer matter.
                then(None)
                return
            if error is not None:
                then(self._failed("flushing", error))
                return
            self._names_synced = max(self._names_synced, names_made)
            self.directory_unsynced = False
            self._epoch_file.note_synced(epochs_revision)
            if truncations == self.truncations:
                for segment, size in sizes.items():
                    segment.note_synced(size)
            then(None)

        if self._epoch_file.is_unsynced:
            # Sync the leader epoch file too, because recovery only rebuilds epochs from batches at or after the recovery point.
            try:
                files.append(self._epoch_file.written())
            except OSError as error:
                synced(error)
                return
            epochs_revision = self._epoch_file.revision
        self._storage.sync_later(files, directories, synced)
        kept = {segment.file for segment in segments}
        for file in files:
            if file not in kept:
                file.close()

    def truncated(self, offset: int) -> None:
        """Record that the log was truncated to ``offset``."""
        self.truncations += 1
        self.recovery_point = min(self.recovery_point, offset)

    def abandon(self) -> None:
        """Ignore the results of any syncs that are still in progress, because the log has been closed."""
        self.is_closed = True
        self._timer.cancel()


def _ignore(_refusal: ApiError | None) -> None:
    """A flush callback that ignores errors. They have already been reported to the log manager, which decides whether to take the log
    directory offline.
    """
