"""Deletes records at the start of a partition's log (DeleteRecords)."""

from typing import TYPE_CHECKING

from kafkalab.engine.common.errors import ApiError, Errors

if TYPE_CHECKING:
    from kafkalab.engine.replica.partition import HostedPartition


def delete_records(partition: HostedPartition, offset: int) -> tuple[int, int]:
    """Delete the records before ``offset`` (-1 means the high watermark). Return that offset and the low watermark.

    :raises ApiError: if the request is rejected.
    """
    if not partition.is_leader:
        raise ApiError(Errors.NOT_LEADER_OR_FOLLOWER)
    log = partition.log
    if log.config.compacted and not log.config.deletes_old_segments:
        raise ApiError(
            Errors.POLICY_VIOLATION, f"Records of partition {partition.topic_partition} can not be deleted due to the configured policy"
        )
    if offset == -1:
        offset = partition.high_watermark
    if offset < 0:
        raise ApiError(Errors.OFFSET_OUT_OF_RANGE, f"The offset {offset} for partition {partition.topic_partition} is not valid")
    if offset > partition.high_watermark:
        raise ApiError(
            Errors.OFFSET_OUT_OF_RANGE,
            f"Cannot increment the log start offset to {offset} of partition {partition.topic_partition} "
            f"since it is larger than the high watermark {partition.high_watermark}",
        )
    if offset > log.log_start_offset:
        log.increment_log_start_offset(offset)
        partition.host.mark_changed(partition)
        # Complete the followers' delayed fetches now. Otherwise they would not see the new log start offset until those fetches time out.
        partition.fetches.complete_followers()
    return offset, low_watermark(partition)


def low_watermark(partition: HostedPartition) -> int:
    """The lowest log start offset among the live replicas, or -1 if any replica's offset is unknown."""
    offset = partition.log.log_start_offset
    if partition.future_log is not None:
        # Include the future replica. It will replace the current log, so the deletion is not complete until the records are gone from the
        # future replica too.
        offset = min(offset, partition.future_log.log_start_offset)
    for replica in partition.isr.remotes.values():
        if replica.log_start_offset < offset and partition.brokers.is_alive(replica.broker_id):
            offset = replica.log_start_offset
    return offset


def maybe_settle_deletions(partition: HostedPartition) -> None:
    """Complete the DeleteRecords requests whose offset is at or below the low watermark."""
    if partition.deletions.results:
        partition.deletions.settle(low_watermark(partition))
