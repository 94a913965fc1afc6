"""Opens, syncs, renames, closes and deletes the files of one replica's log.

The subclass :class:`kafkalab.engine.log.partition.log.Log` implements appending and reading. Inheritance is used rather than composition to
avoid an extra indirection on the append path.
"""

import contextlib
import uuid
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Self

from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.common.time import Clock
from kafkalab.engine.log.config import LogConfig
from kafkalab.engine.log.disk.storage import Storage, StorageError, UnreadableLog
from kafkalab.engine.log.files.damaged_files import back_up_tail
from kafkalab.engine.log.files.directory_names import DELETE_SUFFIX, STRAY_SUFFIX, retired_name
from kafkalab.engine.log.files.partition_files import remove_partition
from kafkalab.engine.log.files.partition_metadata import TopicIdFile
from kafkalab.engine.log.partition.epoch_file import LeaderEpochFile
from kafkalab.engine.log.partition.flusher import LogFlusher
from kafkalab.engine.log.partition.message_formats import check_segment_formats
from kafkalab.engine.log.partition.recovery import LoadedLog, load_log
from kafkalab.engine.log.segments.segment import LOG_SUFFIX
from kafkalab.engine.log.segments.segments import LogSegments


class LogFiles:
    """Manages a log's directory and files."""

    def __init__(
        self,
        directory: Path,
        tp: TopicPartition,
        config: LogConfig,
        clock: Clock,
        storage: Storage,
        topic_id_file: TopicIdFile,
        loaded: LoadedLog,
    ) -> None:
        self.topic_partition = tp
        self.directory = directory
        self.log_dir = directory.parent
        """The broker log directory that contains this log."""
        self.config = config
        self.log_start_offset = loaded.start_offset
        self.log_end_offset = loaded.end_offset
        """The offset that will be assigned to the next appended record."""
        self.producer_state = loaded.producer_state
        self.recovered = loaded.recovered
        """True if the last shutdown was unclean and the log was therefore recovered when it was opened."""
        self.recovered_offset = loaded.end_offset
        """The records below this offset were already in the files when the log was opened."""
        self.recovery_truncated_bytes = loaded.truncated_bytes
        """The number of bytes that recovery truncated from the end of the log."""
        self.recovery_kept_files = loaded.kept_files
        """Backup files containing the bytes that recovery removed. Empty if recovery removed only a partially written final batch."""
        self.recovery_zeroed_bytes = loaded.zeroed_bytes
        """The size of the zero-filled region that recovery discarded from the end of the log. Set only if the region was large enough to
        hold more than one batch.
        """
        self.first_dirty_offset: int | None = None
        """The offset below which the log has been compacted, or None if the log has never been compacted."""
        self.on_storage_error: Callable[[Self, OSError], None] | None = None
        """Called on every disk error. The error is also raised to the caller of the failed method."""
        self.on_flushed: Callable[[TopicPartition], None] | None = None
        """Called after the recovery point has advanced."""
        self._clock = clock
        self._storage = storage
        self._segments = LogSegments(loaded.segments, storage, clock, directory)
        self._snapshots = loaded.snapshots
        self._topic_id_file = topic_id_file
        self._epochs = loaded.epochs
        self._epoch_file = LeaderEpochFile(storage, clock, directory, loaded.epochs, unsynced=loaded.recovered)
        self._flusher = LogFlusher(
            self,
            self._segments,
            self._epoch_file,
            storage,
            clock,
            recovery_point=loaded.recovery_point,
            failed=self._storage_error,
        )
        if config.preallocate:
            self._segments.active.reserve(config.segment_bytes)
        self._write_epochs()

    @classmethod
    def open(
        cls,
        directory: Path,
        tp: TopicPartition,
        config: LogConfig,
        clock: Clock,
        *,
        storage: Storage,
        recovery_point: int = 0,
        clean: bool = False,
        topic_id: uuid.UUID | None = None,
        log_start_offset: int = 0,
        compacted_to: int | None = None,
    ) -> Self:
        """Create or load the log. Unless ``clean`` indicates a clean shutdown, the log is validated starting at ``recovery_point``.

        :param compacted_to: the offset up to which the log has been compacted, or None if unknown. Segments that start at or after this
            offset have never been compacted.
        :raises StorageError: if the directory belongs to another topic, or cannot be read or written.
        :raises UnreadableLog: if the log contains records in an unsupported message format, or invalid batches that recovery does not
            remove.
        """
        try:
            storage.make_dirs(directory)
            check_segment_formats(storage, directory)
            topic_id_file = TopicIdFile(storage, directory, topic_id)
            loaded = load_log(
                storage,
                directory,
                config,
                wall_ms=clock.wall_ms(),
                recovery_point=recovery_point,
                clean=clean,
                log_start_offset=log_start_offset,
                compacted_to=compacted_to,
            )
            log = cls(directory, tp, config, clock, storage, topic_id_file, loaded)
            # After a crash, the topic id file may exist without having been synced. This is possible only if the log is empty, because the
            # file is always synced before the first append.
            topic_id_file.is_unsynced = log.topic_id is not None and not (topic_id_file.was_there and (clean or log.size_bytes))
            return log
        except OSError as error:
            raise StorageError(f"{directory}: {error.strerror or error}") from error
        except ApiError as error:
            text = translatable(
                "{path}: {reason}. This replica will remain offline. Restore the replica's directory or move it out of the log "
                "directory, then restart the broker."
            )
            raise UnreadableLog(text.format(path=directory, reason=error.message)) from error

    def back_up_from(self, offset: int) -> list[Path]:
        """Back up the batches that would be removed by a truncation to ``offset``. Return the paths of the ``.damaged`` files that hold the
        copies.

        :raises StorageError: when the disk fails.
        """
        kept = []
        try:
            for segment in self._segments[self._segments.number_of(offset) :]:
                position = segment.locate(offset) if offset > segment.base_offset else 0
                if position < segment.size:
                    kept.append(back_up_tail(self._storage, segment.path(LOG_SUFFIX), position))
        except OSError as error:
            raise StorageError(f"{self.directory}: {error.strerror or error}") from error
        return kept

    @property
    def topic_id(self) -> uuid.UUID | None:
        """The log's topic id, or None if it is unknown."""
        return self._topic_id_file.topic_id

    @property
    def is_new(self) -> bool:
        """Whether the topic id file still needs to be synced to disk. Call :meth:`sync_topic_id_later` before appending to a new log, or
        the append will block while the file is synced.
        """
        return self._topic_id_file.is_unsynced

    @property
    def recovery_point(self) -> int:
        """The offset below which all records are synced to disk. It never exceeds the log end offset."""
        return self._flusher.recovery_point

    @property
    def size_bytes(self) -> int:
        """The total size of the log's record data, excluding index files."""
        return sum(segment.size for segment in self._segments)

    # --- flush ----------------------------------------------------------------------------------------

    def _write_epochs_late(self) -> None:
        # No caller is waiting for this write, so suppress any error. Errors are already reported through on_storage_error.
        with contextlib.suppress(ApiError):
            self._write_epochs()

    def _write_epochs(self) -> None:
        """Write the leader epoch checkpoint if it is out of date."""
        if self._epochs.dirty:
            with self._disk_errors("writing the leader epochs of"):
                self._epoch_file.write()
            self._flusher.names_made += 1

    def flush(self, done: Callable[[ApiError | None], None] | None = None) -> None:
        """Sync the log's current contents without blocking the event loop.

        :param done: always called on completion, with the error if the sync failed. If there is nothing to sync, it is called before this
            method returns.
        """
        self._flusher.flush(done or _ignore)

    def flushed(self) -> None:
        """Called by the flusher after the recovery point has advanced."""
        if self.on_flushed is not None:
            self.on_flushed(self.topic_partition)

    def flush_inactive(self) -> None:
        """Sync all inactive segments, to minimize recovery work after a crash."""
        self._flusher.flush_inactive()

    def maybe_flush(self) -> None:
        """Flush if the last flush was more than ``flush.ms`` ago."""
        self._flusher.maybe_flush()

    # --- topic id and directory -----------------------------------------------------------------------

    def assign_topic_id(self, topic_id: uuid.UUID) -> None:
        """Set the topic id if it is unknown.

        :raises StorageError: when the log belongs to another topic.
        """
        self._topic_id_file.assign_topic_id(topic_id)

    def sync_topic_id(self) -> None:
        """Sync the topic id file to disk, blocking until the sync completes.

        :raises ApiError: KAFKA_STORAGE_ERROR when the disk fails.
        """
        with self._disk_errors("writing the topic id of"):
            self._topic_id_file.sync()

    def sync_topic_id_later(self, done: Callable[[], None]) -> None:
        """Sync the topic id without blocking the event loop. ``done`` is called on completion, even if the sync fails."""
        if self._flusher.is_closed:
            done()
            return

        def synced(error: OSError | None) -> None:
            # Ignore the error if the log was deleted or closed during the sync.
            if error is not None and not self._flusher.is_closed:
                self._storage_error("writing the topic id of", error)
            done()

        self._topic_id_file.sync_later(synced)

    def note_name_synced(self) -> None:
        """Record that the parent log directory was synced, which makes this log's directory entry durable."""
        self._flusher.directory_unsynced = False

    def rename_for_delete(self) -> Path:
        """Abandon the log and rename its directory, so that a new topic can reuse the name immediately. Return the new path.

        The caller is responsible for syncing the log directory.
        """
        return self._close_and_rename(DELETE_SUFFIX)

    def rename_as_stray(self) -> Path:
        """Like :meth:`rename_for_delete`, but the files are never removed. Used for a stray replica, which belongs to a topic that is not
        in the cluster metadata.
        """
        return self._close_and_rename(STRAY_SUFFIX)

    def _close_and_rename(self, suffix: str) -> Path:
        self.abandon()
        seed = f"{self.directory}/{self.log_end_offset}/{self._clock.wall_ms()}"
        self._rename(retired_name(self.topic_partition, self.topic_id, seed, suffix))
        return self.directory

    def promote(self) -> None:
        """Promote a future replica by renaming its directory to the partition's name."""
        # Windows cannot rename a directory that contains an open file.
        self._segments.close_files()
        self._rename(str(self.topic_partition))

    def _rename(self, name: str) -> None:
        renamed = self.directory.with_name(name)
        with self._disk_errors("renaming"):
            self._storage.rename(self.directory, renamed)
        self.directory = renamed
        self._topic_id_file.moved(renamed)
        self._epoch_file.moved(renamed)
        self._snapshots.moved(renamed)
        self._segments.moved(renamed)

    # --- end ------------------------------------------------------------------------------------------

    def close(self, done: Callable[[ApiError | None], None] | None = None) -> None:
        """Write the indexes and a producer snapshot, then sync and close all files, without blocking the event loop.

        :param done: called on completion, possibly before this method returns. It receives the error, or None on success.
        """

        def closed(refusal: ApiError | None) -> None:
            self.abandon()
            if done is not None:
                done(refusal)

        try:
            if self._epochs.dirty:
                self._epoch_file.write()
            self._segments.complete()
            bases = {segment.base_offset for segment in self._segments}
            if self.log_end_offset > self._segments[0].base_offset:
                self._snapshots.write(self.log_end_offset, self.producer_state)
            self._snapshots.keep(lambda offset: offset == self.log_end_offset or offset in bases)
        except OSError as error:
            closed(self._storage_error("closing", error))
            return
        self._flusher.flush(closed)

    def abandon(self) -> None:
        """Close the files without flushing, as if the process had been killed."""
        self._flusher.abandon()
        self._epoch_file.abandon()
        self._segments.abandon()

    def delete(self) -> None:
        """Remove the log's files. The directory is also removed unless it contains unrelated user files."""
        self.abandon()
        with self._disk_errors("deleting"), contextlib.suppress(FileNotFoundError):
            remove_partition(self._storage, self.directory)

    # --- errors ---------------------------------------------------------------------------------------

    @contextlib.contextmanager
    def _disk_errors(self, doing: str) -> Iterator[None]:
        """Catch and report any OSError, then re-raise it as KAFKA_STORAGE_ERROR."""
        try:
            yield
        except OSError as error:
            raise self._storage_error(doing, error) from error

    def _storage_error(self: Self, doing: str, error: OSError) -> ApiError:
        if self.on_storage_error is not None:
            self.on_storage_error(self, error)
        return ApiError(Errors.KAFKA_STORAGE_ERROR, f"Error while {doing} the log {self.directory.name}: {error.strerror or error}")


def _ignore(_refusal: ApiError | None) -> None:
    """A flush callback that ignores errors. They have already been reported to the log manager, which decides whether to take the log
    directory offline.
    """
