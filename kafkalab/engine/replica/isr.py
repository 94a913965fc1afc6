"""The ISR of a partition, as its leader keeps it.

The ISR is what the controller has committed. While a change that the leader has proposed is in flight,
the *maximal* ISR counts: a replica that is to join belongs to it already, one that is to leave belongs
to it still (KIP-497). So nothing is acknowledged that would be lost with either outcome of the change.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from kafkalab.engine.replica.remote import NEVER_FETCHED, UNKNOWN_BROKER_EPOCH, RemoteReplica

if TYPE_CHECKING:
    from kafkalab.engine.replica.registered_brokers import RegisteredBrokers


@dataclass(slots=True, eq=False)
class IsrProposal:
    """An ISR that was proposed to the controller and has not been decided on."""

    isr: tuple[int, ...]
    broker_epochs: tuple[int, ...]
    """Parallel to the ISR; -1 where the replica's epoch is not known."""
    joining: int | None
    """The broker that is to join; None if members are to leave."""
    leader_epoch: int
    partition_epoch: int


class Isr:
    """The in-sync replicas of one partition, and what is known of its other replicas. Empty on a follower."""

    __slots__ = ("_brokers", "_lag_time_max_ms", "_node_id", "committed", "maximal", "min_size", "pending", "remotes")

    def __init__(self, node_id: int, brokers: RegisteredBrokers, lag_time_max_ms: float) -> None:
        """``lag_time_max_ms`` is replica.lag.time.max.ms."""
        self._node_id = node_id
        self._brokers = brokers
        self._lag_time_max_ms = lag_time_max_ms
        self.committed: tuple[int, ...] = ()
        """As decided by the controller."""
        self.maximal: frozenset[int] = frozenset()
        self.pending: IsrProposal | None = None
        """The change in flight; at most one."""
        self.min_size = 1
        """min.insync.replicas, but at most the number of replicas."""
        self.remotes: dict[int, RemoteReplica] = {}
        """All replicas but the leader's own."""

    def clear(self) -> None:
        """The partition is not led here any more."""
        self.committed = ()
        self.maximal = frozenset()
        self.pending = None
        self.remotes = {}

    def assign(self, replicas: tuple[int, ...]) -> None:
        """Take over the partition's assigned replicas."""
        for broker_id in replicas:
            if broker_id != self._node_id and broker_id not in self.remotes:
                replica = self.remotes[broker_id] = RemoteReplica(broker_id)
                replica.in_maximal_isr = broker_id in self.maximal
        for broker_id in [one for one in self.remotes if one not in replicas]:
            del self.remotes[broker_id]

    def commit(self, isr: tuple[int, ...]) -> None:
        """The controller has decided."""
        for broker_id in self.committed:
            if broker_id not in isr and (removed := self.remotes.get(broker_id)) is not None:
                # Its disk may have failed while its broker goes on. The high watermark waits for it only once it fetches again.
                removed.broker_epoch = NEVER_FETCHED
        self.committed = isr
        self.pending = None
        self._set_maximal(frozenset(isr))

    def _set_maximal(self, maximal: frozenset[int]) -> None:
        self.maximal = maximal
        for replica in self.remotes.values():
            replica.in_maximal_isr = replica.broker_id in maximal

    def may_join(self, replica: RemoteReplica, required_offset: int, log_end_offset: int, now_ms: float) -> bool:
        """Whether a replica can be proposed for the ISR.

        :param required_offset: what it must have: everything committed, and the log as it was at the start of the leader epoch.
        """
        if (
            self.pending is not None
            or replica.in_maximal_isr
            or replica.log_end_offset < required_offset
            or not self._brokers.is_isr_eligible(replica.broker_id, replica.broker_epoch)
        ):
            return False
        # While the ISR is too small, the high watermark does not advance. A replica that has reached only the high watermark
        # would join, lag, leave and join again (KAFKA-19996).
        return len(self.committed) >= self.min_size or replica.is_caught_up(log_end_offset, now_ms, self._lag_time_max_ms)

    def is_about_to_join(self, replica: RemoteReplica, log_end_offset: int, now_ms: float) -> bool:
        """Whether the high watermark waits for a replica that is not in the maximal ISR yet."""
        return replica.is_caught_up(log_end_offset, now_ms, self._lag_time_max_ms) and self._brokers.is_isr_eligible(
            replica.broker_id, replica.broker_epoch
        )

    def lagging(self, log_end_offset: int, now_ms: float) -> tuple[int, ...]:
        """The members that have lagged for longer than replica.lag.time.max.ms."""
        return tuple(
            replica.broker_id
            for replica in self.remotes.values()
            if replica.in_maximal_isr and not replica.is_caught_up(log_end_offset, now_ms, self._lag_time_max_ms)
        )

    def propose(self, isr: tuple[int, ...], joining: int | None, leader_epoch: int, partition_epoch: int) -> IsrProposal:
        """Begin a change of the ISR; returns what to send to the controller."""
        epochs = []
        for broker_id in isr:
            if broker_id == self._node_id:
                own_epoch = self._brokers.epoch_of(broker_id)
                epochs.append(UNKNOWN_BROKER_EPOCH if own_epoch is None else own_epoch)
            else:
                # The epoch of a member that has not fetched yet is not known. If its broker has restarted, the controller has
                # taken it out of the ISR, and refuses the proposal because of its partition epoch.
                remote = self.remotes.get(broker_id)
                epochs.append(UNKNOWN_BROKER_EPOCH if remote is None or remote.broker_epoch == NEVER_FETCHED else remote.broker_epoch)
        self.pending = IsrProposal(isr, tuple(epochs), joining, leader_epoch, partition_epoch)
        if joining is not None:
            self._set_maximal(frozenset(isr))
        return self.pending
