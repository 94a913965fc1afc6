"""Removes the logs of deleted partitions.

The directory is renamed immediately so that a new topic can reuse the name. As in Kafka, its files are removed after
``file.delete.delay.ms`` or at the next startup.
"""

import contextlib
from collections import deque
from pathlib import Path

from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.common.time import Clock, Timer
from kafkalab.engine.log.manager.directories import LogDirectories
from kafkalab.engine.log.manager.new_logs import NewLogs
from kafkalab.engine.log.partition.log import Log


class DeletedLogs:
    """A broker's logs that have been renamed and are awaiting deletion."""

    def __init__(self, clock: Clock, directories: LogDirectories, new_logs: NewLogs) -> None:
        self._clock = clock
        self._directories = directories
        self._new_logs = new_logs
        # _delayed holds the logs whose deletion delay has not expired yet. _removing holds the logs that are ready for removal.
        self._delayed: dict[Log, Timer] = {}
        self._removing: deque[Log] = deque()
        self._removal: Timer | None = None

    def add(self, log: Log) -> None:
        """Rename a log's directory and schedule its files for removal.

        :raises ApiError: KAFKA_STORAGE_ERROR if the disk fails.
        """
        log.rename_for_delete()
        self._new_logs.sync_directory_entry(log)

        def remove() -> None:
            del self._delayed[log]
            self._removing.append(log)
            if len(self._removing) == 1:
                self._remove_next()

        self._delayed[log] = self._clock.call_later(log.config.file_delete_delay_ms, remove)

    def _remove_next(self) -> None:
        """Remove the next log's files. Only one log is removed per event loop iteration, because a deleted topic can have hundreds of
        partitions.
        """
        log = self._removing[0]
        if log.log_dir not in self._directories.failures:
            # Ignore errors, because any remaining files are removed at the next startup.
            with contextlib.suppress(ApiError):
                log.delete()
        self._removing.popleft()
        if self._removing:
            self._removal = self._clock.call_later(0.0, self._remove_next)

    def forget_directory(self, directory: Path) -> None:
        """Cancel pending deletions in a failed log directory."""
        for log in [log for log in self._delayed if log.log_dir == directory]:
            self._delayed.pop(log).cancel()

    def stop(self) -> None:
        """Stop deleting. The remaining files are removed at the next startup."""
        for timer in self._delayed.values():
            timer.cancel()
        self._delayed.clear()
        if self._removal is not None:
            self._removal.cancel()
