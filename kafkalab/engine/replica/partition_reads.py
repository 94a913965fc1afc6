"""Per-partition fetch handling: updates follower positions and reads records."""

from typing import TYPE_CHECKING, Final

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.record.cutting import cut_batch
from kafkalab.engine.replica.deletion import maybe_settle_deletions
from kafkalab.engine.replica.partition import NO_EPOCH, HostedPartition
from kafkalab.engine.replica.remote import UNKNOWN_OFFSET
from kafkalab.engine.replica.selector import nearest_by_rack

if TYPE_CHECKING:
    from collections.abc import Callable, Sequence

    from kafkalab.engine.log.disk.region import FileRegion
    from kafkalab.engine.log.partition.log import Log
    from kafkalab.engine.protocol.messages import FetchResponse
    from kafkalab.engine.replica.delayed_fetch import FetchOperation
    from kafkalab.engine.replica.fetch_item import FetchItem, PartitionResponse

type ReadPartition = Callable[[HostedPartition, FetchOperation, FetchItem, int, bool], PartitionResponse | None]
"""A function like :func:`read`."""

# Result codes that indicate whether a partition has anything to include in a fetch response.
NOTHING_NEW: Final = 0
HAS_DATA: Final = 1
MUST_RESPOND: Final = 2
"""The fetch needs an immediate response, to report an error, a diverging log or a preferred read replica."""


def note_follower_fetch(partition: HostedPartition, fetch: FetchOperation, item: FetchItem, now_ms: float) -> int:
    """Update a follower's position from its fetch. Return NOTHING_NEW, HAS_DATA or MUST_RESPOND."""
    if (item.current_leader_epoch != partition.leader_epoch and item.current_leader_epoch >= 0) or not partition.is_leader:
        return MUST_RESPOND
    replica = partition.isr.remotes.get(fetch.replica_id)
    if replica is None or partition.brokers.is_stale(fetch.replica_id, fetch.replica_epoch):
        return MUST_RESPOND
    log = partition.log
    log_end = log.log_end_offset
    offset = item.fetch_offset
    if offset > log_end or offset < log.log_start_offset:
        return MUST_RESPOND
    if item.last_fetched_epoch >= 0 and item.last_fetched_epoch != log.latest_epoch and diverging_epoch(partition, item) is not None:
        # The follower's log has diverged, so its fetch offset must not count as progress (KAFKA-13141).
        return MUST_RESPOND

    if replica.log_end_offset < 0:
        partition.host.follower_arrived(replica.broker_id, partition)
    moved = replica.log_end_offset != offset
    tracker = fetch.tracker
    if tracker is not None and partition.fetches.tracked.get(item) is not tracker:
        tracker.track(item, partition.fetches.tracked)
    replica.fetched(offset, item.log_start_offset, fetch.replica_epoch, log_end, now_ms, tracker)
    item.is_seen = True
    if partition.deletions.results:
        maybe_settle_deletions(partition)
    if not replica.in_maximal_isr:
        partition.maybe_expand_isr(replica, now_ms)
    if moved:
        partition.maybe_advance_high_watermark(now_ms)
    # Read the log end offset again, because it may have changed. If this fetch advanced the high watermark and completed a pending write,
    # that write's callback may have appended more records.
    return HAS_DATA if offset < log.log_end_offset else NOTHING_NEW


def note_consumer_fetch(partition: HostedPartition, fetch: FetchOperation, item: FetchItem) -> int:
    """Check whether a partition has new data for a waiting consumer. Return NOTHING_NEW, HAS_DATA or MUST_RESPOND."""
    if item.current_leader_epoch != partition.leader_epoch and item.current_leader_epoch >= 0:
        return MUST_RESPOND
    if not partition.is_leader and (fetch.needs_leader or partition.leader_epoch < 0):
        return MUST_RESPOND
    log = partition.log
    offset = item.fetch_offset
    if offset > log.log_end_offset or offset < log.log_start_offset:
        return MUST_RESPOND
    if item.last_fetched_epoch >= 0 and item.last_fetched_epoch != log.latest_epoch and diverging_epoch(partition, item) is not None:
        return MUST_RESPOND
    if fetch.rack and partition.is_leader and preferred_replica(partition, fetch.rack, offset) is not None:
        return MUST_RESPOND
    high_watermark = partition.high_watermark
    if offset >= high_watermark:
        return NOTHING_NEW
    if fetch.read_committed and offset >= log.last_stable_offset(high_watermark):
        return NOTHING_NEW
    return HAS_DATA


def preferred_replica(partition: HostedPartition, rack: str, offset: int) -> int | None:
    """Return the follower that a consumer in ``rack`` should read from, or None if it should read from the leader (KIP-392)."""
    candidates = [
        replica
        for replica in partition.isr.remotes.values()
        if replica.broker_id in partition.isr.committed and replica.log_start_offset <= offset <= replica.log_end_offset
    ]
    return nearest_by_rack(partition.brokers.image.brokers, partition.node_id, rack, candidates)


def diverging_epoch(partition: HostedPartition, item: FetchItem) -> tuple[int, int] | None:
    """If the fetcher's log has diverged, return the last common epoch and its end offset in the local log. Otherwise return None.

    Return (-1, -1) if the fetcher's last fetched epoch is unknown locally.
    """
    epoch, end_offset = partition.end_offset_for_epoch(item.last_fetched_epoch)
    if epoch < 0 or end_offset < 0:
        return (NO_EPOCH, UNKNOWN_OFFSET)
    if epoch < item.last_fetched_epoch or end_offset < item.fetch_offset:
        return epoch, end_offset
    return None


def read(
    partition: HostedPartition, fetch: FetchOperation, item: FetchItem, max_bytes: int, min_one: bool, end_offset: int | None = None
) -> PartitionResponse | None:
    """Build the fetch response entry for one partition. Return None if an incremental response can omit the partition.

    :param min_one: return at least one batch, even if it is larger than ``max_bytes``.
    :param end_offset: return no record from this offset on, even if that cuts a batch.
    :raises ApiError: if the fetch is rejected.
    """
    current_leader_epoch = item.current_leader_epoch
    if current_leader_epoch != partition.leader_epoch or not partition.is_leader:
        partition.check_readable(current_leader_epoch if current_leader_epoch >= 0 else NO_EPOCH, needs_leader=fetch.needs_leader)
    log = partition.log
    high_watermark = partition.high_watermark
    offset = item.fetch_offset
    log_end = log.log_end_offset
    if fetch.is_follower:
        if fetch.replica_id not in partition.isr.remotes:
            # The fetching broker is not a known replica. Return a retriable error, because this broker's metadata may be out of date.
            raise ApiError(Errors.UNKNOWN_LEADER_EPOCH if item.current_leader_epoch >= 0 else Errors.NOT_LEADER_OR_FOLLOWER)
        if partition.brokers.is_stale(fetch.replica_id, fetch.replica_epoch):
            raise ApiError(Errors.NOT_LEADER_OR_FOLLOWER, f"Broker epoch {fetch.replica_epoch} of broker {fetch.replica_id} is stale")
        bound = log_end
    elif not partition.is_leader and partition.leader_epoch < 0:
        raise ApiError(Errors.NOT_LEADER_OR_FOLLOWER)
    else:
        bound = high_watermark
    last_stable_offset = log.last_stable_offset(high_watermark)
    if fetch.read_committed:
        bound = last_stable_offset
    log_start_offset = log.log_start_offset
    # Skip the divergence check for an offset below the log start offset. Such an offset is out of range either way.
    may_diverge = item.last_fetched_epoch >= 0 and offset >= log_start_offset
    if may_diverge and (item.last_fetched_epoch != log.latest_epoch or offset > log_end):
        diverging = diverging_epoch(partition, item)
        if diverging is not None:
            if diverging[1] < 0:
                raise ApiError(Errors.OFFSET_OUT_OF_RANGE, f"Cannot determine the end offset of leader epoch {item.last_fetched_epoch}")
            return _without_records(partition, {"diverging_epoch": {"epoch": diverging[0], "end_offset": diverging[1]}})
    if offset > log_end or offset < log_start_offset:
        raise ApiError(
            Errors.OFFSET_OUT_OF_RANGE,
            f"Offset {offset} of {partition.topic_partition} is outside the range {log_start_offset} to {log_end}",
        )
    aborted: Sequence[FetchResponse.AbortedTransaction.Body] | None = () if fetch.read_committed else None
    # Do not redirect the consumer to another replica if its fetch has already waited for data on this broker.
    preferred = preferred_replica(partition, fetch.rack, offset) if fetch.rack and partition.is_leader and fetch.host is None else None
    if preferred is not None:
        return _without_records(partition, {"aborted_transactions": aborted, "preferred_read_replica": preferred})
    records: bytes | FileRegion
    if max_bytes < 0 and offset < bound:
        raise ApiError(Errors.UNKNOWN_SERVER_ERROR, f"Invalid max size {max_bytes} for a read of {partition.topic_partition}")
    if end_offset is not None and end_offset <= offset:
        bound = offset
    if offset < bound and (max_bytes > 0 or min_one) and not (fetch.quota is not None and _is_throttled(partition, fetch)):
        if end_offset is None or end_offset >= bound:
            records = log.read_chunk(offset, max_bytes, max_offset=bound, min_one=min_one, region_from=fetch.region_from)
        else:
            records = _read_cut(log, range(offset, end_offset), bound, max_bytes, min_one)
        item.pending = not records
        if fetch.read_committed and records:
            aborted = [
                {"producer_id": transaction.producer_id, "first_offset": transaction.first_offset}
                for transaction in log.aborted_transactions(offset, records)
            ]
    else:
        records = b""
        item.pending = offset < log_end
        if fetch.is_incremental and item.sent_high_watermark == high_watermark and item.sent_log_start_offset == log_start_offset:
            return None
    return {
        "partition_index": partition.topic_partition.partition,
        "error_code": 0,
        "high_watermark": high_watermark,
        "last_stable_offset": last_stable_offset,
        "log_start_offset": log_start_offset,
        "aborted_transactions": aborted,
        "records": records,
    }


def _read_cut(log: Log, offsets: range, bound: int, max_bytes: int, min_one: bool) -> bytes:
    """Return the batches that end within ``offsets``, or else the part of the first batch that lies within them."""
    if whole_batches := log.read(offsets.start, max_bytes, max_offset=offsets.stop, min_one=min_one):
        return whole_batches
    first_batch = log.read(offsets.start, 1, max_offset=bound, min_one=True)
    cut = cut_batch(first_batch, offsets.start, offsets.stop) if first_batch else b""
    return cut if min_one or len(cut) <= max_bytes else b""


def _without_records(partition: HostedPartition, fields: PartitionResponse) -> PartitionResponse:
    """Build a partition response that redirects the fetcher to an earlier offset or to another replica. The response contains no
    records.
    """
    high_watermark = partition.high_watermark
    return {
        "partition_index": partition.topic_partition.partition,
        "error_code": 0,
        "high_watermark": high_watermark,
        "last_stable_offset": partition.log.last_stable_offset(high_watermark),
        "log_start_offset": partition.log.log_start_offset,
        "aborted_transactions": None,
        "records": b"",
        **fields,
    }


def _is_throttled(partition: HostedPartition, fetch: FetchOperation) -> bool:
    """Whether the fetch is throttled by the leader's replication quota. ISR members are exempt, so that they do not fall out of the ISR."""
    quota = fetch.quota
    return (
        quota is not None and fetch.replica_id not in partition.isr.committed and partition.topic_partition in quota and quota.is_exceeded()
    )
