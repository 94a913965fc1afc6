"""Computes a change to one partition: its ISR, eligible leader replicas (ELR), leader and reassignment state.

The steps run in the same order as in Kafka, because each step depends on the previous one:

1. Complete the reassignment if its new replicas are in the ISR.
2. If the ISR is below its minimum size, add the replicas that were removed from it to the ELR (KIP-966).
3. Elect a leader.
4. Build the record.

A replica can lead if its broker is active and its log directory is usable. The current leader is kept if it still qualifies. Otherwise, the
first qualifying ISR member in assignment order is elected. If the ISR is empty, the ELR is used instead, and if both are empty, the last
known leader is elected. As a last resort, any qualifying replica is elected if unclean election is allowed. If no replica can be elected,
the partition becomes leaderless.

If ``eligible.leader.replicas.version`` is disabled, the last ISR member stays in the ISR while its broker is fenced, because it is the only
replica known to have every committed record. If the feature is enabled, that replica moves to the ELR and the ISR becomes empty.
"""

import uuid
from collections.abc import Callable, Mapping
from enum import Enum
from typing import Final, NamedTuple

from kafkalab.engine.common.features import DIRECTORIES_SINCE, METADATA_VERSION
from kafkalab.engine.controller.levels import EPOCH_STAYS_ON_SHRINK_SINCE
from kafkalab.engine.metadata.image import PartitionRegistration
from kafkalab.engine.protocol.metadata_records import (
    DIRECTORY_MIGRATING,
    LEADER_RECOVERING,
    LEADER_UNCHANGED,
    NO_LEADER,
    PartitionChangeRecord,
)


class Election(Enum):
    """The type of leader election."""

    ONLINE = "online"
    """Keep the current leader if possible. Otherwise elect a replica that has all committed records."""
    PREFERRED = "preferred"
    """Like ONLINE, but the first replica in the assignment takes priority over the current leader."""
    UNCLEAN = "unclean"
    """Like ONLINE, but as a last resort, elect a replica that may be missing committed records."""


class PartitionChangeContext(NamedTuple):
    """The cluster state that affects a partition change.

    This class and PartitionTarget are named tuples because those are cheap to create, and a failover creates thousands of them.
    """

    is_acceptable: Callable[[int], bool]
    """Whether a broker can lead the partition."""
    min_isr: int = 1
    """The effective min.insync.replicas, capped at the replication factor. The high watermark does not advance while the ISR is below this
    size.
    """
    elr_enabled: bool = False
    """Whether eligible leader replicas are enabled (KIP-966)."""
    metadata_version: int = METADATA_VERSION
    directory_of_new: Callable[[int], uuid.UUID] = lambda _broker_id: DIRECTORY_MIGRATING
    """Returns the log directory id for a new replica on the given broker."""


class PartitionTarget(NamedTuple):
    """The requested changes to a partition. Fields that are None are left unchanged."""

    isr: tuple[int, ...] | None = None
    replicas: tuple[int, ...] | None = None
    removing: tuple[int, ...] | None = None
    adding: tuple[int, ...] | None = None
    recovery_state: int | None = None
    directories: Mapping[int, uuid.UUID] | None = None
    """The log directories of individual replicas, keyed by broker id."""
    unclean_broker: int = NO_LEADER
    """The id of a broker that restarted after an unclean shutdown and may have lost records."""
    raises_epoch: bool = False
    """Whether to bump the leader epoch even if the leader does not change."""


AS_IT_IS: Final = PartitionTarget()


def completed(
    replicas: tuple[int, ...], isr: tuple[int, ...], removing: tuple[int, ...], adding: tuple[int, ...]
) -> tuple[tuple[int, ...], tuple[int, ...]] | None:
    """Return the replicas and the ISR as they will be after a reassignment completes. Return None if no reassignment is in progress or it
    cannot complete yet.

    A reassignment can complete once all new replicas are in the ISR and at least one ISR member would remain. If the reassignment lowers
    the replication factor, all remaining replicas must also be in the ISR. This keeps the ISR from shrinking more than necessary.
    """
    if not removing and not adding:
        return None
    remaining = tuple(replica for replica in replicas if replica not in removing)
    remaining_isr = tuple(member for member in isr if member not in removing)
    if not remaining or (removing and not remaining_isr) or not set(adding) <= set(remaining_isr):
        return None
    if len(adding) < len(removing) and not set(remaining) <= set(remaining_isr):
        return None
    return remaining, remaining_isr


def partition_change(
    topic_id: uuid.UUID,
    partition_id: int,
    partition: PartitionRegistration,
    given: PartitionChangeContext,
    target: PartitionTarget = AS_IT_IS,
    election: Election = Election.ONLINE,
) -> PartitionChangeRecord | None:
    """Build the record that moves a partition to its target state, electing a new leader if necessary. Return None if nothing changes."""
    return _Change(partition, given, target, election).record(topic_id, partition_id)


class _Change:
    """Computes a single partition change."""

    def __init__(
        self, partition: PartitionRegistration, given: PartitionChangeContext, target: PartitionTarget, election: Election
    ) -> None:
        self._partition = partition
        self._given = given
        self._target = target
        self._election = election
        self._isr = partition.isr if target.isr is None else target.isr
        self._replicas = partition.replicas if target.replicas is None else target.replicas
        self._removing = partition.removing_replicas if target.removing is None else target.removing
        self._adding = partition.adding_replicas if target.adding is None else target.adding
        self._elr = partition.eligible_leader_replicas
        self._was_unclean = False

    def record(self, topic_id: uuid.UUID, partition_id: int) -> PartitionChangeRecord | None:
        """Run all steps in order and return the resulting record, or None if nothing changes."""
        self._complete_reassignment()
        self._keep_eligible()
        leader = self._elect()
        before = self._partition
        named = leader if leader != before.leader or (self._target.raises_epoch and leader != NO_LEADER) else LEADER_UNCHANGED
        if named == LEADER_UNCHANGED and self._replicas != before.replicas and not set(before.replicas) <= set(self._replicas):
            # Force a leader epoch bump, so that later fetches from the removed replica are rejected.
            named = before.leader
        if self._was_unclean or not self._given.elr_enabled:
            self._elr = ()
        isr = self._isr if self._isr or self._given.elr_enabled else before.isr
        if named == LEADER_UNCHANGED and self._given.metadata_version < EPOCH_STAYS_ON_SHRINK_SINCE and not set(before.isr) <= set(isr):
            named = before.leader
        state = before.leader_recovery_state if self._target.recovery_state is None else self._target.recovery_state
        if self._was_unclean:
            state = LEADER_RECOVERING
        record = PartitionChangeRecord(
            partition_id=partition_id,
            topic_id=topic_id,
            isr=isr if isr != before.isr else None,
            leader=named,
            replicas=self._replicas if self._replicas != before.replicas else None,
            removing_replicas=self._removing if self._removing != before.removing_replicas else None,
            adding_replicas=self._adding if self._adding != before.adding_replicas else None,
            leader_recovery_state=state if state != before.leader_recovery_state else -1,
            directories=self._changed_directories(),
            eligible_leader_replicas=self._elr if self._elr != before.eligible_leader_replicas else None,
            last_known_elr=self._new_last_known_elr(named),
        )
        return None if _is_no_op(record) else record

    def _complete_reassignment(self) -> None:
        done = completed(self._replicas, self._isr, self._removing, self._adding)
        if done is not None:
            self._replicas, self._isr = done
            self._removing = self._adding = ()

    def _keep_eligible(self) -> None:
        """Update the eligible leader replicas (ELR).

        The high watermark cannot advance while the ISR is below its minimum size. Replicas that leave such an ISR still have every
        committed record, so they remain eligible for leadership.
        """
        if not self._given.elr_enabled:
            return
        if len(self._isr) >= self._given.min_isr:
            self._elr = ()
            return
        candidates = {*self._partition.isr, *self._elr} - {*self._isr, self._target.unclean_broker}
        self._elr = tuple(sorted(candidates & set(self._replicas)))

    def _elect(self) -> int:
        leader = self._elect_clean()
        if leader == NO_LEADER and self._may_lead_as_last_known():
            leader = self._partition.last_known_elr[0]
            self._was_unclean = True
        if leader == NO_LEADER and self._election is Election.UNCLEAN:
            leader = next(filter(self._given.is_acceptable, self._replicas), NO_LEADER)
            self._was_unclean = leader != NO_LEADER
        if self._was_unclean:
            self._isr = (leader,)
        elif leader in self._elr and leader != self._partition.leader:
            self._isr = (leader,)
            self._elr = tuple(replica for replica in self._elr if replica != leader)
        return leader

    def _elect_clean(self) -> int:
        first, *others = self._replicas
        order = (
            [first, self._partition.leader, *others] if self._election is Election.PREFERRED else [self._partition.leader, *self._replicas]
        )
        return next(filter(self._is_clean, order), NO_LEADER)

    def _is_clean(self, broker_id: int) -> bool:
        return broker_id in (self._isr or self._elr) and self._given.is_acceptable(broker_id)

    def _may_lead_as_last_known(self) -> bool:
        """Whether the last known leader can be elected. That replica may have lost records, so it is elected only if both the ISR and the
        ELR are empty.
        """
        known = self._partition.last_known_elr
        if not self._given.elr_enabled or self._isr or self._elr or len(known) != 1:
            return False
        return known[0] in self._replicas and self._given.is_acceptable(known[0])

    def _new_last_known_elr(self, named: int) -> tuple[int, ...] | None:
        known, leader = self._partition.last_known_elr, self._partition.leader
        if not self._given.elr_enabled:
            return None
        if named == NO_LEADER and not known and leader != NO_LEADER:
            return (leader,)
        return () if named >= 0 and known else None

    def _changed_directories(self) -> tuple[uuid.UUID, ...] | None:
        if self._given.metadata_version < DIRECTORIES_SINCE:
            return None
        before = self._partition
        if not self._target.directories and self._replicas == before.replicas:
            return None
        recorded = before.directories or (DIRECTORY_MIGRATING,) * len(before.replicas)
        known = dict(zip(before.replicas, recorded, strict=True))
        known.update(self._target.directories or {})
        directories = tuple(known[replica] if replica in known else self._given.directory_of_new(replica) for replica in self._replicas)
        return directories if directories != recorded else None


def _is_no_op(record: PartitionChangeRecord) -> bool:
    return (
        record.leader == LEADER_UNCHANGED
        and record.isr is None
        and record.eligible_leader_replicas is None
        and record.last_known_elr is None
        and record.replicas is None
        and record.removing_replicas is None
        and record.adding_replicas is None
        and record.directories is None
        and record.leader_recovery_state < 0
    )


def election_kind(old: PartitionRegistration, new: PartitionRegistration) -> str:
    """How the new leader was chosen, for display in the UI. Empty if the leader did not change.

    One of "preferred", "isr", "elr", "last known leader" or "unclean", or "none" if the partition is now leaderless.
    """
    if new.leader == old.leader:
        return ""
    if new.leader == NO_LEADER:
        return "none"
    if new.leader in old.isr:
        return "preferred" if new.leader == new.replicas[0] and old.leader in new.isr else "isr"
    if new.leader in new.isr and len(new.isr) > 1:
        return "isr"  # the new leader was added to the ISR by this same change
    if new.leader in old.eligible_leader_replicas:
        return "elr"
    if new.leader in old.adding_replicas and new.leader_recovery_state != LEADER_RECOVERING:
        return "isr"  # The new leader caught up, which completed a reassignment that removed all the other replicas.
    return "last known leader" if old.last_known_elr == (new.leader,) else "unclean"
