"""Moves live replicas between log directories (KIP-113, KIP-858).

The replica is copied in chunks, one per event loop iteration. Records appended during the move are copied too. Once the copy has caught up,
the broker flushes it, reports the new directory to the controller, and replaces the original replica with the copy. The old files are
deleted later. A move interrupted by a shutdown resumes at the next startup.
"""

import logging
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Final

from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.log.disk.storage import StorageError
from kafkalab.engine.record.batch import read_header
from kafkalab.engine.replica.assignments import DirectoryReports

if TYPE_CHECKING:
    from kafkalab.engine.common.time import Clock, Timer
    from kafkalab.engine.log.manager.manager import LogManager
    from kafkalab.engine.log.partition.log import Log
    from kafkalab.engine.replica.partition import HostedPartition
    from kafkalab.engine.replica.quota import ReplicationQuota

log = logging.getLogger(__name__)

SLICE_BYTES: Final = 512 * 1024
"""The number of bytes to copy per step. A step takes about 2 ms, which is short enough not to delay requests."""


class _Move:
    __slots__ = ("copy", "is_recorded", "timer")

    def __init__(self, copy: Log) -> None:
        self.copy = copy
        self.timer: Timer | None = None
        self.is_recorded = False
        """Whether the controller has recorded the replica's new log directory."""


class LogDirMoves:
    """Moves replicas between a broker's log directories."""

    def __init__(
        self,
        *,
        clock: Clock,
        log_manager: LogManager,
        assignments: DirectoryReports,
        on_moved: Callable[[HostedPartition], None],
        quota: ReplicationQuota,
    ) -> None:
        self._clock = clock
        self._log_manager = log_manager
        self._assignments = assignments
        self._on_moved = on_moved
        self._quota = quota
        self._moves: dict[HostedPartition, _Move] = {}
        self._is_closed = False

    def __len__(self) -> int:
        return len(self._moves)

    def start(self, partition: HostedPartition, directory: Path) -> None:
        """Start moving a replica to ``directory``. Do nothing if the replica is already there or is already being moved there.

        :raises StorageError: if the future replica cannot be created.
        :raises ApiError: if the future replica from a previous move cannot be deleted.
        """
        move = self._moves.get(partition)
        if move is not None and move.copy.log_dir == directory:
            return
        self.cancel(partition, drop=True)
        if partition.log.log_dir != directory:
            self._begin(partition, self._log_manager.create_future(partition.topic_partition, directory))

    def resume(self, partition: HostedPartition) -> None:
        """Resume moving a replica between log directories, if a future replica was found at startup."""
        copy = self._log_manager.future(partition.topic_partition)
        if copy is None or partition in self._moves:
            return
        try:
            _truncate_to_match(partition.log, copy)
        except (ApiError, OSError) as error:
            log.warning("cannot resume copying %s to %s: %s", partition.topic_partition, copy.directory, error)
            return
        self._begin(partition, copy)

    def cancel(self, partition: HostedPartition, *, drop: bool = False) -> None:
        """Cancel a replica's move. With ``drop``, also delete the future replica.

        :raises ApiError: if the future replica cannot be deleted.
        """
        move = self._moves.pop(partition, None)
        partition.future_log = None
        if move is None:
            return
        if move.timer is not None:
            move.timer.cancel()
        self._assignments.forget((partition.topic_id, partition.topic_partition.partition))
        if drop:
            self._log_manager.drop_future(partition.topic_partition)

    def directory_failed(self, directory: Path) -> None:
        """Cancel all moves from or to a failed directory."""
        for partition, move in list(self._moves.items()):
            if directory in (move.copy.log_dir, partition.log.log_dir):
                self.cancel(partition)

    def close(self) -> None:
        """Stop all moves. The future replicas are kept, and the moves resume at the next startup."""
        self._is_closed = True
        for partition in list(self._moves):
            self.cancel(partition)

    # --- copying ------------------------------------------------------------------------------------

    def _begin(self, partition: HostedPartition, copy: Log) -> None:
        log.info("moving replica %s to %s", partition.topic_partition, copy.log_dir)
        move = self._moves[partition] = _Move(copy)
        partition.future_log = copy
        self._arm(partition, move)

    def _arm(self, partition: HostedPartition, move: _Move) -> None:
        # Throttle to replica.alter.log.dirs.io.max.bytes.per.second.
        move.timer = self._clock.call_later(self._quota.wait_ms(), partial(self._step, partition, move))

    def _is_current(self, partition: HostedPartition, move: _Move) -> bool:
        return not self._is_closed and self._moves.get(partition) is move

    def _step(self, partition: HostedPartition, move: _Move) -> None:
        move.timer = None
        if self._log_manager.append_gate.hold((move.copy,), partial(self._continue_move, partition, move)):
            return
        try:
            if self._copy_slice(partition.log, move.copy):
                self._arm(partition, move)
            elif move.is_recorded:
                self._promote(partition, move)
            else:
                move.copy.flush(partial(self._flushed, partition, move))
        except (ApiError, StorageError, OSError) as error:
            # The replica remains in its current directory. If a disk has failed, the log manager has already taken the affected directory
            # offline.
            log.error("could not move replica %s to %s: %s", partition.topic_partition, move.copy.log_dir, error)
            self.cancel(partition)

    def _continue_move(self, partition: HostedPartition, move: _Move) -> None:
        if self._is_current(partition, move):
            self._arm(partition, move)

    def _copy_slice(self, replica: Log, copy: Log) -> bool:
        """Copy the next chunk of records to the future replica. Return False if there is nothing left to copy."""
        position = copy.log_end_offset
        if position < replica.log_start_offset:
            # The source replica has already deleted all the records that we have copied. Restart the copy at the source's log start offset.
            copy.truncate_fully_and_start_at(replica.log_start_offset)
            position = copy.log_end_offset
        if position >= replica.log_end_offset:
            return False
        batches = replica.read(position, SLICE_BYTES)
        base_offset = read_header(batches).base_offset
        if base_offset < position and copy.log_start_offset == position:
            # Records were deleted, so the log start offset now falls in the middle of a batch. Only whole batches can be copied, so restart
            # the copy at the batch's base offset.
            copy.truncate_fully_and_start_at(base_offset)
        copy.append_as_follower(batches)
        self._quota.record(len(batches))
        return True

    def _flushed(self, partition: HostedPartition, move: _Move, refusal: ApiError | None) -> None:
        if refusal is not None or not self._is_current(partition, move):
            # The flush failed, or this move has been cancelled or superseded. Flush errors are handled by the log manager.
            return
        directory_id = self._log_manager.directories.id_of(move.copy.log_dir)
        if directory_id is None:
            self._recorded(partition, move)
        else:
            replica = (partition.topic_id, partition.topic_partition.partition)
            self._assignments.report(replica, directory_id, partial(self._recorded, partition, move))

    def _recorded(self, partition: HostedPartition, move: _Move) -> None:
        if self._is_current(partition, move):
            move.is_recorded = True
            # Copy any newly appended records. Once nothing is left to copy, the future replica replaces the source replica.
            self._step(partition, move)

    def _promote(self, partition: HostedPartition, move: _Move) -> None:
        assert move.copy.log_end_offset == partition.log.log_end_offset, "only a complete copy replaces its replica"
        # Advance the future replica's log start offset, so that records deleted during the move do not reappear.
        move.copy.increment_log_start_offset(partition.log.log_start_offset)
        partition.log = self._log_manager.promote_future(partition.topic_partition)
        del self._moves[partition]
        partition.future_log = None
        log.info("moved replica %s to %s", partition.topic_partition, partition.log.log_dir)
        self._on_moved(partition)


def _truncate_to_match(replica: Log, copy: Log) -> None:
    """Truncate a future replica that was found at startup, keeping only the records that match the source replica."""
    while (epoch := copy.latest_epoch) >= 0:
        known, end_offset = replica.end_offset_for_epoch(epoch)
        if known == epoch:
            copy.truncate_to(min(copy.log_end_offset, max(end_offset, copy.log_start_offset)))
            return
        own_end = copy.end_offset_for_epoch(known)[1] if known >= 0 else -1
        if not copy.log_start_offset < own_end < copy.log_end_offset:
            break
        copy.truncate_to(own_end)
    copy.truncate_fully_and_start_at(replica.log_start_offset)
