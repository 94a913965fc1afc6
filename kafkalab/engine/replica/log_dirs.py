"""The contents of a broker's log directories (DescribeLogDirs)."""

from collections.abc import Callable
from typing import TYPE_CHECKING, NamedTuple

from kafkalab.engine.common.errors import Errors

if TYPE_CHECKING:
    from kafkalab.engine.common.ids import TopicPartition
    from kafkalab.engine.log.manager.manager import LogManager


class ReplicaInfo(NamedTuple):
    """A replica, or a future replica that is moving to this directory."""

    key: tuple[str, int]
    size_bytes: int
    offset_lag: int
    """How far the replica is behind, in offsets. A future replica is compared with the current replica, and a current replica is compared
    with the high watermark. The value is -1 if the log is not in use.
    """
    is_future: bool


class LogDirInfo(NamedTuple):
    """A log directory. The sizes refer to its disk, and are -1 if unknown."""

    path: str
    error: Errors
    replicas: list[ReplicaInfo]
    total_bytes: int
    usable_bytes: int
    is_cordoned: bool
    """Whether the directory is excluded from new replica placement."""


def describe_log_dirs(manager: LogManager, high_watermark: Callable[[TopicPartition], int | None]) -> list[LogDirInfo]:
    """Describe every directory in ``log.dirs``. Failed directories are listed without their contents."""
    found = []
    for path in manager.directories.paths:
        if path in manager.directories.failures:
            found.append(LogDirInfo(str(path.absolute()), Errors.KAFKA_STORAGE_ERROR, [], -1, -1, False))
            continue
        replicas = []
        for log in manager.logs():
            if log.log_dir == path:
                committed = high_watermark(log.topic_partition)
                lag = -1 if committed is None else max(committed - log.log_end_offset, 0)
                replicas.append(ReplicaInfo(log.topic_partition, log.size_bytes, lag, False))
        for copy in manager.futures():
            if copy.log_dir == path:
                current = manager.get(copy.topic_partition)
                lag = -1 if current is None else current.log_end_offset - copy.log_end_offset
                replicas.append(ReplicaInfo(copy.topic_partition, copy.size_bytes, lag, True))
        total_bytes, usable_bytes = manager.space(path)
        is_cordoned = path in manager.directories.cordoned
        found.append(LogDirInfo(str(path.absolute()), Errors.NONE, replicas, total_bytes, usable_bytes, is_cordoned))
    return found
