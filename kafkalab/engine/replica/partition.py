"""A partition hosted on a broker: its role, its log and its high watermark.

The rules follow Kafka 4.3:

* The high watermark is the lowest log end offset among the replicas in the maximal ISR (:mod:`~kafkalab.engine.replica.isr`). Eligible
  replicas that have caught up and are about to join the ISR also count. The high watermark never decreases while this broker is the leader.
* The high watermark does not advance while the ISR is smaller than min.insync.replicas, regardless of acks (KIP-966).
* A follower can join the ISR once it has reached both the high watermark and the start offset of the leader epoch.
* A new leader starts with the high watermark that it had as a follower, and cannot advance it until every ISR member has fetched in the new
  epoch.
* A follower's position is updated from its fetch request, but only if its log has not diverged.

This module contains the partition state and its transitions. See :mod:`~kafkalab.engine.replica.partition_reads` for fetches,
:mod:`~kafkalab.engine.replica.following` for follower appends, :mod:`~kafkalab.engine.replica.deletion` for DeleteRecords and
:mod:`~kafkalab.engine.replica.offsets` for ListOffsets.
"""

import uuid
from typing import TYPE_CHECKING, Final, Protocol

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.replica.delayed_delete import DeletionWaiters
from kafkalab.engine.replica.delayed_fetch import FetchWaiters
from kafkalab.engine.replica.delayed_produce import ProduceWaiters
from kafkalab.engine.replica.isr import Isr, IsrProposal
from kafkalab.engine.replica.remote import UNKNOWN_OFFSET, RemoteReplica

if TYPE_CHECKING:
    from kafkalab.engine.log.partition.log import AppendInfo, Log
    from kafkalab.engine.metadata.image import PartitionRegistration
    from kafkalab.engine.replica.registered_brokers import RegisteredBrokers
    from kafkalab.engine.replica.tracking import WaitingFetch
    from kafkalab.engine.telemetry.storage import SentFetch

NO_EPOCH: Final = -1


class PartitionHost(Protocol):
    """The broker services that a partition uses."""

    brokers: RegisteredBrokers
    lag_time_max_ms: float

    def propose_isr(self, partition: HostedPartition, proposal: IsrProposal) -> None:
        """Propose an ISR change to the controller."""

    def mark_changed(self, partition: HostedPartition) -> None:
        """Called when the partition's offsets or role change."""

    def first_write_acknowledged(self, partition: HostedPartition, offset: int, client_id: str, application: str) -> None:
        """Called when a new leader acknowledges its first produce request."""

    def follower_arrived(self, broker_id: int, partition: HostedPartition) -> None:
        """Record a follower's first fetch of a partition in the current leader epoch."""


class HostedPartition:
    """A partition that this broker leads or follows."""

    __slots__ = (
        "brokers",
        "deletions",
        "fetches",
        "first_write_pending",
        "future_log",
        "high_watermark",
        "host",
        "is_changed",
        "is_leader",
        "isr",
        "last_fetch",
        "leader_epoch",
        "leader_epoch_start_offset",
        "leader_id",
        "log",
        "node_id",
        "partition_epoch",
        "produces",
        "replicas",
        "topic_id",
        "topic_partition",
    )

    def __init__(
        self, topic_partition: TopicPartition, topic_id: uuid.UUID, node_id: int, log: Log, host: PartitionHost, *, high_watermark: int
    ) -> None:
        self.topic_partition = topic_partition
        self.topic_id = topic_id
        self.node_id = node_id
        self.host = host
        self.brokers = host.brokers
        self.log = log
        self.future_log: Log | None = None
        """The future replica's log, while the replica is being moved to another log directory."""
        self.high_watermark = max(log.log_start_offset, min(high_watermark, log.log_end_offset))
        """The offset below which all records are committed. It never exceeds the log end offset."""
        self.leader_id = -1
        self.is_leader = False
        self.leader_epoch = NO_EPOCH
        self.partition_epoch = NO_EPOCH
        self.leader_epoch_start_offset = UNKNOWN_OFFSET
        """The leader's log end offset when it became leader in this epoch."""
        self.replicas: tuple[int, ...] = ()
        self.isr = Isr(node_id, host.brokers, host.lag_time_max_ms)
        self.first_write_pending = False
        """True until the first client write is acknowledged in this leader epoch."""
        self.is_changed = False
        """Whether the partition is already marked for the next telemetry sample."""
        self.last_fetch: SentFetch | None = None
        """The records that were most recently sent to a consumer."""
        # The delayed requests that are waiting on this partition.
        self.produces = ProduceWaiters()
        self.fetches = FetchWaiters()
        self.deletions = DeletionWaiters()

    # --- role ----------------------------------------------------------------------------------

    def become_leader(self, registration: PartitionRegistration, now_ms: float) -> bool:
        """Become or remain the leader. Return whether a new leader epoch starts."""
        is_new_epoch = registration.leader_epoch > self.leader_epoch
        was_leader = self.is_leader
        if was_leader and not is_new_epoch and registration.partition_epoch <= self.partition_epoch:
            # This broker proposed the ISR change and applied it when the controller responded. The response does not include the replica
            # list, so that list must still be updated if the change completed a reassignment.
            if registration.partition_epoch == self.partition_epoch and registration.replicas != self.replicas:
                self._assign(registration.replicas)
                self.isr.assign(registration.replicas)
                self.maybe_advance_high_watermark(now_ms)
            return False
        self.is_leader = True
        self.leader_id = self.node_id
        self.leader_epoch = registration.leader_epoch
        self.partition_epoch = registration.partition_epoch
        self._assign(registration.replicas)
        self.isr.assign(registration.replicas)
        begins = is_new_epoch or not was_leader
        if begins:
            log_end = self.leader_epoch_start_offset = self.log.log_end_offset
            self.first_write_pending = True
            for replica in self.isr.remotes.values():
                replica.reset(now_ms, log_end, is_same_leader=was_leader, in_sync=replica.broker_id in registration.isr)
        self._commit_isr(registration.isr)
        self.maybe_advance_high_watermark(now_ms)
        if begins:
            # Complete the fetches that have been waiting since the old epoch, so that followers and consumers learn about the new epoch.
            self.fetches.complete()
        self.host.mark_changed(self)
        return begins

    def become_follower(self, registration: PartitionRegistration) -> bool:
        """Become or remain a follower. Return whether the leader or leader epoch changed."""
        is_new = self.is_leader or registration.leader_epoch != self.leader_epoch or registration.leader != self.leader_id
        self.is_leader = False
        self.leader_id = registration.leader
        self.leader_epoch = registration.leader_epoch
        self.partition_epoch = registration.partition_epoch
        self.leader_epoch_start_offset = UNKNOWN_OFFSET
        self._assign(registration.replicas)
        self.isr.clear()
        self.first_write_pending = False
        if is_new:
            self.produces.fail(Errors.NOT_LEADER_OR_FOLLOWER)
            self.deletions.fail(Errors.NOT_LEADER_OR_FOLLOWER)
            self.fetches.complete()
        self.host.mark_changed(self)
        return is_new

    def stop(self, error: Errors = Errors.NOT_LEADER_OR_FOLLOWER) -> None:
        """Stop hosting the partition and complete all delayed requests."""
        self.is_leader = False
        self.leader_id = -1
        self.isr.pending = None
        self.produces.fail(error)
        self.deletions.fail(Errors.UNKNOWN_TOPIC_OR_PARTITION)
        self.fetches.close()

    def _assign(self, replicas: tuple[int, ...]) -> None:
        self.replicas = replicas
        self.update_min_isr()

    def update_min_isr(self) -> None:
        """Reload min.insync.replicas from the log config."""
        self.isr.min_size = min(self.log.config.min_insync_replicas, len(self.replicas)) if self.replicas else 1

    # --- ISR -----------------------------------------------------------------------------------

    def _commit_isr(self, isr: tuple[int, ...]) -> None:
        self.isr.commit(isr)
        # Recheck each follower on its next fetch, because no follower could join the ISR while this change was in flight.
        self.fetches.mark_dirty()

    def _propose_isr(self, isr: tuple[int, ...], joining: int | None) -> None:
        self.host.propose_isr(self, self.isr.propose(isr, joining, self.leader_epoch, self.partition_epoch))

    def maybe_expand_isr(self, replica: RemoteReplica, now_ms: float) -> None:
        """Propose adding a follower to the ISR if the follower is caught up and eligible."""
        required_offset = max(self.high_watermark, self.leader_epoch_start_offset)
        if self.isr.may_join(replica, required_offset, self.log.log_end_offset, now_ms):
            self._propose_isr((*self.isr.committed, replica.broker_id), replica.broker_id)

    def maybe_shrink_isr(self, now_ms: float) -> tuple[int, ...]:
        """Propose removing the ISR members that have lagged for too long, and return their ids."""
        if not self.is_leader or self.isr.pending is not None:
            return ()
        lagging = self.isr.lagging(self.log.log_end_offset, now_ms)
        if lagging:
            self._propose_isr(tuple(broker_id for broker_id in self.isr.committed if broker_id not in lagging), None)
        return lagging

    def isr_decided(self, isr: tuple[int, ...], leader_epoch: int, partition_epoch: int, now_ms: float) -> None:
        """Apply the committed partition state from the controller's response."""
        if not self.is_leader or leader_epoch != self.leader_epoch or partition_epoch < self.partition_epoch:
            return
        self.partition_epoch = partition_epoch
        self._commit_isr(isr)
        self.host.mark_changed(self)
        self.maybe_advance_high_watermark(now_ms)

    def isr_rejected(self, proposal: IsrProposal, now_ms: float) -> None:
        """Revert to the committed ISR after the controller has definitively rejected the proposal."""
        if self.isr.pending is proposal:
            self._commit_isr(self.isr.committed)
            # The proposed ISR change was rejected, so the leader no longer has to wait for a replica that was about to join the ISR. This
            # may let the high watermark advance.
            self.maybe_advance_high_watermark(now_ms)

    # --- the leader's log and the high watermark --------------------------------------------------

    def append_as_leader(
        self,
        data: bytes,
        acks: int,
        now_ms: float,
        *,
        client: bool = True,
        transaction_version: int | None = None,
        to_wake: list[WaitingFetch] | None = None,
    ) -> AppendInfo:
        """Append one record batch to the leader's log.

        :param transaction_version: see :meth:`Log.append_as_leader`.
        :param to_wake: if given, delayed follower fetches are added to this collection, so that the caller can wake them after its
            last append. Otherwise, the fetches are woken immediately.
        :raises ApiError: if the batch is rejected. Nothing is appended.
        """
        if not self.is_leader:
            raise ApiError(Errors.NOT_LEADER_OR_FOLLOWER)
        isr = self.isr
        if acks == -1 and len(isr.committed) < isr.min_size:
            raise ApiError(
                Errors.NOT_ENOUGH_REPLICAS,
                f"The size of the current ISR : {len(isr.committed)} is insufficient to satisfy the min.isr requirement "
                f"of {isr.min_size} for partition {self.topic_partition}, live replica(s) broker.id are : {list(isr.committed)}",
            )
        info = self.log.append_as_leader(data, self.leader_epoch, client=client, transaction_version=transaction_version)
        if not info.duplicate:
            if not self.is_changed:
                self.host.mark_changed(self)
            # An append advances the high watermark immediately only if the leader is the sole ISR member.
            if len(isr.maximal) == 1:
                self.maybe_advance_high_watermark(now_ms)
            fetches = self.fetches
            if fetches.tracked or fetches.followers:
                fetches.wake_followers(to_wake)
        return info

    def maybe_advance_high_watermark(self, now_ms: float) -> bool:
        """Advance the high watermark to the highest offset that every member of the maximal ISR has reached. The cost is linear in the
        number of replicas.
        """
        isr = self.isr
        if not self.is_leader or len(isr.committed) < isr.min_size:
            return False
        log_end = offset = self.log.log_end_offset
        for replica in isr.remotes.values():
            if replica.log_end_offset < offset and (replica.in_maximal_isr or isr.is_about_to_join(replica, log_end, now_ms)):
                offset = replica.log_end_offset
        if offset <= self.high_watermark:
            return False
        self.high_watermark = offset
        if not self.is_changed:
            self.host.mark_changed(self)
        # Do not wake the delayed follower fetches. Followers get the new high watermark in their next fetch response.
        fetches = self.fetches
        if fetches.tracked:
            fetches.mark_dirty()
        if self.produces.results:
            self._acknowledge_committed()
        if fetches.consumers:
            fetches.wake_consumers(self.high_watermark, self.log)
        return True

    def _acknowledge_committed(self) -> None:
        while (result := self.produces.pop_committed(self.high_watermark)) is not None:
            operation = result.operation
            assert operation is not None, "only open results wait"
            if not operation.is_internal:
                if len(self.isr.maximal) < self.isr.min_size:
                    operation.settle(result, Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND)
                    continue
                if self.first_write_pending:
                    self.acknowledge_first_write(result.base_offset, operation.client_id or "", operation.application)
            operation.settle(result, Errors.NONE)

    def acknowledge_first_write(self, offset: int, client_id: str, application: str) -> None:
        """Record that a client write was acknowledged for the first time in this leader epoch."""
        self.first_write_pending = False
        self.host.first_write_acknowledged(self, offset, client_id, application)

    # --- the follower's log ----------------------------------------------------------------------

    def follow_high_watermark(self, leader_high_watermark: int) -> None:
        """Set the high watermark to the leader's value, capped at the local log end offset."""
        offset = min(leader_high_watermark, self.log.log_end_offset)
        if offset > self.high_watermark:
            self.high_watermark = offset
            if not self.is_changed:
                self.host.mark_changed(self)
            if self.fetches.consumers:
                self.fetches.wake_consumers(offset, self.log)

    def truncate_to(self, offset: int) -> None:
        """Truncate the log to remove records that the leader does not have."""
        self.log.truncate_to(offset)
        if self.future_log is not None:
            self.future_log.truncate_to(self.log.log_end_offset)
        self._after_truncation()

    def truncate_fully_and_start_at(self, offset: int) -> None:
        """Delete all records and restart the log at ``offset``. Used when the leader's log starts beyond the local log end offset."""
        self.log.truncate_fully_and_start_at(offset)
        if self.future_log is not None:
            self.future_log.truncate_fully_and_start_at(offset)
        self._after_truncation()

    def _after_truncation(self) -> None:
        log = self.log
        self.high_watermark = max(log.log_start_offset, min(self.high_watermark, log.log_end_offset))
        self.fetches.complete()
        self.host.mark_changed(self)

    # --- leader epochs ---------------------------------------------------------------------------

    def check_leader_epoch(self, current_leader_epoch: int) -> None:
        """Reject a request whose leader epoch differs from the partition's leader epoch. An epoch of -1 skips the check.

        :raises ApiError: FENCED_LEADER_EPOCH if the request's epoch is older, or UNKNOWN_LEADER_EPOCH if it is newer.
        """
        if current_leader_epoch not in (NO_EPOCH, self.leader_epoch):
            if current_leader_epoch < self.leader_epoch:
                raise ApiError(
                    Errors.FENCED_LEADER_EPOCH,
                    f"Leader epoch {current_leader_epoch} of {self.topic_partition} is older than the current epoch {self.leader_epoch}",
                )
            raise ApiError(
                Errors.UNKNOWN_LEADER_EPOCH,
                f"Leader epoch {current_leader_epoch} of {self.topic_partition} is newer than this broker's leader epoch "
                f"{self.leader_epoch}",
            )

    def check_readable(self, current_leader_epoch: int, *, needs_leader: bool) -> None:
        """Reject a read that has the wrong leader epoch. On a follower, also reject reads that only the leader may serve.

        :raises ApiError: FENCED_LEADER_EPOCH, UNKNOWN_LEADER_EPOCH or NOT_LEADER_OR_FOLLOWER.
        """
        self.check_leader_epoch(current_leader_epoch)
        if needs_leader and not self.is_leader:
            raise ApiError(Errors.NOT_LEADER_OR_FOLLOWER)

    def end_offset_for_epoch(self, epoch: int) -> tuple[int, int]:
        """Return the largest epoch less than or equal to ``epoch``, and its end offset. Return (-1, -1) if the end offset cannot be
        determined.

        On the leader, the current epoch is included even if it has no records yet.
        """
        log = self.log
        latest = log.latest_epoch
        if self.is_leader and epoch != NO_EPOCH and (epoch > latest or latest < 0):
            if epoch == self.leader_epoch:
                return epoch, log.log_end_offset
            if epoch < self.leader_epoch:
                return (epoch if latest < 0 else latest), self.leader_epoch_start_offset
        return log.end_offset_for_epoch(epoch)

    def epoch_at(self, offset: int) -> int:
        """Return the leader epoch in which the record at ``offset`` was or will be written, or -1 if it is unknown."""
        if self.is_leader and offset >= self.leader_epoch_start_offset:
            return self.leader_epoch
        return self.log.epoch_at(offset)

    def offset_lags_epoch_start(self) -> bool:
        """Whether this is a new leader that does not know yet how much of its log is committed."""
        return self.is_leader and self.high_watermark < self.leader_epoch_start_offset
