"""Writes a new metadata snapshot when the log has grown enough since the previous snapshot, or when enough time has passed.

Every node writes its own snapshots. The metadata image is first copied, which is cheap. Its records are then written a few at a time, so
that other work is not delayed.

KafkaLab also writes a snapshot after a large number of partition changes, which Kafka does not. A cluster restart changes each partition up
to six times. If snapshots were triggered only by Kafka's 20 MB threshold, these changes would accumulate over several restarts, and each
startup would have more records to replay.
"""

import logging
from collections.abc import Iterator
from itertools import islice
from typing import Final, Protocol

from kafkalab.engine.common.time import Alarm, Clock
from kafkalab.engine.metadata.image import METADATA_VERSION_FEATURE, MetadataDelta, MetadataImage
from kafkalab.engine.metadata.image_writer import image_records
from kafkalab.engine.metadata.loader import MetadataLoader
from kafkalab.engine.metadata.record_versions import encode_for
from kafkalab.engine.protocol.metadata_records import MetadataRecord
from kafkalab.engine.raft.snapshot_records import RECORDS_PER_BATCH_MAX, SnapshotWriter
from kafkalab.engine.raft.snapshot_store import SnapshotId

log = logging.getLogger(__name__)

PARTITION_CHANGES_MIN: Final = 2_000
"""The minimum number of partition changes needed to trigger a snapshot. Below this number a snapshot is not worthwhile, because replaying
the changes takes only tens of milliseconds.
"""
CHANGES_PER_PARTITION: Final = 5
"""The average number of changes per partition that is required to trigger a snapshot. At that point, a snapshot is much smaller than the
log that it replaces.
"""
SETTLED_MS: Final = 1_000
"""How long to wait after the last partition change before writing a snapshot. The delay keeps the snapshot from slowing down a failover or
the log replay at startup.
"""


class SnapshotTarget(Protocol):
    """The Raft interface for storing snapshots."""

    def create_snapshot(self, snapshot_id: SnapshotId, *, last_contained_ms: int) -> SnapshotWriter | None:
        """Start writing a snapshot. Return None if a newer snapshot already exists."""


class SnapshotGenerator:
    """A metadata publisher that writes snapshots. It should be registered after all other publishers."""

    def __init__(
        self,
        loader: MetadataLoader,
        target: SnapshotTarget,
        *,
        node_id: int,
        clock: Clock,
        max_bytes: int,
        max_interval_ms: int,
    ) -> None:
        """A snapshot is written once the log has grown by ``max_bytes`` or ``max_interval_ms`` has elapsed. An interval of 0 disables
        time-based snapshots.
        """
        self._loader: Final = loader
        self._target: Final = target
        self._node_id: Final = node_id
        self._clock: Final = clock
        self._max_bytes: Final = max_bytes
        self._max_interval_ms: Final = max_interval_ms
        self._last_ms = clock.now_ms()
        self._snapshots_read = loader.snapshots_read
        self._partition_changes = 0
        self._partition_changed_ms = self._last_ms
        self._writer: SnapshotWriter | None = None
        self._timer = Alarm(clock)

    @property
    def is_writing(self) -> bool:
        """Whether a snapshot is being written."""
        return self._writer is not None

    def stop(self) -> None:
        """Stop generating snapshots, and delete the partially written snapshot, if any."""
        writer = self._writer
        self.abandon()
        if writer is not None:
            writer.discard()

    def abandon(self) -> None:
        """Stop writing, and leave the files as they are."""
        self._timer.cancel()
        self._writer = None

    def publish(self, delta: MetadataDelta, image: MetadataImage) -> None:
        """Handle a change to the image, which may trigger a snapshot."""
        if self._snapshots_read != self._loader.snapshots_read:
            # This node has just loaded a snapshot from the leader. Reset the timer and the change counter, which determine when the next
            # snapshot is due.
            self._snapshots_read = self._loader.snapshots_read
            self._last_ms = self._clock.now_ms()
            self._partition_changes = 0
            self.stop()
            return
        if delta.changed_partitions:
            self._partition_changes += len(delta.changed_partitions)
            self._partition_changed_ms = self._clock.now_ms()
        if self._writer is not None or self._loader.in_transaction or METADATA_VERSION_FEATURE not in image.features:
            return
        if self._loader.bytes_since_snapshot >= self._max_bytes:
            self._begin(image, f"the metadata log grew by {self._loader.bytes_since_snapshot} bytes")
        elif self._max_interval_ms and self._clock.now_ms() - self._last_ms >= self._max_interval_ms:
            self._begin(image, f"{self._max_interval_ms} ms have passed since the last snapshot")
        elif self._has_many_partition_changes(image):
            self._begin(image, f"partitions changed {self._partition_changes} times since the last snapshot")

    def _has_many_partition_changes(self, image: MetadataImage) -> bool:
        return (
            self._partition_changes >= PARTITION_CHANGES_MIN
            and self._clock.now_ms() - self._partition_changed_ms >= SETTLED_MS
            and self._partition_changes >= CHANGES_PER_PARTITION * sum(len(topic.partitions) for topic in image.topics_by_id.values())
        )

    def _begin(self, image: MetadataImage, why: str) -> None:
        self._loader.bytes_since_snapshot = self._partition_changes = 0
        self._last_ms = self._clock.now_ms()
        snapshot_id = SnapshotId(epoch=image.epoch, end_offset=image.offset + 1)
        try:
            self._writer = self._target.create_snapshot(snapshot_id, last_contained_ms=image.timestamp_ms)
        except OSError as error:
            self._failed(snapshot_id, error)
            return
        if self._writer is not None:
            log.info("Node %d is writing snapshot %s: %s", self._node_id, snapshot_id, why)
            frozen = image.copy()
            self._later(image_records(frozen), frozen.features[METADATA_VERSION_FEATURE])

    def _later(self, records: Iterator[MetadataRecord], metadata_version: int) -> None:
        self._timer.set(0.0, lambda: self._write_chunk(records, metadata_version))

    def _write_chunk(self, records: Iterator[MetadataRecord], metadata_version: int) -> None:
        writer = self._writer
        assert writer is not None, "the timer runs only while a snapshot is written"
        if not writer.file.is_open:
            # Stop writing. The file was discarded because a newer snapshot was fetched from the leader.
            self._writer = None
            return
        try:
            values = [encode_for(record, metadata_version) for record in islice(records, RECORDS_PER_BATCH_MAX)]
            if values:
                writer.append(values)
                self._later(records, metadata_version)
            else:
                writer.freeze(lambda error: self._on_frozen(writer, error))
        except OSError as error:
            self._failed(writer.snapshot_id, error)

    def _on_frozen(self, writer: SnapshotWriter, error: OSError | None) -> None:
        if writer is not self._writer:
            return
        self._writer = None
        if error is not None:
            writer.discard()
            self._failed(writer.snapshot_id, error)
        else:
            log.info("Node %d wrote snapshot %s, %d bytes", self._node_id, writer.snapshot_id, writer.file.size_bytes)

    def _failed(self, snapshot_id: SnapshotId, error: OSError) -> None:
        log.error("Node %d could not write snapshot %s: %s", self._node_id, snapshot_id, error.strerror or error)
        self.stop()
