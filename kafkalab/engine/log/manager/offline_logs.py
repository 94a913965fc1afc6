"""Tracks logs that are offline because their files are unusable, even though their log directory is still online.

Offline logs keep their entries in the checkpoint files, so that they can be reopened later, even after a restart.
"""

import uuid
from collections.abc import Iterator
from dataclasses import dataclass, replace
from pathlib import Path

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.log.disk.storage import Storage
from kafkalab.engine.log.files.partition_files import remove_partition
from kafkalab.engine.log.files.partition_metadata import PARTITION_METADATA_FILE, read_topic_id
from kafkalab.engine.log.partition.log import Log


@dataclass(frozen=True, slots=True, kw_only=True)
class ClosedLog:
    """Log metadata that is available without opening the log."""

    topic_partition: TopicPartition
    log_dir: Path
    topic_id: uuid.UUID | None = None
    recovery_point: int = 0
    log_start_offset: int = 0
    starts_inside_segment: bool = False
    """See :attr:`kafkalab.engine.log.partition.log.Log.starts_inside_segment`."""
    first_dirty_offset: int | None = None
    unreadable: str = ""
    """The reason why the log could not be loaded at startup. An unreadable log is not reopened until the next restart."""

    @property
    def directory(self) -> Path:
        return self.log_dir / str(self.topic_partition)


class OfflineLogs:
    """A broker's offline logs, keyed by partition."""

    def __init__(self, storage: Storage) -> None:
        self._storage = storage
        self._logs: dict[TopicPartition, ClosedLog] = {}

    def __iter__(self) -> Iterator[ClosedLog]:
        return iter(self._logs.values())

    def get(self, tp: TopicPartition) -> ClosedLog | None:
        """Return a partition's offline log, or None if the log is not offline."""
        return self._logs.get(tp)

    def add(self, log: ClosedLog) -> None:
        """Mark a log as offline because it could not be opened. If it is already offline, the existing entry is kept."""
        self._logs.setdefault(log.topic_partition, log)

    def assign_topic_id(self, tp: TopicPartition, topic_id: uuid.UUID | None) -> None:
        """Record an offline log's topic id, as given by the cluster metadata. The id is needed to remove the log's files when the topic is
        deleted.
        """
        self._logs[tp] = replace(self._logs[tp], topic_id=topic_id)

    def close(self, log: Log) -> None:
        """Close a log without flushing it, and register it as offline."""
        log.abandon()
        self._logs[log.topic_partition] = ClosedLog(
            topic_partition=log.topic_partition,
            log_dir=log.log_dir,
            topic_id=log.topic_id,
            recovery_point=log.recovery_point,
            log_start_offset=log.log_start_offset,
            starts_inside_segment=log.starts_inside_segment,
            first_dirty_offset=log.first_dirty_offset,
        )

    def forget(self, tp: TopicPartition) -> None:
        """Remove a log from the offline logs after it has been reopened."""
        self._logs.pop(tp, None)

    def forget_directory(self, directory: Path) -> None:
        """Stop tracking the offline logs in a log directory that has failed."""
        self._logs = {tp: log for tp, log in self._logs.items() if log.log_dir != directory}

    def delete(self, tp: TopicPartition) -> None:
        """Remove an offline log's files after its topic is deleted, provided that the topic id on disk matches.

        :raises OSError: if the disk fails.
        :raises StorageError: if the directory's topic id cannot be read.
        """
        log = self._logs.pop(tp, None)
        if log is None or log.topic_id is None:
            return
        # Check the topic id first. On a case-insensitive file system, the directory may belong to a topic whose name differs only in case.
        if read_topic_id(self._storage, log.directory / PARTITION_METADATA_FILE) == log.topic_id:
            remove_partition(self._storage, log.directory)
