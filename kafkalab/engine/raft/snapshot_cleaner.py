"""Deletes old snapshots, along with the preceding log segments, when the retention time or size limit is exceeded (KIP-630)."""

import logging
from collections.abc import Callable
from typing import Final

from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.common.time import Alarm, Clock
from kafkalab.engine.raft.snapshot_records import CorruptMetadataSnapshot, SnapshotReader
from kafkalab.engine.raft.snapshot_store import SnapshotId
from kafkalab.engine.raft.snapshotted_log import SnapshottedLog
from kafkalab.engine.raft.voter_history import VoterHistory

log = logging.getLogger(__name__)

CLEAN_INTERVAL_MS: Final = 60_000.0


class SnapshotCleaner:
    """Enforces metadata log retention once a minute. The latest snapshot is always kept."""

    def __init__(
        self, metadata_log: SnapshottedLog, *, history: VoterHistory, clock: Clock, retention_bytes: int, retention_ms: int
    ) -> None:
        """``retention_bytes`` applies to the log and the snapshots together. For both limits, -1 means unlimited."""
        self._log = metadata_log
        self._history = history
        self._clock = clock
        self._retention_bytes = retention_bytes
        self._retention_ms = retention_ms
        self._timer = Alarm(clock)

    def start(self) -> None:
        """Start the timer."""
        if self._log.snapshots is not None:
            self._timer.set(CLEAN_INTERVAL_MS, self._check)

    def stop(self) -> None:
        """Stop the timer."""
        self._timer.cancel()

    def _check(self) -> None:
        self.start()
        try:
            self.clean()
        except (OSError, ApiError) as error:
            log.error("Could not delete old metadata snapshots: %s", error)

    def clean(self) -> None:
        """Delete all snapshots and segments that exceed the limits.

        :raises OSError: when the disk fails.
        :raises ApiError: when the beginning of the log cannot be deleted.
        """
        snapshots = self._log.snapshots
        if snapshots is None:
            return
        if self._retention_bytes >= 0:
            sizes = {snapshot_id: snapshots.size_bytes(snapshot_id) for snapshot_id in snapshots.ids}

            def is_too_much(_: SnapshotId) -> bool:
                return self._log.size_bytes + sum(sizes[snapshot_id] for snapshot_id in snapshots.ids) > self._retention_bytes

            self._clean_while(is_too_much)
        if self._retention_ms >= 0:

            def is_too_old(snapshot_id: SnapshotId) -> bool:
                try:
                    contained_ms = SnapshotReader(snapshots, snapshot_id).last_contained_ms()
                except CorruptMetadataSnapshot:
                    # Treat a corrupt snapshot as expired, since it is unusable anyway.
                    return True
                return self._clock.wall_ms() - contained_ms > self._retention_ms

            self._clean_while(is_too_old)

    def _clean_while(self, is_expired: Callable[[SnapshotId], bool]) -> None:
        snapshots = self._log.snapshots
        assert snapshots is not None, "there is something to clean"
        while len(snapshots.ids) > 1:
            oldest, following = snapshots.ids[:2]
            if not is_expired(oldest) or not self._log.delete_before(following):
                return
            self._history.forget_before(self._log.log_start_offset)
            log.info("Deleted snapshot %s; the metadata log now starts at offset %d", oldest, self._log.log_start_offset)
