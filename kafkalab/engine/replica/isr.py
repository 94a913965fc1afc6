"""The leader's view of a partition's ISR.

ISR changes are committed by the controller. While a proposed change is in flight, the leader uses the *maximal* ISR, which includes both
joining and leaving replicas (KIP-497). A write is acknowledged only after it has reached every replica in the maximal ISR, so the write is
safe whether or not the change succeeds.
"""

from dataclasses import dataclass
from typing import TYPE_CHECKING

from kafkalab.engine.replica.remote import NEVER_FETCHED, UNKNOWN_BROKER_EPOCH, RemoteReplica

if TYPE_CHECKING:
    from kafkalab.engine.replica.registered_brokers import RegisteredBrokers


@dataclass(slots=True, eq=False)
class IsrProposal:
    """An ISR change that is waiting for the controller's decision."""

    isr: tuple[int, ...]
    broker_epochs: tuple[int, ...]
    """The broker epoch of each proposed ISR member, in the same order. An unknown epoch is -1."""
    joining: int | None
    """The broker being added, or None if the ISR is shrinking."""
    leader_epoch: int
    partition_epoch: int


class Isr:
    """A partition's in-sync replicas and the state of its remote replicas. Empty on a follower."""

    __slots__ = ("_brokers", "_lag_time_max_ms", "_node_id", "committed", "maximal", "min_size", "pending", "remotes")

    def __init__(self, node_id: int, brokers: RegisteredBrokers, lag_time_max_ms: float) -> None:
        """``lag_time_max_ms`` is replica.lag.time.max.ms."""
        self._node_id = node_id
        self._brokers = brokers
        self._lag_time_max_ms = lag_time_max_ms
        self.committed: tuple[int, ...] = ()
        """The ISR that the controller has committed."""
        self.maximal: frozenset[int] = frozenset()
        self.pending: IsrProposal | None = None
        """The in-flight ISR change, if any. Only one change can be in flight at a time."""
        self.min_size = 1
        """The value of min.insync.replicas, capped at the number of replicas."""
        self.remotes: dict[int, RemoteReplica] = {}
        """The state of each follower replica, keyed by broker id."""

    def clear(self) -> None:
        """Reset the state when this broker stops leading the partition."""
        self.committed = ()
        self.maximal = frozenset()
        self.pending = None
        self.remotes = {}

    def assign(self, replicas: tuple[int, ...]) -> None:
        """Update the partition's replica assignment."""
        for broker_id in replicas:
            if broker_id != self._node_id and broker_id not in self.remotes:
                replica = self.remotes[broker_id] = RemoteReplica(broker_id)
                replica.in_maximal_isr = broker_id in self.maximal
        for broker_id in [remote_id for remote_id in self.remotes if remote_id not in replicas]:
            del self.remotes[broker_id]

    def commit(self, isr: tuple[int, ...]) -> None:
        """Apply an ISR that the controller has committed."""
        for broker_id in self.committed:
            if broker_id not in isr and (removed := self.remotes.get(broker_id)) is not None:
                # Ignore a replica that was removed from the ISR until it fetches again. Otherwise, a replica whose disk has failed but
                # whose broker is still up could hold back the high watermark.
                removed.broker_epoch = NEVER_FETCHED
        self.committed = isr
        self.pending = None
        self._set_maximal(frozenset(isr))

    def _set_maximal(self, maximal: frozenset[int]) -> None:
        self.maximal = maximal
        for replica in self.remotes.values():
            replica.in_maximal_isr = replica.broker_id in maximal

    def may_join(self, replica: RemoteReplica, required_offset: int, log_end_offset: int, now_ms: float) -> bool:
        """Whether the leader can propose adding a replica to the ISR.

        :param required_offset: the offset that the replica must have reached. It is never below the high watermark or the start offset of
            the leader epoch.
        """
        if (
            self.pending is not None
            or replica.in_maximal_isr
            or replica.log_end_offset < required_offset
            or not self._brokers.is_isr_eligible(replica.broker_id, replica.broker_epoch)
        ):
            return False
        # While the ISR is below its minimum size, the high watermark is frozen and can be far behind the log end offset. Require the
        # replica to catch up fully in that case. Otherwise it would repeatedly join the ISR and be removed for lagging (KAFKA-19996).
        return len(self.committed) >= self.min_size or replica.is_caught_up(log_end_offset, now_ms, self._lag_time_max_ms)

    def is_about_to_join(self, replica: RemoteReplica, log_end_offset: int, now_ms: float) -> bool:
        """Whether a replica is about to join the maximal ISR. If so, the high watermark must not advance past the replica's log end
        offset.
        """
        return replica.is_caught_up(log_end_offset, now_ms, self._lag_time_max_ms) and self._brokers.is_isr_eligible(
            replica.broker_id, replica.broker_epoch
        )

    def lagging(self, log_end_offset: int, now_ms: float) -> tuple[int, ...]:
        """Return the ISR members that have been lagging for longer than replica.lag.time.max.ms."""
        return tuple(
            replica.broker_id
            for replica in self.remotes.values()
            if replica.in_maximal_isr and not replica.is_caught_up(log_end_offset, now_ms, self._lag_time_max_ms)
        )

    def propose(self, isr: tuple[int, ...], joining: int | None, leader_epoch: int, partition_epoch: int) -> IsrProposal:
        """Start an ISR change and return the proposal to send to the controller."""
        epochs = []
        for broker_id in isr:
            if broker_id == self._node_id:
                own_epoch = self._brokers.epoch_of(broker_id)
                epochs.append(UNKNOWN_BROKER_EPOCH if own_epoch is None else own_epoch)
            else:
                # If an ISR member has not fetched yet, report its broker epoch as unknown. This is safe even if that broker has restarted:
                # the controller will already have removed it from the ISR, and will reject this ISR change because the partition epoch is
                # stale.
                remote = self.remotes.get(broker_id)
                epochs.append(UNKNOWN_BROKER_EPOCH if remote is None or remote.broker_epoch == NEVER_FETCHED else remote.broker_epoch)
        self.pending = IsrProposal(isr, tuple(epochs), joining, leader_epoch, partition_epoch)
        if joining is not None:
            self._set_maximal(frozenset(isr))
        return self.pending
