"""Says in a few words what role a replica has in the topic diagram. Does not use Qt."""

from typing import NamedTuple

from kafkalab.ui.language import tr
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.entities import Partition, Replica
from kafkalab.ui.model.core.states import ReplicaRole, Tone
from kafkalab.ui.model.listings.failover_outlook import next_leader


class ReplicaStatus(NamedTuple):
    words: str
    short_words: str
    tone: Tone


def replica_status(cluster: ClusterModel, partition: Partition, replica: Replica, *, foretells: bool) -> ReplicaStatus:
    """Describe a replica. ``foretells`` is whether the replica that will take over is named."""
    node_id = replica.node_id
    in_isr = node_id in partition.isr
    is_offline = replica.role is ReplicaRole.OFFLINE
    is_stale_leader = node_id in cluster.stale_leaders(partition)
    if node_id == partition.serving_leader:
        return _in_both("★ " + tr("leader"), Tone.ACCENT)
    if node_id == partition.leader and is_offline and cluster.no_leader.tone is Tone.ERROR:
        return ReplicaStatus("✕ " + tr("leader, offline"), "✕ " + tr("offline"), Tone.ERROR)
    is_eligible = node_id in (*partition.isr, *partition.elr, *partition.last_known_elr)
    if partition.leader < 0 and not (is_eligible or is_offline or is_stale_leader):
        return ReplicaStatus("▲ " + tr("not eligible to lead"), "▲ " + tr("not in ISR"), Tone.WARN)
    if partition.is_leaderless and partition.leader in (node_id, -1):
        return _in_both(f"{cluster.no_leader.glyph} {cluster.no_leader.word}", cluster.no_leader.tone)
    if is_offline and in_isr:
        return ReplicaStatus(tr("offline, still in ISR"), tr("still in ISR"), Tone.WARN)
    if is_offline:
        return ReplicaStatus(tr("offline, out of ISR"), tr("out of ISR"), Tone.MUTED)
    if is_stale_leader:
        return _in_both("▲ " + tr("stale leader"), Tone.WARN)
    if not in_isr:
        return ReplicaStatus("▲ " + tr("out of ISR"), tr("out of ISR"), Tone.WARN)
    if foretells and node_id == next_leader(cluster, partition):
        return ReplicaStatus(tr("in ISR · next leader"), tr("next leader"), Tone.ACCENT)
    return ReplicaStatus(tr("follower, in ISR"), tr("in ISR"), Tone.MUTED)


def _in_both(words: str, tone: Tone) -> ReplicaStatus:
    return ReplicaStatus(words, words, tone)
