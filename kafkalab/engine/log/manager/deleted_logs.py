"""The logs of deleted partitions.

The directory is renamed at once, so that a new topic can have the name. Its files are removed after ``file.delete.delay.ms``,
as in Kafka, or at the next start.
"""

from __future__ import annotations

import contextlib
from collections import deque
from pathlib import Path

from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.common.time import Clock, Timer
from kafkalab.engine.log.manager.directories import LogDirectories
from kafkalab.engine.log.manager.new_logs import NewLogs
from kafkalab.engine.log.partition.log import Log


class DeletedLogs:
    """The renamed logs of one broker."""

    def __init__(self, clock: Clock, directories: LogDirectories, new_logs: NewLogs) -> None:
        self._clock = clock
        self._directories = directories
        self._new_logs = new_logs
        # Logs whose delay is not over, and those whose files are to be removed now.
        self._delayed: dict[Log, Timer] = {}
        self._removing: deque[Log] = deque()
        self._removal: Timer | None = None

    def add(self, log: Log) -> None:
        """Rename a log, and remove its files later.

        :raises ApiError: KAFKA_STORAGE_ERROR when the disk fails.
        """
        log.rename_for_delete()
        self._new_logs.sync_name(log)

        def remove() -> None:
            del self._delayed[log]
            self._removing.append(log)
            if len(self._removing) == 1:
                self._remove_next()

        self._delayed[log] = self._clock.call_later(log.config.file_delete_delay_ms, remove)

    def _remove_next(self) -> None:
        """Remove the files of one log in each turn of the event loop: a topic may have had hundreds of partitions."""
        log = self._removing[0]
        if log.log_dir not in self._directories.failures:
            # After an error the next start removes the rest.
            with contextlib.suppress(ApiError):
                log.delete()
        self._removing.popleft()
        if self._removing:
            self._removal = self._clock.call_later(0.0, self._remove_next)

    def forget_directory(self, directory: Path) -> None:
        """A directory failed: leave its files alone."""
        for log in [log for log in self._delayed if log.log_dir == directory]:
            self._delayed.pop(log).cancel()

    def stop(self) -> None:
        """Leave all files to the next start."""
        for timer in self._delayed.values():
            timer.cancel()
        self._delayed.clear()
        if self._removal is not None:
            self._removal.cancel()
