"""Manages a broker's checkpoint files: recovery points, log start offsets, first dirty offsets and high watermarks.

All writes are asynchronous, so a checkpointed offset may lag behind the log. A checkpointed offset must never be ahead of the log, or
recovery and the cleaner would skip records that they need to process. A truncation can leave a checkpointed offset too high. In that case,
appends are blocked until the checkpoint has been rewritten.
"""

import logging
from collections.abc import Callable, Mapping
from functools import partial
from pathlib import Path
from typing import Final

from kafkalab.common.texts import translatable
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.log.disk.disk_errors import is_temporary
from kafkalab.engine.log.disk.storage import Storage, StorageError
from kafkalab.engine.log.files.checkpoint import (
    CLEANER_OFFSET_FILE,
    HIGH_WATERMARK_FILE,
    LOG_START_OFFSET_FILE,
    RECOVERY_POINT_FILE,
    OffsetsFile,
)
from kafkalab.engine.log.manager.append_gate import AppendGate
from kafkalab.engine.log.manager.broker_logs import BrokerLogs
from kafkalab.engine.log.manager.directories import LogDirectories
from kafkalab.engine.log.partition.log import Log

_log: Final = logging.getLogger(__name__)

_REBUILD: Final = translatable("{error}. Delete this file and restart. The broker will rebuild it.")
_RESTORE: Final = translatable(
    "{error}. Restore or delete this file, then restart. If you delete the file, previously deleted records may become readable again."
)


class LogCheckpoints:
    """A broker's checkpoint files.

    :param failed: called with the log directory and the reason when a checkpoint file cannot be written.
    """

    def __init__(
        self, storage: Storage, directories: LogDirectories, logs: BrokerLogs, gate: AppendGate, failed: Callable[[Path, str], None]
    ) -> None:
        self._storage = storage
        self._directories = directories
        self._logs = logs
        self._gate = gate
        self._failed = failed
        self._files: dict[Path, OffsetsFile] = {}

    # --- start ----------------------------------------------------------------------------------------

    def recovery_points(self, directory: Path) -> dict[TopicPartition, int]:
        """Read the recovery points checkpointed by the previous run.

        :raises StorageError: if the file is invalid. The message includes the file name and line number.
        """
        return self._read(directory, RECOVERY_POINT_FILE, _REBUILD)

    def start_offsets(self, directory: Path) -> dict[TopicPartition, int]:
        """Read the checkpointed log start offsets. Only logs that start in the middle of a segment have an entry.

        :raises StorageError: if the file is invalid. The message includes the file name and line number.
        """
        return self._read(directory, LOG_START_OFFSET_FILE, _RESTORE)

    def first_dirty_offsets(self, directory: Path) -> dict[TopicPartition, int] | None:
        """Read each log's first dirty offset, which marks the end of the compacted section. Return None if the checkpoint file is
        corrupt.
        """
        try:
            return self._file(directory, CLEANER_OFFSET_FILE).read()
        except StorageError as error:
            # Without a valid checkpoint, the logs are treated as entirely dirty. This causes extra cleaner work but no data loss.
            _log.warning("%s", error)
            return None

    def high_watermarks(self, directory: Path) -> dict[TopicPartition, int]:
        """Read the high watermarks that were checkpointed before the broker restarted.

        :raises StorageError: if the file is invalid. The message includes the file name and line number.
        """
        return self._read(directory, HIGH_WATERMARK_FILE, _REBUILD)

    def _read(self, directory: Path, name: str, advice: str) -> dict[TopicPartition, int]:
        try:
            return self._file(directory, name).read()
        except StorageError as error:
            raise StorageError(advice.format(error=error)) from error

    # --- write ----------------------------------------------------------------------------------------

    def write_recovery_points(self) -> None:
        """Checkpoint the recovery points. Also checkpoint the first dirty offsets, because truncations and deletions may have
        changed them.
        """
        for directory in self._directories.live:
            self._write_recovery_points(directory)
            self.write_first_dirty_offsets(directory)

    def _write_recovery_points(self, directory: Path, then: Callable[[], None] | None = None) -> None:
        recovery_points = {log.topic_partition: log.recovery_point for log in self._logs.with_checkpoints(directory)}
        self._file(directory, RECOVERY_POINT_FILE).write(recovery_points, then)

    def write_first_dirty_offsets(self, directory: Path, then: Callable[[], None] | None = None) -> None:
        """Checkpoint the first dirty offset of each log in a log directory."""
        logs = self._logs.with_checkpoints(directory)
        offsets = {log.topic_partition: log.first_dirty_offset for log in logs if log.first_dirty_offset is not None}
        self._file(directory, CLEANER_OFFSET_FILE).write(offsets, then)

    def write_start_offsets(self) -> None:
        """Write the log start offsets that cannot be derived from segment file names."""
        for directory in self._directories.live:
            logs = self._logs.with_checkpoints(directory)
            starts = {log.topic_partition: log.log_start_offset for log in logs if log.starts_inside_segment}
            self._file(directory, LOG_START_OFFSET_FILE).write(starts)

    def write_high_watermarks(self, high_watermarks: Mapping[TopicPartition, int]) -> None:
        """Write each partition's high watermark to the checkpoint file in its log directory."""
        for directory in self._directories.live:
            if len(self._directories.paths) == 1:
                own = dict(high_watermarks)
            else:
                here = {log.topic_partition for log in self._logs.with_checkpoints(directory)}
                own = {tp: offset for tp, offset in high_watermarks.items() if tp in here}
            self._file(directory, HIGH_WATERMARK_FILE).write(own)

    def correct(self, log: Log) -> None:
        """Rewrite any checkpoint file in which this log's offset is too high. A checkpointed offset can be too high after a truncation, or
        when a new log reuses a deleted log's name.
        """
        if self._file(log.log_dir, RECOVERY_POINT_FILE).highest(log.topic_partition) > log.recovery_point:
            self._gate.shut(log)
            self._write_recovery_points(log.log_dir, partial(self._gate.open, log))
        if self._file(log.log_dir, CLEANER_OFFSET_FILE).highest(log.topic_partition) > (log.first_dirty_offset or 0):
            self._gate.shut(log)
            self.write_first_dirty_offsets(log.log_dir, partial(self._gate.open, log))

    def when_written(self, then: Callable[[], None]) -> None:
        """Call ``then`` once no checkpoint write is in progress, possibly before this method returns."""
        left = len(self._files) + 1

        def written() -> None:
            nonlocal left
            left -= 1
            if not left:
                then()

        for file in list(self._files.values()):
            file.when_written(written)
        written()

    def _file(self, directory: Path, name: str) -> OffsetsFile:
        path = directory / name
        file = self._files.get(path)
        if file is None:
            file = self._files[path] = OffsetsFile(self._storage, path, partial(self._write_failed, path))
        return file

    def _write_failed(self, path: Path, error: OSError) -> None:
        why = f"{path}: {error.strerror or error}"
        if is_temporary(error):
            _log.warning("%s", why)
        else:
            # Mark the whole log directory as failed, because its logs cannot be recovered without the checkpoint files.
            self._failed(path.parent, why)
