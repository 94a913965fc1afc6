"""Takes logs and log directories offline after I/O errors.

:mod:`kafkalab.engine.log.disk.disk_errors` decides whether an error affects the whole directory. An error can occur in the middle of an
append or fetch, when the log cannot safely be closed. Notifying the replicas and closing the logs is therefore deferred to the next event
loop iteration.
"""

import logging
from collections.abc import Collection
from functools import partial
from pathlib import Path
from typing import Final, Protocol

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.common.time import Clock
from kafkalab.engine.log.compaction.cleaner import LogCleaner
from kafkalab.engine.log.disk.disk_errors import is_disk_failure
from kafkalab.engine.log.disk.storage import Storage, StorageError
from kafkalab.engine.log.manager.broker_logs import BrokerLogs
from kafkalab.engine.log.manager.deleted_logs import DeletedLogs
from kafkalab.engine.log.manager.directories import LogDirectories
from kafkalab.engine.log.manager.log_events import LogEvents
from kafkalab.engine.log.partition.log import Log

_log: Final = logging.getLogger(__name__)


class DirectoryListener(Protocol):
    """A listener that is notified before logs are closed because of an I/O error."""

    def directory_failed(self, directory: Path, replicas: Collection[TopicPartition], why: str) -> None:
        """Called when a log directory and its replicas go offline."""

    def replica_failed(self, tp: TopicPartition) -> None:
        """Called when a single log goes offline. The log may be reopened later."""

    def copy_failed(self, tp: TopicPartition) -> None:
        """Called when a future replica goes offline."""


class LogFailures:
    """Handles failures of a broker's logs and log directories."""

    def __init__(
        self,
        storage: Storage,
        clock: Clock,
        directories: LogDirectories,
        logs: BrokerLogs,
        deleted: DeletedLogs,
        cleaner: LogCleaner,
        events: LogEvents,
    ) -> None:
        self.listener: DirectoryListener | None = None
        self._storage = storage
        self._clock = clock
        self._directories = directories
        self._logs = logs
        self._deleted = deleted
        self._cleaner = cleaner
        self._events = events
        # Failed logs that will be closed on the next event loop iteration.
        self._failing: set[Log] = set()

    def affects_directory(self, error: StorageError, directory: Path) -> bool:
        """Whether an error raised while opening a log affects the whole log directory, rather than just that log."""
        return isinstance(error.__cause__, OSError) and self._is_disk_failure(error.__cause__, directory)

    def _is_disk_failure(self, error: OSError, directory: Path) -> bool:
        return is_disk_failure(error, partial(self._storage.list_dir, directory))

    def log_failed(self, log: Log, error: OSError | StorageError) -> None:
        """Take a log offline after an I/O error. If the disk has failed, take the whole log directory offline."""
        tp = log.topic_partition
        if isinstance(error, StorageError):
            if not isinstance(error.__cause__, OSError):
                self.fail_directory(log.log_dir, str(error))
                return
            error = error.__cause__
        why = f"{error.filename or log.directory}: {error.strerror or error}"
        if self._is_disk_failure(error, log.log_dir):
            self.fail_directory(log.log_dir, why)
        elif log is not self._logs.replicas.get(tp) and log is not self._logs.futures.get(tp):
            # The log is being deleted anyway. Its remaining files are removed at the next startup.
            _log.warning("could not remove the log files for %s yet: %s", tp, why)
        elif log not in self._failing:
            self._failing.add(log)
            self._clock.call_later(0.0, partial(self._close_log, log, why))

    def _close_log(self, log: Log, why: str) -> None:
        self._failing.discard(log)
        tp = log.topic_partition
        if self._logs.futures.get(tp) is log:
            _log.error("could not use the future replica of %s: %s", tp, why)
            if self.listener is not None:
                self.listener.copy_failed(tp)
            return
        if self._logs.replicas.get(tp) is not log:
            return
        self._events.replica_failed(tp, why)
        if self.listener is not None:
            self.listener.replica_failed(tp)
        self._cleaner.forget(tp)
        del self._logs.replicas[tp]
        self._logs.offline.close(log)

    def fail_directory(self, directory: Path, why: str) -> None:
        """Take a log directory offline until the next restart."""
        if self._directories.fail(directory, why):
            self._clock.call_later(0.0, partial(self._close_directory, directory, why))

    def _close_directory(self, directory: Path, why: str) -> None:
        replicas = [tp for tp, log in self._logs.replicas.items() if log.log_dir == directory]
        futures = [tp for tp, log in self._logs.futures.items() if log.log_dir == directory]
        if self.listener is None:
            # Log the failure only if there is no listener to report it as an event.
            _log.error("log directory %s is offline: %s", directory, why)
        else:
            self.listener.directory_failed(directory, replicas, why)
        for tp in futures:
            self._logs.futures.pop(tp).abandon()
        for tp in replicas:
            self._cleaner.forget(tp)
            self._logs.replicas.pop(tp).abandon()
        self._deleted.forget_directory(directory)
        self._logs.offline.forget_directory(directory)
