"""The high watermark checkpoint (``replication-offset-checkpoint``). It provides each replica's initial high watermark at startup."""

import logging
from collections.abc import Iterable
from typing import TYPE_CHECKING

from kafkalab.engine.log.disk.storage import StorageError

if TYPE_CHECKING:
    from kafkalab.engine.common.ids import TopicPartition
    from kafkalab.engine.log.manager.manager import LogManager
    from kafkalab.engine.replica.partition import HostedPartition

log = logging.getLogger(__name__)


class HighWatermarkCheckpoint:
    """Reads and writes a broker's high watermark checkpoint."""

    def __init__(self, node_id: int, log_manager: LogManager) -> None:
        self._node_id = node_id
        self._log_manager = log_manager
        self._written: dict[TopicPartition, int] = {}
        self._offline: dict[TopicPartition, int] = {}
        """The high watermarks of replicas that went offline after a storage error. Each entry is kept until the replica is reopened."""

    def load(self) -> None:
        """Read the checkpoint written before the broker restarted."""
        self._written = dict(self._log_manager.read_high_watermarks())

    def take(self, tp: TopicPartition) -> int:
        """Return the initial high watermark for a replica that is being opened."""
        return self._offline.pop(tp, self._written.get(tp, 0))

    def keep(self, partition: HostedPartition) -> None:
        """Save the high watermark of a replica that went offline after a storage error."""
        self._offline[partition.topic_partition] = partition.high_watermark

    def forget(self, tp: TopicPartition) -> None:
        """Drop the high watermark of a deleted replica."""
        self._offline.pop(tp, None)

    def write(self, partitions: Iterable[HostedPartition]) -> None:
        """Write the high watermarks of all replicas, if any has changed."""
        marks = dict(self._offline)
        marks.update((partition.topic_partition, partition.high_watermark) for partition in partitions)
        if marks == self._written:
            return
        try:
            self._log_manager.write_high_watermarks(marks)
        except (OSError, StorageError) as e:
            log.error("broker %d: could not write the high watermark checkpoint: %s", self._node_id, e)
        else:
            self._written = marks
