"""Applies a leader's fetch response to a follower's log."""

from typing import TYPE_CHECKING

from kafkalab.engine.record.batch import HEADER_BYTES, batches_up_to_epoch, read_header, validate

if TYPE_CHECKING:
    from kafkalab.engine.log.partition.log import AppendInfo
    from kafkalab.engine.replica.partition import HostedPartition


def append_as_follower(partition: HostedPartition, data: bytes | memoryview, leader_high_watermark: int, leader_epoch: int) -> AppendInfo:
    """Append records from the leader of ``leader_epoch`` and update the high watermark.

    A batch from a later epoch is dropped, along with everything after it. Such a batch can appear if the leader's log was truncated and
    overwritten while the response was being sent (KAFKA-18723).
    """
    assert not partition.is_leader, "a leader copies from no other broker"
    data = batches_up_to_epoch(data, leader_epoch)
    log = partition.log
    if log.log_end_offset == log.log_start_offset and len(data) >= HEADER_BYTES:
        first = read_header(data, 0)
        if 0 <= first.base_offset < log.log_end_offset <= first.last_offset:
            validate(data, 0, first)
            # DeleteRecords moved the log start offset into the middle of this batch. A batch cannot be split during replication, so reset
            # the empty local log to start at the batch's base offset.
            partition.truncate_fully_and_start_at(first.base_offset)
    info = log.append_as_follower(data)
    partition.follow_high_watermark(leader_high_watermark)
    if not partition.is_changed:
        partition.host.mark_changed(partition)
    return info


def follow_log_start_offset(partition: HostedPartition, leader_log_start_offset: int) -> bool:
    """Delete the records below the leader's log start offset. Return whether any records were deleted."""
    offset = min(leader_log_start_offset, partition.high_watermark)
    if offset <= partition.log.log_start_offset:
        return False
    partition.log.increment_log_start_offset(offset)
    partition.host.mark_changed(partition)
    return True
