"""The metadata log together with its snapshots.

A log that starts above offset 0 needs a snapshot that covers the earlier records. The following invariants apply:

* The log always retains all records after the second most recent snapshot (KIP-630).
* If a snapshot extends past the end of the log, it replaces the log. A follower fetches such a snapshot when it needs records that the
  leader has deleted.
* An unreadable snapshot is ignored, unless the log depends on it. In that case the node fails to start.
"""

import logging
from collections.abc import Callable, Sequence
from typing import Final

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.log.disk.storage import StorageError
from kafkalab.engine.raft.metadata_log import Appended, ReplicaLog
from kafkalab.engine.raft.snapshot_records import ControlRecord, CorruptMetadataSnapshot, SnapshotReader, SnapshotWriter
from kafkalab.engine.raft.snapshot_store import SnapshotFile, SnapshotId, SnapshotStore

log = logging.getLogger(__name__)

_REMEDY: Final = "Restore the snapshot, or move {} elsewhere so that the node fetches all metadata from the quorum"


class SnapshottedLog:
    """The metadata log, plus the snapshots that cover the records before the log start offset."""

    def __init__(self, replica_log: ReplicaLog, snapshots: SnapshotStore | None = None) -> None:
        """Validate the log and its snapshots, and recover from any previous crash. If ``snapshots`` is None, snapshots are disabled.

        :raises StorageError: if the log needs a snapshot that is missing.
        """
        self._log: Final = replica_log
        self._snapshots: Final = snapshots
        if snapshots is not None:
            try:
                self._rename_corrupt(snapshots)
                self._check_start(snapshots)
                self.truncate_to_latest_snapshot()
            except OSError as error:
                raise StorageError(f"{snapshots.directory}: {error.strerror or error}") from error
            except ApiError as error:
                raise StorageError(f"{snapshots.directory}: {error.message}") from error

    def _rename_corrupt(self, snapshots: SnapshotStore) -> None:
        """Rename corrupt snapshots, newest first, until a valid snapshot is found. The node starts from that snapshot."""
        while (latest := snapshots.latest) is not None:
            try:
                SnapshotReader(snapshots, latest).verify()
            except CorruptMetadataSnapshot as corrupt:
                if latest.is_bootstrap:
                    raise
                self._check_can_start_without(snapshots, latest, corrupt)
                log.error("%s. Skipped the corrupt snapshot and renamed it to %s", corrupt, snapshots.set_aside(latest).name)
            else:
                return

    def _check_can_start_without(self, snapshots: SnapshotStore, latest: SnapshotId, corrupt: CorruptMetadataSnapshot) -> None:
        """Check that the node can start without the corrupt snapshot. If it cannot, raise an error and leave the file in place for an
        operator to examine.
        """
        start_offset = self._log.log_start_offset
        if start_offset > 0 and not any(other.end_offset >= start_offset for other in snapshots.ids if other != latest):
            raise StorageError(
                f"{corrupt}. The metadata log starts at offset {start_offset}, and no other snapshot covers the earlier records, "
                f"so the node cannot start. {_REMEDY.format(snapshots.directory)}"
            )

    def _check_start(self, snapshots: SnapshotStore) -> None:
        start_offset = self._log.log_start_offset
        latest = snapshots.latest
        if start_offset > 0 and (latest is None or latest.end_offset < start_offset):
            raise StorageError(
                f"the metadata log in {snapshots.directory} starts at offset {start_offset}, and no snapshot covers the earlier "
                f"records (the latest is {latest}), so the node cannot start. {_REMEDY.format(snapshots.directory)}"
            )
        for snapshot_id in snapshots.ids:
            if snapshot_id.end_offset >= start_offset:
                snapshots.remove_before(snapshot_id)
                break

    # --- the log -----------------------------------------------------------------------------------

    @property
    def log_start_offset(self) -> int:
        return self._log.log_start_offset

    @property
    def log_end_offset(self) -> int:
        return self._log.log_end_offset

    @property
    def size_bytes(self) -> int:
        """The total size of the log's segments."""
        return self._log.size_bytes

    @property
    def latest_epoch(self) -> int:
        """The epoch of the last record, whether that record is in the log or in a snapshot. The value is -1 if there are no records."""
        epoch = self._log.latest_epoch
        latest = self.latest_snapshot_id
        if epoch < 0 and latest is not None and latest.end_offset == self._log.log_end_offset:
            return latest.epoch
        return epoch

    @property
    def end_position(self) -> tuple[int, int]:
        """A tuple of the last record's epoch and the log end offset. When two logs are compared, the one with the larger tuple is more up
        to date.
        """
        return max(0, self.latest_epoch), self._log.log_end_offset

    def append_as_leader(self, data: bytes, leader_epoch: int, *, client: bool = True) -> Appended:
        return self._log.append_as_leader(data, leader_epoch, client=client)

    def append_as_follower(self, data: bytes) -> Appended:
        return self._log.append_as_follower(data)

    def read(self, offset: int, max_bytes: int, *, max_offset: int | None = None) -> bytes:
        return self._log.read(offset, max_bytes, max_offset=max_offset)

    def truncate_to(self, offset: int) -> object:
        return self._log.truncate_to(offset)

    def flush(self, done: Callable[[ApiError | None], None]) -> None:
        self._log.flush(done)

    def end_offset_for_epoch(self, epoch: int) -> tuple[int, int]:
        """Return the largest epoch less than or equal to ``epoch``, and its end offset. Return (-1, -1) if the log has not reached
        ``epoch``.
        """
        found = self._log.end_offset_for_epoch(epoch)
        if self._snapshots is not None:
            earliest = self._snapshots.earliest
            if found[0] < 0:
                if epoch == self.latest_epoch:
                    return epoch, self._log.log_end_offset
            elif earliest is not None and found == (epoch, earliest.end_offset):
                # The requested epoch predates the log, so use the epoch of the snapshot that precedes the log start offset.
                return earliest.epoch, earliest.end_offset
        return found

    # --- snapshots ---------------------------------------------------------------------------------

    @property
    def snapshots(self) -> SnapshotStore | None:
        """The snapshot store, or None if snapshots are disabled for this log."""
        return self._snapshots

    @property
    def latest_snapshot_id(self) -> SnapshotId | None:
        """The id of the newest snapshot, which may be the bootstrap snapshot. None if there are no snapshots."""
        return None if self._snapshots is None else self._snapshots.latest

    def has_snapshot(self, snapshot_id: SnapshotId) -> bool:
        """Whether the snapshot still exists."""
        return self._snapshots is not None and snapshot_id in self._snapshots

    def latest_snapshot(self) -> SnapshotReader | None:
        """Return a reader for the newest snapshot, or None if there are no snapshots."""
        latest = self.latest_snapshot_id
        return None if latest is None or self._snapshots is None else SnapshotReader(self._snapshots, latest)

    def snapshot_for_fetch(self, offset: int, last_fetched_epoch: int) -> SnapshotId | None:
        """Return the snapshot that a follower at ``offset`` must download first, or None if the follower can fetch directly from the log.

        ``last_fetched_epoch`` is the epoch of the follower's last record.
        """
        snapshots = self._snapshots
        if snapshots is None:
            return None
        latest, earliest = snapshots.latest, snapshots.earliest
        if latest is None or earliest is None or latest.is_bootstrap:
            return None
        start_offset = self._log.log_start_offset
        if offset == 0:
            # A follower with an empty log catches up faster from a snapshot.
            return latest
        if (
            offset < start_offset
            or (offset == start_offset and last_fetched_epoch != earliest.epoch)
            or last_fetched_epoch < earliest.epoch
        ):
            return latest
        return None

    def create_snapshot(
        self, snapshot_id: SnapshotId, *, last_contained_ms: int, wall_ms: int, controls: Sequence[ControlRecord] = ()
    ) -> SnapshotWriter | None:
        """Start a snapshot of committed records. Return None if the same or a newer snapshot already exists.

        :raises OSError: on a disk failure.
        """
        file = self._create(snapshot_id)
        if file is None:
            return None
        try:
            return SnapshotWriter(file, last_contained_ms=last_contained_ms, wall_ms=wall_ms, controls=controls)
        except OSError:
            file.discard()
            raise

    def _create(self, snapshot_id: SnapshotId) -> SnapshotFile | None:
        latest = self.latest_snapshot_id
        if self._snapshots is None or (latest is not None and snapshot_id <= latest) or snapshot_id.end_offset < self.log_start_offset:
            return None
        return self._snapshots.create(snapshot_id)

    def receive_snapshot(self, snapshot_id: SnapshotId) -> SnapshotFile | None:
        """Start receiving a snapshot from the leader. Return None if the snapshot contains no new records.

        :raises OSError: on a disk failure.
        """
        return self._create(snapshot_id) if self._is_beyond_log(snapshot_id) else None

    def _is_beyond_log(self, snapshot_id: SnapshotId) -> bool:
        return snapshot_id > SnapshotId(epoch=max(0, self._log.latest_epoch), end_offset=self._log.log_end_offset)

    def truncate_to_latest_snapshot(self) -> bool:
        """If the latest snapshot is ahead of the log, reset the log to start at the snapshot's end offset. Return whether the log was
        reset.

        :raises OSError: on a disk failure.
        :raises ApiError: if the log cannot be truncated.
        """
        snapshots, latest = self._snapshots, self.latest_snapshot_id
        if snapshots is None or latest is None or latest.is_bootstrap or not self._is_beyond_log(latest):
            return False
        self._log.truncate_fully_and_start_at(latest.end_offset)
        snapshots.remove_before(latest)
        return True

    def delete_before(self, snapshot_id: SnapshotId) -> bool:
        """Delete the log records and snapshots that precede the given snapshot. Return whether anything was deleted.

        :raises OSError: on a disk failure.
        :raises ApiError: if the log cannot be truncated.
        """
        snapshots = self._snapshots
        if snapshots is None or snapshot_id not in snapshots or snapshot_id.end_offset <= self._log.log_start_offset:
            return False
        self._log.increment_log_start_offset(snapshot_id.end_offset)
        # Only segments before the log start offset are deleted; retention by time and size does not apply to this log.
        self._log.delete_old_segments(snapshot_id.end_offset)
        snapshots.remove_before(snapshot_id)
        return True

    def snapshot_chunk(self, snapshot_id: SnapshotId, position: int, max_bytes: int) -> tuple[int, bytes]:
        """Return the snapshot's total size and the requested chunk.

        :raises ApiError: SNAPSHOT_NOT_FOUND or POSITION_OUT_OF_RANGE.
        """
        snapshots = self._snapshots
        # The bootstrap snapshot is local to each node and is never sent to other nodes.
        if snapshots is None or snapshot_id not in snapshots or snapshot_id.is_bootstrap:
            raise ApiError(Errors.SNAPSHOT_NOT_FOUND, f"There is no snapshot {snapshot_id}")
        try:
            size = snapshots.size_bytes(snapshot_id)
            if not 0 <= position < size:
                raise ApiError(
                    Errors.POSITION_OUT_OF_RANGE, f"Snapshot {snapshot_id} has {size} bytes, position {position} is out of range"
                )
            return size, snapshots.read(snapshot_id, position, max_bytes)
        except OSError as error:
            log.error("Could not read snapshot %s: %s", snapshot_id, error)
            raise ApiError(Errors.SNAPSHOT_NOT_FOUND, f"Snapshot {snapshot_id} cannot be read") from error
