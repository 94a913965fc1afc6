"""Opens the logs in a broker's log directories at startup.

If a directory has a clean shutdown marker, its logs are opened without recovery. Otherwise each log is validated, starting at its recovery
point. A directory with a corrupt checkpoint file is taken offline, because its logs cannot be recovered correctly.
"""

import contextlib
import logging
from collections.abc import Callable
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Final, Protocol

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.log.disk.storage import Storage, StorageError, UnreadableLog
from kafkalab.engine.log.files.clean_shutdown import CLEAN_SHUTDOWN_FILE, NO_BROKER_EPOCH, parse_broker_epoch
from kafkalab.engine.log.files.directory_names import is_deleted_name, parse_future_name, parse_replica_name
from kafkalab.engine.log.files.partition_files import is_foreign_directory, remove_partition
from kafkalab.engine.log.manager.broker_logs import BrokerLogs
from kafkalab.engine.log.manager.directories import LogDirectories
from kafkalab.engine.log.manager.log_checkpoints import LogCheckpoints
from kafkalab.engine.log.manager.log_events import LogEvents
from kafkalab.engine.log.manager.log_failures import LogFailures
from kafkalab.engine.log.manager.offline_logs import ClosedLog
from kafkalab.engine.log.manager.progress import LogProgress
from kafkalab.engine.log.partition.log import Log
from kafkalab.engine.telemetry.levels import LogWork

_log: Final = logging.getLogger(__name__)


class DuplicateReplica(StorageError):
    """Raised when two log directories contain the same partition. An operator must delete one of the copies."""


class OpenLog(Protocol):
    """Opens a log and adds it to the broker's logs."""

    def __call__(self, closed: ClosedLog, *, clean: bool, compacted_to: int | None = None, future_name: str | None = None) -> Log: ...


@dataclass(frozen=True, slots=True)
class _Checkpoints:
    """The checkpointed state of the logs in one directory."""

    is_clean: bool
    recovery_points: dict[TopicPartition, int]
    start_offsets: dict[TopicPartition, int]
    first_dirty_offsets: dict[TopicPartition, int] | None


class LogLoader:
    """Loads a broker's logs at startup. An instance is used only once."""

    def __init__(
        self,
        storage: Storage,
        directories: LogDirectories,
        logs: BrokerLogs,
        checkpoints: LogCheckpoints,
        failures: LogFailures,
        events: LogEvents,
        open_log: OpenLog,
    ) -> None:
        self.clean_shutdown_epoch = NO_BROKER_EPOCH
        """The broker epoch recorded by the last clean shutdown."""
        self._storage = storage
        self._directories = directories
        self._logs = logs
        self._checkpoints = checkpoints
        self._failures = failures
        self._events = events
        self._open = open_log
        self._has_lost_records = False

    def load(self, begin: Callable[[LogWork, int], LogProgress], turn: Callable[[], contextlib.AbstractContextManager[object]]) -> None:
        """Open all logs.

        :param begin: creates a progress reporter for a given number of logs.
        :param turn: a context manager that lets only one broker load its logs at a time. It is not used after an unclean shutdown, because
            recovery can take minutes and should not delay other brokers.
        :raises DuplicateReplica: if two directories contain the same partition.
        :raises StorageError: if no log directory is usable.
        """
        work, total = self._work()
        with begin(work, total) as progress, turn() if work == "opening" else contextlib.nullcontext():
            for directory in self._directories.live:
                try:
                    self._storage.make_dirs(directory)
                    self._load_directory(directory, progress)
                except DuplicateReplica:
                    raise
                except (OSError, StorageError) as error:
                    self._fail(directory, error)
        if self._has_lost_records:
            # Records were lost, so report the shutdown as unclean. Otherwise the controller would assume that this broker has all committed
            # records, and could elect it as leader.
            self.clean_shutdown_epoch = NO_BROKER_EPOCH

    def _work(self) -> tuple[LogWork, int]:
        total, is_clean = 0, True
        for directory in self._directories.live:
            # Ignore read errors here. They are reported when the directory is loaded.
            with contextlib.suppress(OSError, StorageError):
                found = sum(parse_replica_name(name) is not None for name in self._storage.list_dir(directory))
                total += found
                is_clean = is_clean and (not found or self._storage.exists(directory / CLEAN_SHUTDOWN_FILE))
        return "opening" if is_clean else "recovering", total

    def _fail(self, directory: Path, error: OSError | StorageError) -> None:
        why = str(error)
        if isinstance(error, OSError):
            why = f"{error.filename or directory}: {error.strerror or error}"
        if self._directories.live == [directory]:
            raise StorageError(why) from error
        _log.error("skipping log directory %s: %s", directory, why)
        self._directories.fail(directory, why)
        for logs in (self._logs.replicas, self._logs.futures):
            for tp in [tp for tp, log in logs.items() if log.log_dir == directory]:
                logs.pop(tp).abandon()

    def _load_directory(self, directory: Path, progress: LogProgress) -> None:
        checkpoints = self._read_checkpoints(directory)
        for name in sorted(self._storage.list_dir(directory)):
            path = directory / name
            if is_deleted_name(name) and self._storage.is_dir(path):
                remove_partition(self._storage, path)
            elif (tp := parse_future_name(name)) is not None and self._storage.is_dir(path):
                self._check_no_duplicate(tp, path, self._logs.futures.get(tp))
                # The recovery points of future replicas are not checkpointed.
                closed = ClosedLog(topic_partition=tp, log_dir=directory)
                try:
                    future = self._open(closed, clean=checkpoints.is_clean, future_name=name)
                except StorageError as error:
                    self._skip_unreadable(tp, directory, error)
                else:
                    if future.recovery_kept_files:
                        self._events.recovered(future)
            elif (tp := parse_replica_name(name)) is not None and self._storage.is_dir(path):
                try:
                    if is_foreign_directory(self._storage, path):
                        _log.warning(
                            "Ignoring %s, which is not a partition directory. Apache Kafka would try to load it as a partition.", path
                        )
                        continue
                    self._check_no_duplicate(tp, path, self._logs.replicas.get(tp) or self._logs.offline.get(tp))
                    self._load_replica(tp, directory, checkpoints)
                finally:
                    progress.advance()
        for log in self._logs.replicas.values():
            if log.log_dir == directory:
                self._checkpoints.correct(log)

    def _read_checkpoints(self, directory: Path) -> _Checkpoints:
        marker = directory / CLEAN_SHUTDOWN_FILE
        is_clean = self._storage.exists(marker)
        if is_clean:
            epoch = parse_broker_epoch(self._storage.read(marker))
            if epoch is None:
                # The clean shutdown marker is valid even without a broker epoch. The epoch matters only to the controller.
                _log.warning("%s does not contain a broker epoch", marker)
            else:
                self.clean_shutdown_epoch = max(self.clean_shutdown_epoch, epoch)
        checkpoints = _Checkpoints(
            is_clean,
            self._checkpoints.recovery_points(directory),
            self._checkpoints.start_offsets(directory),
            self._checkpoints.first_dirty_offsets(directory),
        )
        # Remove the clean shutdown marker now, so that a later crash or power failure is not mistaken for a clean shutdown.
        self._storage.remove(marker)
        # Sync the directory so that the deleted clean shutdown marker cannot reappear after a power failure. This also persists the
        # directory entries of any logs that were created just before a crash.
        self._storage.sync_dir(directory)
        return checkpoints

    @staticmethod
    def _check_no_duplicate(tp: TopicPartition, path: Path, other: Log | ClosedLog | None) -> None:
        if other is not None:
            raise DuplicateReplica(
                f"Duplicate log directories for {tp} are found in both {path} and {other.directory}. It is likely because "
                "log directory failure happened while broker was replacing current replica with future replica. Recover broker from "
                "this failure by manually deleting one of the two directories for this partition. It is recommended to delete the "
                "partition in the log directory that is known to have failed recently."
            )

    def _load_replica(self, tp: TopicPartition, directory: Path, checkpoints: _Checkpoints) -> None:
        dirty = checkpoints.first_dirty_offsets
        closed = ClosedLog(
            topic_partition=tp,
            log_dir=directory,
            recovery_point=checkpoints.recovery_points.get(tp, 0),
            log_start_offset=checkpoints.start_offsets.get(tp, 0),
            starts_inside_segment=tp in checkpoints.start_offsets,
            first_dirty_offset=None if dirty is None else dirty.get(tp),
        )
        try:
            log = self._open(closed, clean=checkpoints.is_clean, compacted_to=None if dirty is None else dirty.get(tp, 0))
        except StorageError as error:
            self._skip_unreadable(tp, directory, error)
            self._logs.offline.add(replace(closed, unreadable=str(error)) if isinstance(error, UnreadableLog) else closed)
            return
        missing_offsets = max(0, closed.recovery_point - log.log_end_offset)
        if log.recovery_kept_files or missing_offsets:
            self._has_lost_records = True
        if missing_offsets or log.recovery_truncated_bytes or (log.recovered and log.log_end_offset > closed.recovery_point):
            self._events.recovered(log, missing_offsets)

    def _skip_unreadable(self, tp: TopicPartition, directory: Path, error: StorageError) -> None:
        """Skip a log that failed to load because its files are unreadable. Errors that affect the whole log directory are re-raised."""
        is_of_log = isinstance(error, UnreadableLog) or isinstance(error.__cause__, OSError)
        if not is_of_log or self._failures.affects_directory(error, directory):
            raise error
        self._events.replica_failed(tp, str(error))
