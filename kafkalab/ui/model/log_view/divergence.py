"""Finds the offset at which a replica's log diverges from the leader's log. It compares leader epochs in the same way that a follower does
before truncating (KIP-320).
"""

from kafkalab.engine.log.partition.epochs import LeaderEpochs
from kafkalab.ui.model.core.entities import Partition, Replica


def diverges_at(partition: Partition, replica: Replica) -> int:
    """Return the offset from which a replica will truncate its log once it starts following the current leader.

    Returns -1 if the logs do not diverge, or if no leader has reported its state yet. If the brokers omitted old epochs from their reports,
    the result is an upper bound: the real truncation may start at an earlier offset.
    """
    leader = partition.replicas.get(partition.leader)
    epochs = replica.outline.epochs
    if leader is None or leader is replica or not epochs or epochs[-1].epoch >= partition.leader_epoch:
        return -1
    if not leader.believes_it_leads or leader.leader_epoch != partition.leader_epoch:
        return -1
    own, leaders = LeaderEpochs(list(epochs)), LeaderEpochs(list(leader.outline.epochs))
    # The leader does not report its current epoch until a record has been written in that epoch. Add the epoch here, so that the list
    # matches the one that the leader uses internally.
    if leaders.latest < partition.leader_epoch:
        leaders.assign(partition.leader_epoch, leader.log_end_offset)
    end_offset = replica.log_end_offset
    while (last := own.epoch_at(end_offset - 1)) >= 0:
        common, leader_end = leaders.end_offset(last, leader.log_end_offset)
        kept_end = min(leader_end, own.end_offset(common, end_offset)[1])
        if kept_end >= end_offset:
            break
        end_offset = kept_end
    end_offset = max(end_offset, replica.log_start_offset)
    return end_offset if end_offset < replica.log_end_offset else -1
