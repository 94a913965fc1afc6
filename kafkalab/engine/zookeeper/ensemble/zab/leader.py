"""Implements the three phases of the leader role.

- **Discovery.** The leader collects the last accepted epoch from a majority of the servers and proposes a higher one, which a majority must
  accept. Each server accepts a given epoch only once, so no epoch can have two leaders. If a server in that majority has a more recent
  transaction history, the leader steps down.
- **Synchronization.** The leader sends its transaction history to the followers. The history is committed once a majority of the servers
  have persisted it and switched to the new epoch.
- **Broadcast.** The leader proposes transactions, and commits each transaction once a majority has persisted it.
"""

from collections import deque
from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any, Final

from kafkalab.common.texts import translatable
from kafkalab.engine.telemetry.zookeeper import EnsembleLeaderElected
from kafkalab.engine.zookeeper.ensemble.zab.interface import COUNTER_BITS, ZabState
from kafkalab.engine.zookeeper.ensemble.zab.member import ZabMember, ZabRole
from kafkalab.engine.zookeeper.ensemble.zab.packets import IS_NEW_PROMISE, NEEDS_SNAPSHOT, PacketKind, QuorumPacket
from kafkalab.engine.zookeeper.ensemble.zab.proposals import Proposal, encode_proposals

COUNTER_MAX: Final = (1 << COUNTER_BITS) - 1


@dataclass(slots=True)
class Learner:
    """The state that the leader keeps for each connected follower."""

    accepted_epoch: int
    ack_epoch: QuorumPacket | None = None
    has_history: bool = False
    """Whether the leader has sent its transaction history to this follower. From that point on, the follower receives every new proposal
    and commit.
    """
    acked_zxid: int | None = None
    """The last zxid that the follower acknowledged, or None until the follower has switched to the leader's epoch."""
    silent_beats: int = 0
    awaited_zxid: int = 0
    awaited_beats: int = 0
    """How long the leader has been waiting for the follower to acknowledge ``awaited_zxid``, in half ticks.

    The follower is disconnected if this takes too long. Without this timeout, a follower on a slow link could stay connected by responding
    to pings while the leader's send queue grows without bound.
    """

    def beat(self, last_zxid: int) -> None:
        self.silent_beats += 1
        self.awaited_beats += 1
        if self.acked_zxid is not None and self.acked_zxid >= self.awaited_zxid:
            self.awaited_zxid, self.awaited_beats = last_zxid, 0


class ZabLeader(ZabRole):
    """Implements a server's behavior after it has won a leader election."""

    state = ZabState.LEADING

    def __init__(self, member: ZabMember) -> None:
        super().__init__(member)
        self.leader_id = member.node_id
        self._epoch = 0
        self._learners: dict[int, Learner] = {}
        self._promised = {member.node_id}
        self._beats = 0
        self._submitted: list[tuple[int, bytes, Any]] = []
        """The transactions that have been submitted but not yet proposed, as (server id, payload, origin) tuples.

        At the end of the current event loop iteration, these transactions are proposed together in one packet and one disk write.
        """
        self._next_zxid = 0
        self._sync_requests: deque[tuple[int, int, Learner | None]] = deque()
        """The pending sync requests. Each entry has the zxid to wait for, the id of the requesting server, and that server's
        :class:`Learner` if it is a follower.
        """

    @property
    def synced_followers(self) -> tuple[int, ...]:
        return tuple(sorted(peer_id for peer_id, learner in self._learners.items() if learner.acked_zxid is not None))

    def begin(self) -> None:
        self._announce(self._member.connected)
        self._discover()

    def end(self) -> None:
        super().end()
        for peer_id in self._learners:
            self._member.disconnect(peer_id)

    def beat(self) -> None:
        member = self._member
        self._beats += 1
        # Use the shorter timeout during the discovery phase. The other servers respond immediately in this phase, unless they have chosen a
        # different leader.
        if not self.is_serving and self._is_overdue(self._beats, is_up_to_date=len(self._promised) < member.majority):
            member.look(translatable("timed out waiting for a majority of servers to synchronize"))
            return
        for peer_id, learner in list(self._learners.items()):
            learner.beat(self._history.last_zxid)
            is_silent = self._is_overdue(learner.silent_beats, is_up_to_date=learner.acked_zxid is not None)
            if is_silent or self._is_overdue(learner.awaited_beats, is_up_to_date=False):
                member.disconnect(peer_id)
                del self._learners[peer_id]
            elif learner.acked_zxid is not None:
                member.send(peer_id, QuorumPacket(PacketKind.PING))
        # Announce this server's leadership to connected peers that are not following it. Sending these packets also detects connections
        # that are dead because the peer lost power.
        self._announce(member.connected - self._learners.keys())
        self._check_quorum(translatable("no response from a majority of servers within syncLimit"))

    def handle_connected(self, peer_id: int) -> None:
        self._announce([peer_id])

    def handle_disconnected(self, peer_id: int) -> None:
        self._learners.pop(peer_id, None)
        self._check_quorum(translatable("this server is no longer connected to a majority of servers"))

    def _check_quorum(self, cause: str) -> None:
        if self.is_serving and len(self.synced_followers) + 1 < self._member.majority:
            self._member.look(cause)

    def _announce(self, peer_ids: Iterable[int]) -> None:
        for peer_id in sorted(peer_ids):
            self._member.send(peer_id, QuorumPacket(PacketKind.LEADING, epoch=self._epoch))

    def handle(self, peer_id: int, packet: QuorumPacket) -> None:
        kind, learner = packet.kind, self._learners.get(peer_id)
        if learner is None:
            if kind == PacketKind.FOLLOWER_INFO:
                self._handle_follower_info(peer_id, packet.epoch)
            elif kind == PacketKind.VOTE:
                self._announce([peer_id])
            elif kind == PacketKind.LEADING and not self.is_serving and (packet.epoch, peer_id) > (self._epoch, self._member.node_id):
                self._member.look(translatable("server {server} has won another election").format(server=peer_id))
            return
        learner.silent_beats = 0
        if kind == PacketKind.ACK and learner.has_history:
            self._handle_ack(peer_id, learner, packet.zxid)
        elif kind == PacketKind.ACK_EPOCH and self._epoch:
            self._handle_ack_epoch(peer_id, learner, packet)
        elif not self.is_serving:
            return
        elif kind == PacketKind.REQUEST:
            self._enqueue(peer_id, packet.data, None)
        elif kind == PacketKind.SYNC:
            self._enqueue_sync(peer_id, learner)
        elif kind == PacketKind.PING and packet.data:
            self._member.machine.handle_heartbeat(packet.data)

    # --- discovery -------------------------------------------------------------------------------

    def _handle_follower_info(self, peer_id: int, accepted_epoch: int) -> None:
        self._learners[peer_id] = Learner(accepted_epoch)
        if not self._epoch:
            self._discover()
        elif accepted_epoch <= self._epoch:
            self._member.send(peer_id, QuorumPacket(PacketKind.LEADER_INFO, epoch=self._epoch))
        else:
            # The peer has accepted a higher epoch, so it can never follow this leader. Record the peer's epoch locally, so that the next
            # leader chooses an even higher one.
            self._history.accept_epoch(accepted_epoch)
            self._member.look(translatable("server {server} has accepted a higher epoch").format(server=peer_id))

    def _discover(self) -> None:
        if len(self._learners) + 1 < self._member.majority:
            return
        self._epoch = 1 + max([self._history.accepted_epoch, *(learner.accepted_epoch for learner in self._learners.values())])
        self._next_zxid = (self._epoch << COUNTER_BITS) + 1
        self._history.accept_epoch(self._epoch)
        for peer_id in self._learners:
            self._member.send(peer_id, QuorumPacket(PacketKind.LEADER_INFO, epoch=self._epoch))
        self._establish()

    def _handle_ack_epoch(self, peer_id: int, learner: Learner, packet: QuorumPacket) -> None:
        member, history = self._member, self._history
        learner.ack_epoch = packet
        if len(self._promised) < member.majority:
            if (packet.epoch, packet.zxid) > (history.current_epoch, history.last_zxid):
                member.look(translatable("server {server} has a newer transaction history").format(server=peer_id))
                return
            if packet.number & IS_NEW_PROMISE:
                self._promised.add(peer_id)
        if len(self._promised) >= member.majority:
            for other_id, other in self._learners.items():
                if other.ack_epoch is not None and not other.has_history:
                    member.send(other_id, self._history_for(other.ack_epoch))
                    other.has_history = True

    # --- synchronisation -------------------------------------------------------------------------

    def _history_for(self, ack_epoch: QuorumPacket) -> QuorumPacket:
        history = self._history
        shared_zxid = None if ack_epoch.number & NEEDS_SNAPSHOT else history.newest_up_to(ack_epoch.zxid)
        if shared_zxid is None:
            snapshot = self._member.machine.snapshot()
            rest = encode_proposals(history.after(history.applied_zxid))
            return QuorumPacket(PacketKind.SNAP, history.applied_zxid, number=len(snapshot), data=snapshot + rest)
        kind = PacketKind.DIFF if shared_zxid == ack_epoch.zxid else PacketKind.TRUNC
        return QuorumPacket(kind, shared_zxid, data=encode_proposals(history.after(shared_zxid)))

    def _handle_ack(self, peer_id: int, learner: Learner, zxid: int) -> None:
        is_first = learner.acked_zxid is None
        learner.acked_zxid = zxid
        if is_first and self.is_serving:
            self._member.send(peer_id, QuorumPacket(PacketKind.UP_TO_DATE, self._history.applied_zxid))
        self.handle_stored()

    def handle_stored(self) -> None:
        if self.is_serving:
            self._commit()
        else:
            self._establish()

    def _establish(self) -> None:
        member, history = self._member, self._history
        followers = self.synced_followers
        if not self._epoch or len(followers) + 1 < member.majority or history.durable_zxid < history.last_zxid:
            return
        history.enter_epoch()
        for peer_id, learner in self._learners.items():
            if learner.has_history:
                member.send(peer_id, QuorumPacket(PacketKind.UP_TO_DATE if peer_id in followers else PacketKind.COMMIT, history.last_zxid))
        member.sink.emit(
            EnsembleLeaderElected(
                at_ms=member.clock.wall_ms(),
                node_id=member.node_id,
                epoch=self._epoch,
                followers=followers,
                last_zxid=history.last_zxid,
                cause=member.looked_because,
            )
        )
        history.commit(history.last_zxid)
        member.serve()

    # --- broadcast -------------------------------------------------------------------------------

    def submit(self, payload: bytes, origin: Any) -> None:
        self._enqueue(self._member.node_id, payload, origin)

    def request_sync(self) -> None:
        self._enqueue_sync(self._member.node_id, None)

    def _enqueue(self, server_id: int, payload: bytes, origin: Any) -> None:
        self._submitted.append((server_id, payload, origin))
        self._propose_soon()

    def _enqueue_sync(self, server_id: int, learner: Learner | None) -> None:
        zxid = self._next_zxid + len(self._submitted) - 1 if self._submitted else self._history.last_zxid
        self._sync_requests.append((zxid, server_id, learner))
        self._propose_soon()

    def _propose_soon(self) -> None:
        if not self._alarm.is_set:
            self._alarm.set(0.0, lambda: self._member.guard(self._propose))

    def _propose(self) -> None:
        submitted, self._submitted = self._submitted, []
        if (self._next_zxid & COUNTER_MAX) + len(submitted) > COUNTER_MAX:
            self._member.look(translatable("the leader ran out of zxids for the current epoch"))
            return
        if submitted:
            time_ms = self._member.clock.wall_ms()
            proposals = []
            for zxid, (server_id, payload, origin) in enumerate(submitted, self._next_zxid):
                proposals.append(Proposal(zxid, time_ms, server_id, payload))
                if origin is not None:
                    self._history.origins[zxid] = origin
            self._next_zxid += len(proposals)
            if self._learners:
                self._broadcast(QuorumPacket(PacketKind.PROPOSAL, data=encode_proposals(proposals)))
            self._history.append(proposals)
        self._complete_syncs()

    def _commit(self) -> None:
        history = self._history
        acked = [history.durable_zxid, *(follower.acked_zxid for follower in self._learners.values() if follower.acked_zxid is not None)]
        zxid = sorted(acked)[-self._member.majority]
        if zxid > history.applied_zxid:
            self._broadcast(QuorumPacket(PacketKind.COMMIT, zxid))
            history.commit(zxid)
            self._complete_syncs()

    def _complete_syncs(self) -> None:
        while self.is_serving and self._sync_requests and self._sync_requests[0][0] <= self._history.applied_zxid:
            _, server_id, learner = self._sync_requests.popleft()
            if learner is None:
                self.syncs.popleft()()
            elif self._learners.get(server_id) is learner:
                self._member.send(server_id, QuorumPacket(PacketKind.SYNC))

    def _broadcast(self, packet: QuorumPacket) -> None:
        frame = packet.encode()
        for peer_id, learner in self._learners.items():
            if learner.has_history:
                self._member.transport.send(peer_id, frame)
