"""ZooKeeper's fast leader election. Each server votes for the candidate with the most recent transaction history. Ties go to the highest
server id.

The election only has to find a good candidate quickly, because the epoch handling in :mod:`.leader` guarantees safety. A server therefore
follows any peer that claims to be the leader. Apache ZooKeeper would first confirm the claim with the other servers.
"""

from typing import Final, NamedTuple

from kafkalab.engine.zookeeper.ensemble.zab.interface import ZabState
from kafkalab.engine.zookeeper.ensemble.zab.member import ZabMember, ZabRole
from kafkalab.engine.zookeeper.ensemble.zab.packets import PacketKind, QuorumPacket

FINALIZE_WAIT_MS: Final = 100.0
"""After a majority agrees on a candidate, how long to wait in case a vote for a better candidate arrives. Apache ZooKeeper waits 200 ms."""


class ZabVote(NamedTuple):
    """A vote for a leader candidate. The vote also records how up to date the candidate's transaction history is. Votes are ordered so that
    ``max()`` selects the best candidate.
    """

    epoch: int
    zxid: int
    server_id: int


class FastLeaderElection(ZabRole):
    """Implements a server's behavior during a leader election. The server votes only for itself or for a connected peer."""

    state = ZabState.LOOKING

    def __init__(self, member: ZabMember) -> None:
        super().__init__(member)
        self._own = self._vote = ZabVote(self._history.current_epoch, self._history.last_zxid, member.node_id)
        self._votes: dict[int, ZabVote] = {}
        self.early_followers: dict[int, QuorumPacket] = {}
        """Requests from peers that want to follow this server, received before this server has finished the election. A peer can send its
        request early if it learns the result first.
        """

    def begin(self) -> None:
        self._enter_round(self._member.election_round + 1, self._own)

    def beat(self) -> None:
        self._broadcast_vote()

    def handle_connected(self, peer_id: int) -> None:
        self._tell(peer_id)

    def handle_disconnected(self, peer_id: int) -> None:
        self._votes.pop(peer_id, None)
        self.early_followers.pop(peer_id, None)
        if peer_id == self._vote.server_id:
            self.begin()
        else:
            self._count()

    def handle(self, peer_id: int, packet: QuorumPacket) -> None:
        if packet.kind == PacketKind.LEADING:
            self._member.settle(peer_id)
        elif packet.kind == PacketKind.FOLLOWER_INFO:
            self.early_followers[peer_id] = packet
            self._count()
        elif packet.kind == PacketKind.VOTE:
            self._handle_vote(peer_id, packet.number, ZabVote(packet.epoch, packet.zxid, packet.server_id))

    def _handle_vote(self, peer_id: int, election_round: int, vote: ZabVote) -> None:
        member = self._member
        if election_round < member.election_round:
            self._tell(peer_id)
            return
        is_reachable = vote.server_id in member.connected
        if election_round > member.election_round:
            self._enter_round(election_round, max(vote, self._own) if is_reachable else self._own)
        elif vote > self._vote and is_reachable:
            self._change_vote(vote)
        elif vote < self._vote:
            self._tell(peer_id)
        self._votes[peer_id] = vote
        self._count()

    def _enter_round(self, election_round: int, vote: ZabVote) -> None:
        self._member.election_round = election_round
        self._votes.clear()
        self._change_vote(vote)
        self._count()

    def _change_vote(self, vote: ZabVote) -> None:
        self._vote = vote
        self._alarm.cancel()
        self._broadcast_vote()

    def _count(self) -> None:
        member, vote = self._member, self._vote
        agreeing = {member.node_id, *(peer_id for peer_id, other in self._votes.items() if other == vote)}
        if vote == self._own:
            agreeing.update(self.early_followers)
        is_unanimous = len(agreeing) == len(member.voters)
        if len(agreeing) < member.majority:
            self._alarm.cancel()
        elif is_unanimous or not self._alarm.is_set:
            self._alarm.set(0.0 if is_unanimous else FINALIZE_WAIT_MS, lambda: member.guard(lambda: member.settle(vote.server_id)))

    def _broadcast_vote(self) -> None:
        for peer_id in sorted(self._member.connected):
            self._tell(peer_id)

    def _tell(self, peer_id: int) -> None:
        epoch, zxid, server_id = self._vote
        self._member.send(peer_id, QuorumPacket(PacketKind.VOTE, zxid, epoch, self._member.election_round, server_id))
