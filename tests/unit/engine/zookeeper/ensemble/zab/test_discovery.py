"""Tests for discovery and synchronization rules that random schedules rarely reach. The test acts as the peer."""

from kafkalab.engine.zookeeper.ensemble.zab.interface import ZabState
from kafkalab.engine.zookeeper.ensemble.zab.packets import IS_NEW_PROMISE, PacketKind, QuorumPacket, decode_packet
from kafkalab.engine.zookeeper.ensemble.zab.proposals import Proposal, encode_proposals
from tests.support.fakes.zab_ensemble import ZabEnsemble


class ScriptedPeer:
    """Server 2 of three, connected to the real server 1."""

    def __init__(self) -> None:
        self.ensemble = ZabEnsemble(3)
        for node_id in (1, 2, 3):
            self.ensemble.kill(node_id)
        server = self.ensemble.start(1)
        self._got: list[QuorumPacket] = []
        server.send = lambda _, frame: self._got.append(decode_packet(frame))
        self.zab = server.zab
        self.zab.handle_connected(2)

    def say(self, *packets: QuorumPacket, wait_ms: float = 0) -> list[QuorumPacket]:
        """Send packets, and return what server 1 sends back, excluding election packets."""
        self._got.clear()
        for packet in packets:
            self.zab.handle_frame(2, packet.encode())
        self.ensemble.clock.advance(wait_ms)
        return [packet for packet in self._got if packet.kind not in (PacketKind.VOTE, PacketKind.LEADING)]


def test_a_leader_picks_an_epoch_above_all_accepted_epochs_and_counts_only_new_acceptances() -> None:
    peer = ScriptedPeer()
    assert peer.say(QuorumPacket(PacketKind.FOLLOWER_INFO, epoch=4), wait_ms=101) == [QuorumPacket(PacketKind.LEADER_INFO, epoch=5)]
    assert peer.say(QuorumPacket(PacketKind.ACK_EPOCH)) == []
    assert peer.say(QuorumPacket(PacketKind.ACK_EPOCH, number=IS_NEW_PROMISE)) == [QuorumPacket(PacketKind.DIFF)]
    assert (peer.zab.is_serving, peer.zab.epoch) == (False, 0)
    assert peer.say(QuorumPacket(PacketKind.ACK)) == [QuorumPacket(PacketKind.UP_TO_DATE)]
    assert (peer.zab.is_serving, peer.zab.epoch) == (True, 5)


def test_a_leader_steps_down_if_a_follower_has_newer_history() -> None:
    peer = ScriptedPeer()
    peer.say(QuorumPacket(PacketKind.FOLLOWER_INFO, epoch=1), wait_ms=101)
    assert peer.say(QuorumPacket(PacketKind.ACK_EPOCH, epoch=1, number=IS_NEW_PROMISE)) == []
    assert peer.zab.state is ZabState.LOOKING


def test_a_follower_promises_an_epoch_once_and_rejects_a_lower_one() -> None:
    peer = ScriptedPeer()
    answers = []
    for epoch in (3, 3, 2):
        said = peer.say(QuorumPacket(PacketKind.LEADING), QuorumPacket(PacketKind.LEADER_INFO, epoch=epoch))
        answers.append([packet.number for packet in said if packet.kind == PacketKind.ACK_EPOCH])
        peer.zab.handle_disconnected(2)
        peer.zab.handle_connected(2)
    assert answers == [[IS_NEW_PROMISE], [0], []]


def test_a_follower_enters_the_epoch_when_the_history_is_on_its_disk() -> None:
    peer = ScriptedPeer()
    peer.ensemble.slow_disks = {1: 50}
    peer.say(QuorumPacket(PacketKind.LEADING), QuorumPacket(PacketKind.LEADER_INFO, epoch=2))
    diff = QuorumPacket(PacketKind.DIFF, data=encode_proposals([Proposal(0x1_0000_0001, 0, 2, b"a")]))
    assert (peer.say(diff, wait_ms=49), peer.zab.epoch) == ([], 0)
    assert (peer.say(wait_ms=2), peer.zab.epoch) == ([QuorumPacket(PacketKind.ACK, 0x1_0000_0001)], 2)
