"""Creates, locks and releases a cluster's directories."""

import errno
import shutil
from pathlib import Path
from typing import Final

from kafkalab.cluster.data_dir.kafka_folder import find_kafka_node, log_kafka_node
from kafkalab.cluster.errors import DataDirInUse, HostError
from kafkalab.cluster.plan.layout import ClusterPlan
from kafkalab.cluster.temporary_directory import OwnedTemporaryDirectory, keep_directory
from kafkalab.common.texts import translatable
from kafkalab.engine.log.disk.dir_lock import WINDOW, DirLock, DirLocked

FREE_BYTES_MIN: Final = 8 << 20
"""The minimum free disk space: enough for the initial files of new nodes and a few thousand records."""
HOST_LOCK_FILE: Final = ".kafkalab.lock"
"""The lock file that KafkaLab creates when its data directory is an Apache Kafka log directory. Kafka ignores this file."""


class ClusterDirectories:
    """Owns the lock on a cluster's data directory, and the cluster's temporary directories."""

    def __init__(self) -> None:
        self._dir_lock: DirLock | None = None
        self._temporary_directories: list[OwnedTemporaryDirectory] = []

    def make_temporary(self) -> Path:
        try:
            directory = OwnedTemporaryDirectory()
        except OSError as e:
            text = translatable("Cannot create a temporary directory: {error}. Free some space, or set TMPDIR to another directory.")
            raise HostError(text.format(error=e.strerror or e)) from e
        self._temporary_directories.append(directory)
        return directory.path

    def lock(self, data_dir: Path, *, is_kept: bool, has_window: bool) -> ClusterPlan | None:
        """Create and lock the data directory. If Apache Kafka wrote the directory, return the layout of its node."""
        note = WINDOW if has_window else ""
        try:
            data_dir.mkdir(parents=True, exist_ok=True)
            self._dir_lock = DirLock(data_dir, note)
            if is_kept:
                keep_directory(data_dir)
            left_by_kafka = find_kafka_node(data_dir)
            log_kafka_node(data_dir, left_by_kafka)
            if left_by_kafka is not None:
                # Switch to a separate lock file, because the node itself has to acquire the regular directory lock.
                node_lock, self._dir_lock = self._dir_lock, DirLock(data_dir, note, HOST_LOCK_FILE)
                node_lock.release()
        except DirLocked as e:
            raise DataDirInUse(str(data_dir), e.pid, has_window=e.note == WINDOW) from e
        except OSError as e:
            if e.errno == errno.ENOSPC:
                raise _disk_full_error(data_dir, 0) from e
            if data_dir.is_file():
                raise HostError(translatable("{path} is a file. Choose a directory for the data.").format(path=data_dir)) from e
            raise HostError(
                translatable(
                    "The data directory {path} cannot be used: {error}. Change its permissions or choose another directory."
                ).format(path=data_dir, error=e.strerror or e)
            ) from e
        if (free_bytes := shutil.disk_usage(data_dir).free) < FREE_BYTES_MIN:
            raise _disk_full_error(data_dir, free_bytes)
        return left_by_kafka

    def close(self) -> None:
        """Release the lock, and delete the temporary directories."""
        if self._dir_lock is not None:
            self._dir_lock.release()
        for directory in self._temporary_directories:
            directory.close()


def _disk_full_error(data_dir: Path, free_bytes: int) -> HostError:
    return HostError(
        translatable(
            "The disk that contains the data directory {path} is full ({size} kB free). Free some space or choose another directory."
        ).format(path=data_dir, size=free_bytes // 1000)
    )
