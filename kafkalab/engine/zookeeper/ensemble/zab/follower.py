"""The follower role. A follower accepts the leader's epoch and synchronizes with the leader. It then logs, acknowledges and applies
proposals.

A follower must persist the leader's transaction history before it enters the new epoch or acknowledges any proposal. Otherwise, it could
win a later election with an incomplete history. It could also lose an election while holding the only copy of a committed transaction.
"""

from collections import deque
from typing import Any, Final

from kafkalab.common.texts import translatable
from kafkalab.engine.telemetry.zookeeper import FollowerSynchronized, Synchronization
from kafkalab.engine.zookeeper.ensemble.zab.interface import ZabState
from kafkalab.engine.zookeeper.ensemble.zab.member import ZabMember, ZabRole
from kafkalab.engine.zookeeper.ensemble.zab.packets import IS_NEW_PROMISE, NEEDS_SNAPSHOT, PacketKind, QuorumPacket
from kafkalab.engine.zookeeper.ensemble.zab.proposals import decode_proposals

_METHODS: Final[dict[int, Synchronization]] = {PacketKind.DIFF: "DIFF", PacketKind.TRUNC: "TRUNC", PacketKind.SNAP: "SNAP"}


class ZabFollower(ZabRole):
    """Implements a server's behavior as a follower. The server stops following when its connection to the leader closes."""

    state = ZabState.FOLLOWING
    leader_id: int

    def __init__(self, member: ZabMember, leader_id: int) -> None:
        super().__init__(member)
        self.leader_id = leader_id
        self._has_epoch = False
        self._unsent_flags: int | None = None
        """The flags for a deferred ACK_EPOCH packet.

        The packet is not sent until pending writes finish, because handling the leader's response may truncate or delete files.
        """
        self._synchronized_zxid: int | None = None
        """The last zxid that this follower received during its initial synchronization with the leader."""
        self._acked_zxid = -1
        self._origins: deque[Any] = deque()
        """The ``origin`` argument of each submitted transaction that the leader has not proposed yet. The leader proposes transactions in
        the order in which they were submitted.
        """
        self._silent_beats = 0

    def begin(self) -> None:
        self._send(QuorumPacket(PacketKind.FOLLOWER_INFO, epoch=self._history.accepted_epoch))

    def end(self) -> None:
        super().end()
        self._member.disconnect(self.leader_id)

    def beat(self) -> None:
        self._silent_beats += 1
        if self._is_overdue(self._silent_beats, is_up_to_date=self.is_serving or not self._has_epoch):
            self._leave(translatable("leader {leader} did not respond in time"))

    def handle_disconnected(self, peer_id: int) -> None:
        if peer_id == self.leader_id:
            self._leave(translatable("the connection to leader {leader} was closed"))

    def submit(self, payload: bytes, origin: Any) -> None:
        self._origins.append(origin)
        self._send(QuorumPacket(PacketKind.REQUEST, data=payload))

    def request_sync(self) -> None:
        self._send(QuorumPacket(PacketKind.SYNC))

    def handle(self, peer_id: int, packet: QuorumPacket) -> None:
        kind = packet.kind
        if peer_id != self.leader_id:
            if kind == PacketKind.FOLLOWER_INFO:
                self._member.disconnect(peer_id)
            return
        if kind in (PacketKind.VOTE, PacketKind.LEADING):
            # Keep waiting, because the server chosen as leader may still be counting votes. If that server becomes a follower instead, it
            # will close this connection.
            return
        self._silent_beats = 0
        if not self._has_epoch and kind == PacketKind.LEADER_INFO and packet.epoch >= self._history.accepted_epoch:
            self._has_epoch = True
            self._unsent_flags = IS_NEW_PROMISE if packet.epoch > self._history.accepted_epoch else 0
            self._history.accept_epoch(packet.epoch)
            self.handle_stored()
        elif self._synchronized_zxid is not None:
            self._handle_broadcast(packet)
        elif self._has_epoch and self._unsent_flags is None and kind in _METHODS:
            self._synchronize(packet)
        else:
            self._leave(translatable("server {leader} is not the leader"))

    def _synchronize(self, packet: QuorumPacket) -> None:
        member, history = self._member, self._history
        if packet.kind == PacketKind.SNAP:
            history.install(packet.zxid, packet.data[: packet.number])
            member.needs_snapshot = False
        elif packet.zxid < history.applied_zxid or history.newest_up_to(packet.zxid) != packet.zxid:
            member.needs_snapshot = True
            self._leave(translatable("this server's transaction history does not match the history of leader {leader}"))
            return
        elif packet.kind == PacketKind.TRUNC:
            history.truncate(packet.zxid)
        proposals, _ = decode_proposals(packet.data[packet.number :])
        self._synchronized_zxid = proposals[-1].zxid if proposals else packet.zxid
        member.sink.emit(
            FollowerSynchronized(
                at_ms=member.clock.wall_ms(),
                node_id=member.node_id,
                leader_id=self.leader_id,
                method=_METHODS[packet.kind],
                transactions=len(proposals),
                last_zxid=self._synchronized_zxid,
            )
        )
        history.append(proposals)
        member.guard(self.handle_stored)

    def _handle_broadcast(self, packet: QuorumPacket) -> None:
        member, kind = self._member, packet.kind
        if kind == PacketKind.PROPOSAL:
            proposals, size_bytes = decode_proposals(packet.data)
            if size_bytes < len(packet.data):
                self._leave(translatable("leader {leader} sent a corrupt proposal"))
                return
            for proposal in proposals:
                # If this server submitted the transaction, match the proposal to the oldest pending request. Requests from an earlier
                # connection to the leader cannot cause a mismatch, because they were proposed before this follower resumed serving clients.
                if proposal.server_id == member.node_id and self._origins:
                    self._history.origins[proposal.zxid] = self._origins.popleft()
            self._history.append(proposals)
        elif kind == PacketKind.COMMIT:
            self._history.commit(packet.zxid)
        elif kind == PacketKind.UP_TO_DATE:
            self._history.commit(packet.zxid)
            member.serve()
        elif kind == PacketKind.SYNC and self.syncs:
            self.syncs.popleft()()
        elif kind == PacketKind.PING:
            self._send(QuorumPacket(PacketKind.PING, data=member.machine.heartbeat() if self.is_serving else b""))

    def handle_stored(self) -> None:
        history = self._history
        if self._unsent_flags is not None and history.is_idle:
            flags, self._unsent_flags = self._unsent_flags | (NEEDS_SNAPSHOT if self._member.needs_snapshot else 0), None
            self._send(QuorumPacket(PacketKind.ACK_EPOCH, history.last_zxid, history.current_epoch, flags))
        elif self._synchronized_zxid is not None and history.durable_zxid >= max(self._synchronized_zxid, self._acked_zxid + 1):
            history.enter_epoch()
            self._acked_zxid = history.durable_zxid
            self._send(QuorumPacket(PacketKind.ACK, self._acked_zxid))

    def _send(self, packet: QuorumPacket) -> None:
        self._member.send(self.leader_id, packet)

    def _leave(self, cause: str) -> None:
        self._member.look(cause.format(leader=self.leader_id))
