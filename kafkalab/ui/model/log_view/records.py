"""Classifies a replica's records: replicated, unreplicated, transactional, about to be truncated, lost or duplicated."""

from collections.abc import Iterator
from itertools import pairwise

from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Partition, Replica
from kafkalab.ui.model.core.offsets import replicated_end
from kafkalab.ui.model.core.states import ReplicaRole
from kafkalab.ui.model.log_view.divergence import diverges_at
from kafkalab.ui.model.log_view.lanes import KIND_WORDS, Epoch, LogLane, RecordKind, RecordSpan
from kafkalab.ui.theme.formats import format_clock_second, short_name


def main_replica(partition: Partition) -> Replica | None:
    """The leader replica, or the replica with the longest log if there is no leader."""
    return partition.leader_replica or max(partition.replicas.values(), key=lambda replica: replica.log_end_offset, default=None)


def log_of(replica: Replica | None) -> range:
    """Return the offset range stored in a replica's segment files. The oldest segment may start before the log start offset."""
    # Fall back to the high watermark, because an external cluster may not report the log end offset.
    if replica is None or (end := max(replica.log_end_offset, replica.high_watermark)) < 0:
        return range(0)
    start = max(0, replica.log_start_offset)
    return range(min(start, replica.segment_list[0].base_offset if replica.segment_list else start, end), end)


def epochs_of(replica: Replica) -> list[Epoch]:
    """Return the leader epochs that have records in a replica's log."""
    starts = [*replica.outline.epochs, (-1, replica.log_end_offset)]
    return [Epoch(first, end, number) for (number, first), (_, end) in pairwise(starts) if first < end]


def fill_lane(lane: LogLane, cluster: ClusterModel, partition: Partition, replica: Replica, *, is_alone: bool) -> None:
    """Populate ``lane``, one row of the log view, with a replica's records. Only the offsets in ``lane.log`` are included.

    :param is_alone: True if the view displays no other replica of this partition. In that case, this row also shows the records that were
        lost on the other replicas.
    """
    lane.segments, lane.diverges_at = replica.segment_list, diverges_at(partition, replica)
    lane.holes, lane.holes_from = replica.outline.holes, replica.outline.holes_from
    is_main = replica is main_replica(partition)
    lane.omitted, lane.is_reported = _omitted_text(replica), replica.log_end_offset >= 0
    spans = [
        *(
            [RecordSpan(lane.log.start, lane.segments[0].base_offset, RecordKind.REPLICATED, lane.omitted)]
            if lane.omitted and is_main
            else []
        ),
        *_replication(partition, replica, lane),
        *_transactions(cluster, replica, has_notes=is_main),
        *_duplicate_spans(cluster, lane, has_notes=is_main),
        *_truncation_spans(replica, lane.diverges_at),
        *_lost_spans(cluster, partition, replica, is_alone=is_alone),
    ]
    start, end = lane.log.start, lane.log.stop
    clipped = (
        span
        if span.is_gone or start <= span.first <= span.end <= end
        else span._replace(first=max(span.first, start), end=min(span.end, end))
        for span in spans
    )
    lane.spans += (span for span in clipped if max(span.first, start) < span.end)


def _omitted_text(replica: Replica) -> str:
    count = replica.segments - len(replica.segment_list)
    # Check the offsets as well as the count. After a segment roll, the new segment count arrives before the new segment list, so the count
    # alone would suggest that an old segment was omitted.
    if count <= 0 or not replica.segment_list or replica.segment_list[0].base_offset <= replica.log_start_offset:
        return ""
    return trn("{n} older segment (details not shown)", "{n} older segments (details not shown)", count)


def _replication(partition: Partition, replica: Replica, lane: LogLane) -> Iterator[RecordSpan]:
    start, end = replica.log_start_offset, lane.log.stop if lane.diverges_at < 0 else lane.diverges_at
    yield RecordSpan(lane.log.start, start, RecordKind.DELETED)
    if replica.role is ReplicaRole.OFFLINE:
        yield RecordSpan(start, end, RecordKind.OFFLINE)
    else:
        replicated = min(max(start, replicated_end(partition)), end)
        yield RecordSpan(start, replicated, RecordKind.REPLICATED)
        yield RecordSpan(replicated, end, RecordKind.UNREPLICATED)


def _transactions(cluster: ClusterModel, replica: Replica, *, has_notes: bool) -> Iterator[RecordSpan]:
    aborted, opened = (tr(KIND_WORDS[kind]) if has_notes else "" for kind in (RecordKind.ABORTED, RecordKind.OPEN))
    for transaction in replica.outline.transactions:
        if transaction.is_aborted:
            yield RecordSpan(transaction.first_offset, transaction.end_offset, RecordKind.ABORTED, aborted)
            continue
        names = (name for name, known in cluster.transactions.items() if has_notes and known.producer_id == transaction.producer_id)
        note = next((tr("open transaction {name}").format(name=short_name(name)) for name in names), opened)
        yield RecordSpan(transaction.first_offset, transaction.end_offset, RecordKind.OPEN, note)


def _duplicate_spans(cluster: ClusterModel, lane: LogLane, *, has_notes: bool) -> Iterator[RecordSpan]:
    for entry in cluster.ledger.duplicated(*lane.partition):
        note = trn("{n} record was written twice", "{n} records were written twice", entry.records) if has_notes else ""
        yield RecordSpan(entry.start_offset, entry.end_offset, RecordKind.DOUBLED, note)


def _truncation_spans(replica: Replica, first: int) -> Iterator[RecordSpan]:
    if first >= 0:
        note = trn(
            "log diverged: {n} record will be truncated", "log diverged: {n} records will be truncated", replica.log_end_offset - first
        )
        yield RecordSpan(first, replica.log_end_offset, RecordKind.DOOMED, note)
    if (cut := replica.outline.truncation) is not None:
        count, time = cut.end_offset - cut.first_offset, format_clock_second(cut.at_ms)
        note = trn("{n} record was truncated at {time}", "{n} records were truncated at {time}", count, time=time)
        yield RecordSpan(cut.first_offset, cut.end_offset, RecordKind.DOOMED, note, is_gone=True)


def _lost_spans(cluster: ClusterModel, partition: Partition, replica: Replica, *, is_alone: bool) -> Iterator[RecordSpan]:
    """Yield the offset ranges of lost records. Leader epochs are compared to find out whether a replica still has those records, because
    offsets are reused after a truncation.
    """
    entries = cluster.ledger.lost(*partition.topic_partition)
    epochs = {epoch.number: epoch for epoch in epochs_of(replica)} if entries else {}
    held: list[tuple[int, int, int]] = []  # (first offset, end offset, record count)
    for entry in sorted(entries, key=lambda item: item.start_offset):
        first, end, epoch = entry.start_offset, entry.end_offset, epochs.get(entry.step.leader_epoch)
        keeper = partition.replicas.get(entry.step.node_id) or main_replica(partition)
        if epoch is not None and epoch.first < end and first < epoch.end:
            end = min(end, epoch.end)
            # Merge adjacent ranges, because there may not be room to label each range separately.
            start, _, before = held.pop() if held and held[-1][1] == first else (first, first, 0)
            held.append((start, end, before + min(entry.records, end - first)))
        elif is_alone or replica is keeper:
            note = trn("{n} acknowledged record was lost", "{n} acknowledged records were lost", entry.records)
            if (cut := replica.outline.truncation) is not None and cut.first_offset <= first < cut.end_offset:
                note += " · " + tr("truncated at {time}").format(time=format_clock_second(cut.at_ms))
            yield RecordSpan(first, end, RecordKind.LOST, note, is_gone=True)
    for first, end, count in held:
        note = trn("{n} acknowledged record missing from the leader", "{n} acknowledged records missing from the leader", count)
        yield RecordSpan(first, end, RecordKind.LOST, note)
