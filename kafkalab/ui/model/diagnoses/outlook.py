"""Predicts whether a Produce request would currently succeed with acks=0, acks=1 and acks=all. It uses the same data as the other views."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final

from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.core.entities import Partition
from kafkalab.ui.model.core.faults import CLIENTS, Faults
from kafkalab.ui.model.core.states import ReplicaRole, Tone
from kafkalab.ui.theme.formats import and_list, format_count, format_lag_time, format_offset

_NO_FAULTS: Final = Faults()


@dataclass(frozen=True, slots=True)
class WriteAnswer:
    """The predicted outcome of a Produce request with a specific acks value."""

    acks: str  # "0", "1", "all"
    succeeds: bool
    text: str
    tone: Tone

    @property
    def glyph(self) -> str:
        """The symbol shown before the text."""
        if self.succeeds:
            return "✓" if self.tone is Tone.OK else "▲"
        return "‖" if self.tone is Tone.WARN else "✕"


@dataclass(frozen=True, slots=True)
class WriteOutlook:
    """The predicted outcomes of a Produce request with acks=0, acks=1 and acks=all, plus a note on what would change those outcomes."""

    answers: tuple[WriteAnswer, WriteAnswer, WriteAnswer]
    note: str


def write_outlook(
    partition: Partition,
    min_insync_replicas: int,
    faults: Faults = _NO_FAULTS,
    controllers: Sequence[int] = (),
    stale_leaders: Sequence[int] = (),
    awaited: Sequence[int] = (),
) -> WriteOutlook:
    """Predict the outcome of writing to a partition now.

    :param controllers: all controllers. The leader must be able to reach a controller in order to change the ISR.
    :param stale_leaders: isolated brokers that still act as the partition's leader.
    :param awaited: the brokers whose return gives the partition a leader, if it has none.
    """
    if partition.is_leaderless:
        outlook = _refused(tr("no leader"), _why_leaderless(partition, awaited))
    else:
        outlook = _outlook(partition, min_insync_replicas, faults, controllers)
    if not stale_leaders:
        return outlook
    if partition.is_leaderless:
        outlook = WriteOutlook(_stale_leader_outcomes(partition, min_insync_replicas, faults, stale_leaders[0]), outlook.note)
    count, ids = len(stale_leaders), and_list(stale_leaders)
    if partition.leader >= 0:
        still = trn(
            "Broker {ids} still acts as the leader. Any records that clients with stale metadata write to it will be truncated.",
            "Brokers {ids} each still act as the leader. Any records that clients with stale metadata write to them will be truncated.",
            count,
            ids=ids,
        )
    else:
        still = trn(
            "Broker {ids} still acts as the leader. Clients with stale metadata write to it.",
            "Brokers {ids} still act as the leader. Clients with stale metadata write to them.",
            count,
            ids=ids,
        )
    return WriteOutlook(outlook.answers, f"{outlook.note} {still}")


def _outlook(partition: Partition, min_insync_replicas: int, faults: Faults, controllers: Sequence[int]) -> WriteOutlook:
    leader = partition.serving_leader
    if faults.is_cut(leader, CLIENTS):
        return _refused(
            tr("no: clients cannot reach {leader}").format(leader=leader),
            tr(
                "Clients cannot reach broker {id}, which is still the leader. Their requests time out and are retried until the "
                "link is healed."
            ).format(id=leader),
        )

    # If the replication factor is below min.insync.replicas, all replicas must be in sync.
    needed = min(min_insync_replicas, max(len(partition.replica_ids), 1))
    unconfirmed = WriteAnswer("0", True, tr("yes, without acknowledgment"), Tone.OK)
    plain = WriteAnswer("1", True, tr("yes", "a write succeeds"), Tone.OK)
    in_sync = len(partition.isr)
    gone = [node_id for node_id, replica in partition.replicas.items() if replica.in_isr and replica.role is ReplicaRole.OFFLINE]
    cut_off = [node_id for node_id in faults.cut_off_from(leader, partition.isr) if node_id not in gone]
    if in_sync < needed:
        frozen = format_offset(partition.high_watermark)
        plain = WriteAnswer("1", True, tr("yes, but reads stop at offset {frozen}").format(frozen=frozen), Tone.WARN)
        all_answer = WriteAnswer(
            "all", False, tr("no: {in_sync} in sync, {needed} required").format(in_sync=in_sync, needed=needed), Tone.ERROR
        )
        note = trn(
            "acks=all fails with NOT_ENOUGH_REPLICAS (19) until {n} replica is in sync. Until then the high watermark stays at {frozen}, "
            "and consumers cannot read newer records.",
            "acks=all fails with NOT_ENOUGH_REPLICAS (19) until {n} replicas are in sync. Until then the high watermark stays at {frozen}, "
            "and consumers cannot read newer records.",
            needed,
            frozen=frozen,
        )
    elif gone:
        all_answer = WriteAnswer("all", False, tr("waiting for {ids}").format(ids=and_list(gone)), Tone.WARN)
        note = trn(
            "Broker {ids} is in the ISR but not responding. acks=all writes are blocked until it recovers or leaves the ISR.",
            "Brokers {ids} are in the ISR but not responding. acks=all writes are blocked until they recover or leave the ISR.",
            len(gone),
            ids=and_list(gone),
        )
    elif cut_off:
        all_answer = WriteAnswer("all", False, tr("waiting for {ids} (isolated)").format(ids=and_list(cut_off)), Tone.WARN)
        if controllers and len(faults.cut_off_from(leader, controllers)) == len(controllers):
            note = tr("Broker {id} is also isolated from the controllers, so it cannot shrink the ISR and will soon be fenced.").format(
                id=leader
            )
        else:
            note = trn(
                "acks=all writes are blocked until broker {ids} leaves the ISR (replica.lag.time.max.ms) or the link is healed.",
                "acks=all writes are blocked until brokers {ids} leave the ISR (replica.lag.time.max.ms) or the links are healed.",
                len(cut_off),
                ids=and_list(cut_off),
            )
    elif partition.is_stalled:
        late = partition.log_end_offset - partition.high_watermark
        all_answer = WriteAnswer("all", False, tr("blocked, {count} unreplicated").format(count=format_count(late)), Tone.WARN)
        note = tr("The followers cannot keep up with the leader. acks=all writes are blocked until they catch up or leave the ISR.")
    else:
        all_answer = WriteAnswer("all", True, tr("yes: {in_sync} in sync ≥ {needed}").format(in_sync=in_sync, needed=needed), Tone.OK)
        if partition.slow_commit_ms:
            all_answer = WriteAnswer("all", True, tr("yes, after {span}").format(span=format_lag_time(partition.slow_commit_ms)), Tone.WARN)
        spare = in_sync - needed
        if in_sync == 1:
            note = tr("If one more replica is lost, the partition will have no leader.")
        elif spare == 0:
            note = tr("If one more replica is lost, acks=all fails with NOT_ENOUGH_REPLICAS (19).")
        else:
            note = trn("Losing {n} more replica would not affect producers.", "Losing {n} more replicas would not affect producers.", spare)
    return WriteOutlook((unconfirmed, plain, all_answer), note)


def _stale_leader_outcomes(
    partition: Partition, min_insync_replicas: int, faults: Faults, leader: int
) -> tuple[WriteAnswer, WriteAnswer, WriteAnswer]:
    """Predict what happens to writes that are sent to a stale leader. According to the cluster metadata, the partition has no leader.
    However, this broker still accepts writes, using its last known ISR.
    """
    isr = partition.replicas[leader].believed_isr
    needed = min(min_insync_replicas, max(len(partition.replica_ids), 1))
    accepted = tr("yes, on {leader} (isolated)").format(leader=leader)
    silent = [
        node_id
        for node_id in isr
        if node_id != leader and (partition.replicas[node_id].role is ReplicaRole.OFFLINE or faults.is_cut(leader, node_id))
    ]
    if len(isr) < needed:
        every = WriteAnswer("all", False, tr("no: {count} in sync < {needed}").format(count=len(isr), needed=needed), Tone.ERROR)
    elif silent:
        every = WriteAnswer("all", False, tr("blocked on {leader} (isolated)").format(leader=leader), Tone.WARN)
    else:
        every = WriteAnswer("all", True, accepted, Tone.WARN)
    return WriteAnswer("0", True, accepted, Tone.WARN), WriteAnswer("1", True, accepted, Tone.WARN), every


def _refused(text: str, note: str) -> WriteOutlook:
    zero, leader_only, every = (WriteAnswer(acks, False, text, Tone.ERROR) for acks in ("0", "1", "all"))
    return WriteOutlook((zero, leader_only, every), note)


def _why_leaderless(partition: Partition, awaited: Sequence[int]) -> str:
    """Explain why the partition has no leader and how it can get one."""
    if partition.is_leader_unaware:
        return tr(
            "Broker {id} was elected leader but has not started serving requests yet. Clients keep retrying until the broker is ready."
        ).format(id=partition.leader)
    if partition.leader >= 0:
        return tr("Broker {id} is not responding. Clients retry until the controller fences it and elects another leader.").format(
            id=partition.leader
        )
    if not awaited:
        return tr("Clients get LEADER_NOT_AVAILABLE (5) and keep retrying until the controller has elected a leader.")
    return trn(
        "Clients get LEADER_NOT_AVAILABLE (5) and keep retrying. The controller will elect a leader when broker {ids} is back.",
        "Clients get LEADER_NOT_AVAILABLE (5) and keep retrying. The controller will elect a leader when brokers {ids} are back.",
        len(awaited),
        ids=and_list(awaited),
    )
