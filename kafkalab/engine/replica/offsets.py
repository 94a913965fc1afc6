"""Looks up offsets for ListOffsets requests, either by timestamp or by a sentinel such as earliest or latest."""

from typing import TYPE_CHECKING, Final, NamedTuple

from kafkalab.engine.common.errors import ApiError, Errors

if TYPE_CHECKING:
    from kafkalab.engine.replica.partition import HostedPartition

READ_COMMITTED: Final = 1
"""The READ_COMMITTED isolation level. The only other valid level is 0 (READ_UNCOMMITTED)."""

LATEST: Final = -1
EARLIEST: Final = -2
MAX_TIMESTAMP: Final = -3
EARLIEST_LOCAL: Final = -4
LATEST_TIERED: Final = -5
EARLIEST_PENDING_UPLOAD: Final = -6

MIN_VERSIONS: Final = {LATEST: 1, EARLIEST: 1, MAX_TIMESTAMP: 7, EARLIEST_LOCAL: 8, LATEST_TIERED: 9, EARLIEST_PENDING_UPLOAD: 11}
"""Maps each sentinel timestamp to the first ListOffsets version that supports it."""


class FoundOffset(NamedTuple):
    """The result of an offset lookup, including the record's timestamp. All fields are -1 if no record matches."""

    timestamp: int = -1
    offset: int = -1
    leader_epoch: int = -1


NOT_FOUND: Final = FoundOffset()


def find_offset(partition: HostedPartition, timestamp: int, *, is_consumer: bool, read_committed: bool = False) -> FoundOffset:
    """Return the offset of the first record at or after a timestamp. The timestamp may also be a special value that requests, for example,
    the earliest or latest offset.

    Consumers see the log up to the high watermark, or up to the last stable offset with READ_COMMITTED. Followers and debugging consumers
    see the entire log.

    :raises ApiError: OFFSET_NOT_AVAILABLE if a new leader does not yet know which records are committed.
    """
    log = partition.log
    if timestamp in (EARLIEST, EARLIEST_LOCAL):
        # Tiered storage is not supported, so the earliest offset and the earliest local offset are the same.
        return FoundOffset(-1, log.log_start_offset, partition.epoch_at(log.log_start_offset))
    if timestamp in (LATEST_TIERED, EARLIEST_PENDING_UPLOAD):
        return NOT_FOUND
    if is_consumer:
        bound = partition.high_watermark
        if read_committed:
            bound = log.last_stable_offset(bound)
    else:
        bound = log.log_end_offset
    lags = is_consumer and partition.offset_lags_epoch_start()
    if timestamp == LATEST:
        if lags:
            raise _not_available(partition)
        return FoundOffset(-1, bound, partition.leader_epoch)
    found = log.max_timestamp() if timestamp == MAX_TIMESTAMP else log.offset_for_timestamp(timestamp)
    if found is None:
        return NOT_FOUND
    if found[1] < bound:
        return FoundOffset(*found)
    if lags:
        raise _not_available(partition)
    return NOT_FOUND


def boundaries_before(partition: HostedPartition, timestamp: int, now_ms: int, *, is_consumer: bool) -> list[int]:
    """Return the start offsets of the segments that were last modified at or before a timestamp, newest first (ListOffsets version 0).

    The log end offset is treated as the start of an extra segment whose modification time is the current time. Offsets above the high
    watermark are not returned to consumers.
    """
    log = partition.log
    if timestamp == EARLIEST:
        return [log.log_start_offset]
    boundaries = [*log.modification_times(), (log.log_end_offset, now_ms)]
    while timestamp != LATEST and boundaries and boundaries[-1][1] > timestamp:
        boundaries.pop()
    end = partition.high_watermark if is_consumer else log.log_end_offset
    return sorted({min(max(offset, log.log_start_offset), end) for offset, _ in boundaries}, reverse=True)


def reads_committed(isolation_level: int) -> bool:
    """Whether an isolation level is READ_COMMITTED.

    :raises ApiError: if the isolation level is invalid.
    """
    if isolation_level not in (0, READ_COMMITTED):
        # Kafka responds with UNKNOWN_SERVER_ERROR here, which makes clients retry forever. Use INVALID_REQUEST instead.
        raise ApiError(Errors.INVALID_REQUEST, f"Unknown isolation level {isolation_level}")
    return isolation_level == READ_COMMITTED


def _not_available(partition: HostedPartition) -> ApiError:
    return ApiError(
        Errors.OFFSET_NOT_AVAILABLE,
        f"Failed to fetch offsets for partition {partition.topic_partition} with leader epoch {partition.leader_epoch} as this "
        f"partition's high watermark ({partition.high_watermark}) is lagging behind the start offset from the beginning of this "
        f"epoch ({partition.leader_epoch_start_offset}).",
    )
