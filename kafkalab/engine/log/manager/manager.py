"""The log manager loads a broker's logs at startup, and creates or deletes logs as the cluster metadata changes. It is also responsible for
flushing, cleaning and closing logs.
"""

import contextlib
import uuid
from collections.abc import Callable, Collection, Mapping
from contextlib import AbstractContextManager, nullcontext
from dataclasses import replace
from functools import partial
from pathlib import Path
from types import MappingProxyType
from typing import Final

from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.common.time import Clock, Timer
from kafkalab.engine.log.compaction.cleaner import CleanerConfig, LogCleaner
from kafkalab.engine.log.compaction.cleaning_stats import CleaningStats
from kafkalab.engine.log.config import LogConfig
from kafkalab.engine.log.disk.storage import Storage, StorageError, UnreadableLog
from kafkalab.engine.log.files.clean_shutdown import CLEAN_SHUTDOWN_FILE, NO_BROKER_EPOCH, marker_content
from kafkalab.engine.log.files.directory_names import future_name
from kafkalab.engine.log.files.meta_properties import META_PROPERTIES_FILE, MetaProperties
from kafkalab.engine.log.manager.append_gate import AppendGate
from kafkalab.engine.log.manager.broker_logs import BrokerLogs
from kafkalab.engine.log.manager.closing import LogsClosing
from kafkalab.engine.log.manager.deleted_logs import DeletedLogs
from kafkalab.engine.log.manager.directories import LogDirectories
from kafkalab.engine.log.manager.loading import LogLoader
from kafkalab.engine.log.manager.log_checkpoints import LogCheckpoints
from kafkalab.engine.log.manager.log_events import LogEvents
from kafkalab.engine.log.manager.log_failures import DirectoryListener, LogFailures
from kafkalab.engine.log.manager.new_logs import NewLogs
from kafkalab.engine.log.manager.offline_logs import ClosedLog
from kafkalab.engine.log.manager.progress import LogProgress
from kafkalab.engine.log.partition.log import Log
from kafkalab.engine.log.partition.retention import Cause
from kafkalab.engine.log.producers.producer_state import PRODUCER_ID_EXPIRATION_MS
from kafkalab.engine.log.segments.segment import SegmentInfo
from kafkalab.engine.telemetry.hub import TelemetrySink
from kafkalab.engine.telemetry.levels import LogWork

CHECKPOINT_INTERVAL_MS: Final = 60_000
RETENTION_CHECK_INTERVAL_MS: Final = 300_000
PRODUCERS_CHECK_INTERVAL_MS: Final = 600_000
INITIAL_DELAY_MS: Final = 30_000
"""The delay between startup and the first checkpoint or retention check. If a task's configured interval is shorter, that interval is used
instead.
"""

_NO_IDS: Final[Mapping[Path, uuid.UUID]] = MappingProxyType({})
_NO_FAILURES: Final[Mapping[Path, str]] = MappingProxyType({})


class LogManager:
    """Manages a broker's partition logs. Call :meth:`load` before using it, and :meth:`close` or :meth:`abandon` when done.

    :param directory_ids: the id from each log directory's ``meta.properties``.
    :param failures: maps each unusable log directory to the reason for its failure.
    """

    def __init__(
        self,
        dirs: list[Path],
        defaults: LogConfig,
        clock: Clock,
        storage: Storage,
        sink: TelemetrySink,
        node_id: int,
        *,
        directory_ids: Mapping[Path, uuid.UUID] = _NO_IDS,
        failures: Mapping[Path, str] = _NO_FAILURES,
    ) -> None:
        assert dirs, "a broker has a log directory"
        self.defaults = defaults
        self.directories = LogDirectories(dirs, directory_ids, failures)
        self.append_gate = AppendGate()
        """Delays appends to logs that are waiting for a disk sync."""
        self.clean_shutdown_epoch = NO_BROKER_EPOCH
        """The broker epoch at the last shutdown, or -1 if that shutdown was unclean."""
        self.producer_id_expiration_ms = PRODUCER_ID_EXPIRATION_MS
        self._retention_check_interval_ms: float = RETENTION_CHECK_INTERVAL_MS
        self.on_flushed: Callable[[TopicPartition], None] | None = None
        """Called after a log's recovery point has advanced."""
        self.on_segments_changed: Callable[[TopicPartition], None] | None = None
        """Called after retention or compaction changes a log's segments."""
        self._clock = clock
        self._storage = storage
        self._sink = sink
        self._node_id = node_id
        self._logs = BrokerLogs(storage)
        self._new_logs = NewLogs(storage, self.append_gate)
        self._deleted = DeletedLogs(clock, self.directories, self._new_logs)
        self._events = LogEvents(sink, clock, node_id)
        self.cleaner = LogCleaner(self._logs.replicas, clock, storage, CleanerConfig(), moving=self._logs.futures)
        self.cleaner.on_compacted = self._compacted
        self.cleaner.on_uncleanable = self._events.uncleanable
        self._failures = LogFailures(storage, clock, self.directories, self._logs, self._deleted, self.cleaner, self._events)
        self.log_failed = self._failures.log_failed
        self.fail_directory = self._failures.fail_directory
        self._checkpoints = LogCheckpoints(storage, self.directories, self._logs, self.append_gate, self.fail_directory)
        # Use a single Path object for each log directory, because comparing separate Path objects is slow. This matters because every
        # leader change counts the logs in each directory by comparing their paths.
        self._interned_paths = {directory: directory for directory in dirs}
        self._timers: dict[str, Timer] = {}

    @property
    def directory_listener(self) -> DirectoryListener | None:
        """The listener that is notified when logs or log directories go offline."""
        return self._failures.listener

    @directory_listener.setter
    def directory_listener(self, listener: DirectoryListener | None) -> None:
        self._failures.listener = listener

    @property
    def directory_id(self) -> uuid.UUID:
        """The id of the first log directory.

        :raises StorageError: when its ``meta.properties`` cannot be read.
        """
        return MetaProperties.read(self.directories.paths[0] / META_PROPERTIES_FILE, self._storage, any_version=True).directory_id

    # --- start ----------------------------------------------------------------------------------------

    def load(self, turn: Callable[[], AbstractContextManager[object]] = nullcontext) -> None:
        """Open the logs of all partitions on disk.

        :param turn: a context manager that lets only one broker load its logs at a time. It is not used if the logs need recovery.
        :raises StorageError: if the broker cannot start. The message identifies the offending file.
        """

        def open_log(closed: ClosedLog, *, clean: bool, compacted_to: int | None = None, future_name: str | None = None) -> Log:
            return self._open(closed, self.defaults, clean=clean, compacted_to=compacted_to, future_name=future_name)

        loader = LogLoader(self._storage, self.directories, self._logs, self._checkpoints, self._failures, self._events, open_log)
        loader.load(self._progress, turn)
        self.clean_shutdown_epoch = loader.clean_shutdown_epoch

    def _progress(self, work: LogWork, total: int) -> LogProgress:
        return LogProgress(self._node_id, self._clock, self._sink, work, total)

    def start(
        self,
        *,
        high_watermark: Callable[[TopicPartition], int | None],
        checkpoint_interval_ms: float = CHECKPOINT_INTERVAL_MS,
        start_offsets_interval_ms: float = CHECKPOINT_INTERVAL_MS,
        retention_check_interval_ms: float = RETENTION_CHECK_INTERVAL_MS,
        producers_check_interval_ms: float = PRODUCERS_CHECK_INTERVAL_MS,
        initial_delay_ms: float = INITIAL_DELAY_MS,
        producer_id_expiration_ms: int = PRODUCER_ID_EXPIRATION_MS,
        cleaner: CleanerConfig | None = None,
        activity: Callable[[], int] | None = None,
    ) -> None:
        """Start the periodic tasks: checkpoints, retention, compaction and producer expiration.

        :param high_watermark: returns a partition's high watermark, or None if it is unknown.
        :param activity: returns a counter that keeps changing while the broker is serving clients. The log cleaner uses it to throttle
            itself under load.
        """
        self.producer_id_expiration_ms = producer_id_expiration_ms
        self._retention_check_interval_ms = retention_check_interval_ms
        if cleaner is not None:
            self.cleaner.config = cleaner

        def last_stable_offset(log: Log) -> int | None:
            limit = high_watermark(log.topic_partition)
            return None if limit is None else log.last_stable_offset(limit)

        def delete_old(log: Log) -> None:
            self.delete_old(log, high_watermark(log.topic_partition))

        self.cleaner.start(last_stable_offset=last_stable_offset, delete_old=delete_old, activity=activity)

        def write_checkpoints() -> None:
            # Ignore disk errors, because the affected log directory has already been taken offline.
            with contextlib.suppress(ApiError, StorageError):
                self.checkpoint()

        def write_start_offsets() -> None:
            with contextlib.suppress(StorageError):
                self._checkpoints.write_start_offsets()

        def expire_producers() -> None:
            for log in self._logs.replicas.values():
                log.expire_producers(self.producer_id_expiration_ms)

        expire_producers()
        self._schedule_periodic("checkpoint", checkpoint_interval_ms, initial_delay_ms, write_checkpoints)
        self._schedule_periodic("start offsets", start_offsets_interval_ms, initial_delay_ms, write_start_offsets)
        self._schedule_periodic("retention", retention_check_interval_ms, initial_delay_ms, lambda: self.apply_retention(high_watermark))
        self._schedule_periodic("producers", producers_check_interval_ms, producers_check_interval_ms, expire_producers)

    def _schedule_periodic(self, name: str, interval_ms: float, first_ms: float, work: Callable[[], object]) -> None:
        """Run ``work`` periodically. If ``interval_ms`` is not positive, run it only once."""

        def run() -> None:
            work()
            if interval_ms > 0:
                self._timers[name] = self._clock.call_later(interval_ms, run)

        self._timers[name] = self._clock.call_later(min(first_ms, interval_ms) if interval_ms > 0 else first_ms, run)

    # --- replicas -------------------------------------------------------------------------------------

    def get(self, tp: TopicPartition) -> Log | None:
        return self._logs.replicas.get(tp)

    def logs(self) -> Collection[Log]:
        return self._logs.replicas.values()

    def get_or_create(
        self, tp: TopicPartition, topic_id: uuid.UUID | None, config: LogConfig, *, directory_id: uuid.UUID | None = None
    ) -> Log:
        """Return a partition's log, creating it if necessary.

        A new log is placed in the directory requested through AlterReplicaLogDirs, if any. Otherwise it goes in the directory identified by
        ``directory_id``, or failing that, the directory with the fewest logs.

        :raises StorageError: if the partition's existing files belong to another topic, or if new files cannot be created.
        """
        log = self._logs.replicas.get(tp)
        if log is not None:
            if topic_id is not None:
                self.assign_topic_id(log, topic_id)
            log.config = config
            return log
        directory = self.directories.preferred.pop(tp, None)
        if directory is None and directory_id is not None:
            directory = self.directories.live_path(directory_id)
        offline = self._logs.offline.get(tp)
        if offline is not None:
            if offline.unreadable:
                self._logs.offline.assign_topic_id(tp, topic_id)
                raise UnreadableLog(offline.unreadable)
            directory = offline.log_dir
        elif directory is None or directory in self.directories.failures:
            directory = self.directories.least_used(log.log_dir for log in self._logs)
        closed = offline or ClosedLog(topic_partition=tp, log_dir=directory, topic_id=topic_id)
        try:
            log = self._open(replace(closed, topic_id=topic_id), config)
        except StorageError as error:
            if self._failures.affects_directory(error, directory):
                self.fail_directory(directory, str(error))
            else:
                if offline is None or isinstance(error, UnreadableLog):
                    self._events.replica_failed(tp, str(error))
                self._logs.offline.add(closed)
            raise
        self._logs.offline.forget(tp)
        if log.recovery_kept_files:
            self._events.recovered(log)
        # Correct the checkpoints, which may still contain offsets from a deleted log with the same name.
        self._checkpoints.correct(log)
        return log

    def _open(
        self,
        closed: ClosedLog,
        config: LogConfig,
        *,
        clean: bool = False,
        compacted_to: int | None = None,
        future_name: str | None = None,
    ) -> Log:
        """Open or create a log.

        :param future_name: the directory name to use if the log is a future replica.
        """
        tp = closed.topic_partition
        log = Log.open(
            closed.directory if future_name is None else closed.log_dir / future_name,
            tp,
            config,
            self._clock,
            storage=self._storage,
            recovery_point=closed.recovery_point,
            clean=clean,
            topic_id=closed.topic_id,
            log_start_offset=closed.log_start_offset,
            compacted_to=compacted_to,
        )
        if closed.first_dirty_offset is not None:
            log.first_dirty_offset = min(closed.first_dirty_offset, log.log_end_offset)
        log.log_dir = self._interned_paths.get(log.log_dir, log.log_dir)
        log.on_storage_error = self.log_failed
        log.on_truncated = self._checkpoints.correct
        log.on_flushed = self._flushed
        log.on_flush_due = self.append_gate.flush
        (self._logs.replicas if future_name is None else self._logs.futures)[tp] = log
        if log.is_new:
            self._new_logs.add(log)
        return log

    def assign_topic_id(self, log: Log, topic_id: uuid.UUID) -> None:
        """Set a log's topic id if it is not set yet. Appends are blocked until the id is synced to disk.

        :raises StorageError: if the log belongs to another topic.
        """
        was_known = log.topic_id is not None
        log.assign_topic_id(topic_id)
        if not was_known:
            self._new_logs.add(log)

    def is_offline(self, tp: TopicPartition) -> bool:
        """Whether a partition's log is offline because of a file error that does not affect the rest of its log directory. Such a log may
        be reopened later.
        """
        return self._logs.offline.get(tp) is not None

    def delete(self, tp: TopicPartition) -> None:
        """Delete a partition. Its name can be reused immediately, and its files are removed after ``file.delete.delay.ms``."""
        self.directories.preferred.pop(tp, None)
        self.cleaner.forget(tp)
        try:
            self.drop_future(tp)
        finally:
            log = self._logs.replicas.pop(tp, None)
            if log is not None:
                self._deleted.add(log)
            else:
                self._logs.offline.delete(tp)

    def set_aside(self, tp: TopicPartition) -> Path:
        """Rename the directory of a stray replica, and return the new path. A replica is stray if its topic is not in the cluster metadata.
        The files are kept so that an operator can decide what to do with them.

        :raises ApiError: KAFKA_STORAGE_ERROR if the disk fails.
        """
        self.cleaner.forget(tp)
        try:
            self.drop_future(tp)
        finally:
            log = self._logs.replicas.pop(tp)
            directory = log.rename_as_stray()
            self._new_logs.sync_directory_entry(log)
        return directory

    # --- future replicas ------------------------------------------------------------------------------

    def future(self, tp: TopicPartition) -> Log | None:
        """Return a partition's future replica, or None if the partition is not moving to another log directory."""
        return self._logs.futures.get(tp)

    def futures(self) -> Collection[Log]:
        return self._logs.futures.values()

    def space(self, directory: Path) -> tuple[int, int]:
        """Return the total and usable space, in bytes, on the disk that contains a directory. The values are -1 if the OS does not report
        them.
        """
        try:
            return self._storage.space(directory)
        except OSError:
            return -1, -1

    def create_future(self, tp: TopicPartition, directory: Path) -> Log:
        """Create an empty future replica in another log directory.

        :raises StorageError: if the log cannot be created.
        """
        log = self._logs.replicas[tp]
        assert tp not in self._logs.futures, "a replica moves to one place at a time"
        assert log.log_dir != directory, "a replica moves to another directory"
        name = future_name(tp, log.topic_id, f"{directory}/{self._clock.wall_ms()}")
        closed = ClosedLog(topic_partition=tp, log_dir=directory, topic_id=log.topic_id, log_start_offset=log.log_start_offset)
        try:
            copy = self._open(closed, log.config, future_name=name)
        except StorageError as error:
            if self._failures.affects_directory(error, directory):
                self.fail_directory(directory, str(error))
            raise
        self.cleaner.interrupt(tp)
        return copy

    def drop_future(self, tp: TopicPartition) -> None:
        """Delete a partition's future replica, if any.

        :raises ApiError: KAFKA_STORAGE_ERROR if the disk fails.
        """
        log = self._logs.futures.pop(tp, None)
        if log is not None:
            self._deleted.add(log)

    def promote_future(self, tp: TopicPartition) -> Log:
        """Replace a partition's current log with its fully caught-up future replica.

        :raises ApiError: KAFKA_STORAGE_ERROR if a disk fails.
        """
        old, new = self._logs.replicas[tp], self._logs.futures[tp]
        self.cleaner.forget(tp)
        assert new.log_end_offset == old.log_end_offset, "a copy is complete before it is used"
        new.increment_log_start_offset(old.log_start_offset)
        new.promote()
        self._new_logs.sync_directory_entry(new)
        del self._logs.futures[tp]
        self._logs.replicas[tp] = new
        new.config = old.config
        if old.first_dirty_offset is not None:
            # Compaction was paused while the replica was being copied, so the new log can reuse the old log's first dirty offset.
            new.first_dirty_offset = min(old.first_dirty_offset, new.log_end_offset)
        self._checkpoints.correct(new)
        # Until the old log is renamed, two directories contain the partition. If the broker crashes at this point, the next startup fails
        # with a duplicate replica error.
        self._deleted.add(old)
        # Ignore disk errors, because the affected log directory has already been taken offline.
        with contextlib.suppress(StorageError):
            self._checkpoints.write_first_dirty_offsets(old.log_dir)
            self._checkpoints.write_first_dirty_offsets(new.log_dir)
        return new

    # --- retention and compaction ---------------------------------------------------------------------

    def apply_retention(self, high_watermark: Callable[[TopicPartition], int | None]) -> int:
        """Delete old segments. Compacted logs are skipped, because the cleaner applies retention to those logs between compactions.

        :return: the number of deleted segments.
        """
        removed = 0
        for tp, log in list(self._logs.replicas.items()):
            if not log.config.compacted:
                # Ignore disk errors, because the affected log directory has already been taken offline.
                with contextlib.suppress(ApiError):
                    removed += self.delete_old(log, high_watermark(tp))
        return removed

    def check_interval_ms(self, log: Log) -> int:
        """Return how often a log is checked for cleanup. Compacted logs use the compaction check interval, and other logs use the retention
        check interval.
        """
        return self.cleaner.config.backoff_ms if log.config.compacted else int(self._retention_check_interval_ms)

    def delete_old(self, log: Log, high_watermark: int | None) -> int:
        """Apply retention to one log and return the number of deleted segments.

        :raises ApiError: KAFKA_STORAGE_ERROR if the disk fails.
        """
        if high_watermark is None or log.log_dir in self.directories.failures:
            return 0
        return log.delete_old_segments(high_watermark, partial(self._segments_deleted, log))

    def _segments_deleted(self, log: Log, cause: Cause, segments: list[SegmentInfo]) -> None:
        self._events.segments_deleted(log, cause, segments)
        if self.on_segments_changed is not None:
            self.on_segments_changed(log.topic_partition)

    def _flushed(self, tp: TopicPartition) -> None:
        if self.on_flushed is not None:
            self.on_flushed(tp)

    def _compacted(self, log: Log, stats: CleaningStats) -> None:
        if log.log_dir not in self.directories.failures:
            with contextlib.suppress(StorageError):
                self._checkpoints.write_first_dirty_offsets(log.log_dir)
        self._events.compacted(log, stats)
        if self.on_segments_changed is not None:
            self.on_segments_changed(log.topic_partition)

    # --- checkpoints ----------------------------------------------------------------------------------

    def checkpoint(self) -> None:
        """Sync the inactive segments and write the recovery points."""
        for log in list(self._logs.replicas.values()):
            if log.log_dir not in self.directories.failures:
                log.maybe_flush()
                log.flush_inactive()
        self._checkpoints.write_recovery_points()

    def read_high_watermarks(self) -> dict[TopicPartition, int]:
        """Read the high watermarks checkpointed by the previous run.

        :raises StorageError: if only one log directory is online and its checkpoint file is corrupt.
        """
        high_watermarks: dict[TopicPartition, int] = {}
        for directory in self.directories.live:
            try:
                high_watermarks.update(self._checkpoints.high_watermarks(directory))
            except StorageError as error:
                if self.directories.live == [directory]:
                    raise
                self.fail_directory(directory, str(error))
        return high_watermarks

    def write_high_watermarks(self, high_watermarks: Mapping[TopicPartition, int]) -> None:
        """Asynchronously write each log directory's high watermark checkpoint file."""
        self._checkpoints.write_high_watermarks(high_watermarks)

    # --- end ------------------------------------------------------------------------------------------

    def close(self, broker_epoch: int, done: Callable[[str], None] | None = None) -> None:
        """Shut down cleanly: sync and close all logs, several at a time, then write the clean shutdown marker. The marker is not written if
        any log fails to close.

        :param done: called on completion, possibly before this method returns. Its argument describes the logs that could not be closed,
            and is empty on success.
        """
        self.cleaner.stop()
        self._cancel_timers()
        logs = []
        for log in self._logs:
            if log.log_dir in self.directories.failures:
                log.abandon()
            else:
                logs.append(log)

        def end(failures: list[str]) -> None:
            self._storage.close()
            if done is not None:
                done("; ".join(failures))

        def closed(failures: list[str]) -> None:
            self._checkpoints.write_recovery_points()
            self._checkpoints.write_start_offsets()
            self._checkpoints.when_written(lambda: end(failures) if failures else self._write_markers(broker_epoch, end))

        LogsClosing(logs, self._progress("closing", len(logs)), closed)

    def _write_markers(self, broker_epoch: int, then: Callable[[list[str]], None]) -> None:
        directories = self.directories.live
        left = len(directories)
        failures: list[str] = []

        def written(path: Path, error: OSError | None) -> None:
            nonlocal left
            left -= 1
            if error is not None:
                failures.append(f"{path}: {error.strerror or error}")
            if not left:
                then(failures)

        for directory in directories:
            path = directory / CLEAN_SHUTDOWN_FILE
            self._storage.replace_later(path, marker_content(broker_epoch), partial(written, path))
        if not directories:
            then(failures)

    def abandon(self) -> None:
        """Close all files without flushing, as if the process had been killed."""
        self.cleaner.abandon()
        self._cancel_timers()
        for log in self._logs:
            log.abandon()
        self._storage.close()

    def _cancel_timers(self) -> None:
        for timer in self._timers.values():
            timer.cancel()
        self._timers.clear()
        self._deleted.stop()
