"""Opens and checks a node's metadata log and its snapshots."""

import logging
from pathlib import Path
from typing import Final

from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.common.ids import METADATA_PARTITION, METADATA_TOPIC_ID
from kafkalab.engine.common.time import Clock
from kafkalab.engine.log.config import LogConfig
from kafkalab.engine.log.disk.storage import Storage, StorageError
from kafkalab.engine.log.partition.log import Log
from kafkalab.engine.raft.quorum_state_store import FileQuorumStateStore, QuorumStateError
from kafkalab.engine.raft.snapshot_store import SnapshotStore
from kafkalab.engine.raft.snapshotted_log import SnapshottedLog
from kafkalab.engine.record.batch import iter_headers

_log = logging.getLogger(__name__)

BATCH_BYTES_MAX: Final = 2**31 - 1
"""Effectively unlimited, because the Raft layer controls its own batch size."""
_READ_BYTES: Final = 1 << 20


def open_metadata_log(metadata_dir: Path, config: BrokerConfig, clock: Clock, storage: Storage) -> tuple[Log, SnapshottedLog]:
    """Open the metadata log. Return the plain log and the snapshot-aware wrapper that Raft uses.

    :raises StorageError: if the files are unreadable or inconsistent.
    """
    directory = metadata_dir / str(METADATA_PARTITION)
    # Tests can use the internal config to get smaller segments.
    segment_bytes = config.get("internal.metadata.log.segment.bytes") or config.get_int("metadata.log.segment.bytes")
    settings = {
        # Disable normal retention. Metadata log segments are deleted once a snapshot covers them, regardless of their age or size.
        "retention.ms": "-1",
        "retention.bytes": "-1",
        "max.message.bytes": str(BATCH_BYTES_MAX),
        "segment.bytes": str(segment_bytes),
        "segment.ms": str(config.get_int("metadata.log.segment.ms")),
        "file.delete.delay.ms": str(config.get_int("log.segment.delete.delay.ms")),
    }
    log = Log.open(
        directory,
        METADATA_PARTITION,
        LogConfig.from_map(settings),
        clock,
        storage=storage,
        # Validate the entire metadata log at every startup. The log is small, and all other state depends on it.
        recovery_point=0,
        clean=False,
        topic_id=METADATA_TOPIC_ID,
    )
    if log.recovery_kept_files:
        _log.warning(
            "truncated the damaged metadata log %s to offset %d and saved the %d removed bytes in %s",
            directory,
            log.log_end_offset,
            log.recovery_truncated_bytes,
            ", ".join(path.name for path in log.recovery_kept_files),
        )
    if log.is_new:
        # Sync the topic id to disk now, while the node is idle, so that the sync does not delay the first append.
        try:
            log.sync_topic_id()
        except ApiError as error:
            raise StorageError(f"{directory}: {error.message}") from error
    wrong_from = _out_of_order_from(log)
    if wrong_from is not None:
        kept = log.back_up_from(wrong_from)
        _log.warning(
            "%s is corrupt: offsets or leader epochs are out of order at offset %d. Moving the rest of the log to %s",
            directory,
            wrong_from,
            ", ".join(path.name for path in kept),
        )
        log.truncate_to(wrong_from)
    _check_last_epoch(log, storage, directory)
    return log, SnapshottedLog(log, SnapshotStore(storage, directory))


def _out_of_order_from(log: Log) -> int | None:
    """Return the first offset at which the log has an offset gap or a decreasing leader epoch. Return None if the log is in order.

    The metadata log is never compacted, so either condition indicates corruption. The batch checksum cannot detect this, because it covers
    neither the base offset nor the epoch.

    Corruption could raise an epoch number in a controller's log, which would make that log look like the most up-to-date one. The
    controller would then win the election and force all other nodes to truncate committed records.
    """
    offset, epoch = log.log_start_offset, 0
    last_offset, epoch_before_last = offset, 0
    while offset < log.log_end_offset:
        start = offset
        for _, header in iter_headers(log.read(offset, _READ_BYTES)):
            if header.base_offset > offset or header.partition_leader_epoch < 0:
                return offset
            if header.partition_leader_epoch < epoch:
                # Either this batch or the previous batch is corrupt. Assume that it is the previous batch if the epochs would be in order
                # without it.
                return last_offset if header.partition_leader_epoch >= epoch_before_last else offset
            last_offset, epoch_before_last = offset, epoch
            offset, epoch = header.next_offset, header.partition_leader_epoch
        if offset <= start:
            return start
    return None


def _check_last_epoch(log: Log, storage: Storage, directory: Path) -> None:
    """Check that the log's last epoch does not exceed the epoch in the ``quorum-state`` file.

    A node always persists an epoch before appending records in that epoch.

    :raises StorageError: if the log contains records from a later epoch.
    """
    try:
        state = FileQuorumStateStore(storage, directory).read()
    except QuorumStateError:
        # Ignore the error here. The Raft layer reads the same file later, and will then report the error and stop the node.
        return
    if state is not None and log.latest_epoch > state.epoch:
        log.close()
        raise StorageError(
            f"{directory} has records from leader epoch {log.latest_epoch}, but its quorum-state file is at epoch {state.epoch}, "
            f"so one of them is corrupt. Restore the original files, or move {directory} elsewhere to fetch the log from the "
            "other controllers"
        )
