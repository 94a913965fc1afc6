"""Reconciles the offsets of a partition's replicas, which brokers report at different times."""

from kafkalab.ui.model.core.entities import GroupPartition, Partition, Replica


def refresh_lags(partition: Partition, *, leader_is_away: bool) -> None:
    """Fix offset inconsistencies caused by stale reports, and compute each replica's lag."""
    leader = partition.leader_replica
    if leader is not None and not leader_is_away:
        # A follower is never ahead of its leader. If it appears to be, the leader's report is stale.
        epoch = partition.leader_epoch
        for replica in partition.replicas.values():
            # Skip a follower that is still on an older leader epoch, because it may have records that it will later truncate.
            if replica.node_id in partition.isr and not 0 <= replica.leader_epoch < epoch:
                leader.log_end_offset = max(leader.log_end_offset, replica.log_end_offset)
    elif leader is not None and not leader.is_reported:
        _complete_last_report(partition, leader)
    # The last reports of a broker that goes down can be missed, but the high watermark advances only when the whole ISR has the records.
    in_sync = leader.believed_isr if leader is not None and leader.believes_it_leads else ()
    unreported = [node_id for node_id, replica in partition.replicas.items() if node_id in in_sync and not replica.is_reported]
    for node_id in (*partition.elr, *unreported):
        eligible = partition.replicas.get(node_id)
        if eligible is not None and eligible.log_end_offset >= 0:
            # An eligible leader replica always has every committed record. If it reported a log end offset below the high watermark, the
            # report is stale, so use the high watermark instead.
            eligible.log_end_offset = max(eligible.log_end_offset, partition.high_watermark)
    end = partition.log_end_offset
    for replica in partition.replicas.values():
        # If KafkaLab runs the cluster, a replica that has not reported any offsets is new and empty. In an external cluster, the offsets
        # may simply be unknown, in which case the segment count is -1.
        is_unknown = replica.log_end_offset < 0 and replica.segments < 0
        replica.lag = 0 if is_unknown else max(end - max(replica.log_end_offset, 0), 0)


def _complete_last_report(partition: Partition, leader: Replica) -> None:
    """Raise the offsets of a leader that has gone down to those of the followers that copied from it."""
    for replica in partition.replicas.values():
        if replica.is_reported and replica.node_id in partition.isr and replica.leader_epoch == leader.leader_epoch:
            leader.log_end_offset = max(leader.log_end_offset, replica.log_end_offset)
            leader.high_watermark = max(leader.high_watermark, replica.high_watermark)


def sampled_position(place: GroupPartition, partition: Partition) -> tuple[int, int]:
    """Return a group's committed offset and the partition's high watermark. Both come from the latest sample, so they are consistent with
    the displayed lag.
    """
    return place.sampled if place.sampled[1] >= 0 else (place.committed, partition.high_watermark)


def replicated_end(partition: Partition) -> int:
    """Return the offset up to which records are known to have reached the whole ISR.

    A follower learns the high watermark one fetch late. If it is elected with fewer than min.insync.replicas, its high watermark stays
    behind that of the old leader, although consumers may have read the records in between.
    """
    election = partition.election
    old_leader = None if election is None or election.may_lose else partition.replicas.get(election.old_leader)
    if old_leader is None or old_leader.is_reported:
        return partition.high_watermark
    return max(partition.high_watermark, old_leader.high_watermark)
