"""The packets exchanged between ensemble servers.

The packet names match Apache ZooKeeper's, but the encoding is specific to KafkaLab, so Apache ZooKeeper servers cannot join the ensemble.
"""

import struct
from enum import IntEnum
from typing import Final, NamedTuple

_HEAD: Final = struct.Struct(">Bqiii")


class PacketKind(IntEnum):
    """The packet types, listed in the order in which a follower sends or receives them."""

    VOTE = 1
    """A vote for ``server_id`` in election round ``number``. ``epoch`` and ``zxid`` are the candidate's current epoch and last zxid."""
    LEADING = 2
    """The sender is the leader or has just won an election. ``epoch`` is 0 until the sender has chosen the new epoch."""
    FOLLOWER_INFO = 3
    """The sender asks to become the recipient's follower. ``epoch`` is the last epoch that the sender accepted."""
    LEADER_INFO = 4
    """Announces the leader's new ``epoch``."""
    ACK_EPOCH = 5
    """Reports the follower's current ``epoch`` and last ``zxid``. ``number`` contains the flags defined below."""
    DIFF = 6
    """Sent if the follower's history is a prefix of the leader's history. ``data`` contains the missing proposals."""
    TRUNC = 7
    """Tells the follower to drop its proposals after ``zxid``. ``data`` contains the leader's proposals from that point."""
    SNAP = 8
    """``data`` contains a snapshot taken at ``zxid``, followed by the later proposals. ``number`` is the snapshot size in bytes."""
    ACK = 9
    """The follower has switched to the leader's epoch and has persisted all transactions up to ``zxid``."""
    UP_TO_DATE = 10
    """All transactions up to ``zxid`` are committed, and the follower can start serving clients."""
    REQUEST = 11
    """Asks the leader to propose the transaction in ``data``."""
    PROPOSAL = 12
    """Carries new proposals from the leader in ``data``."""
    COMMIT = 13
    """All transactions up to ``zxid`` are committed."""
    SYNC = 14
    """A follower's sync request, or the leader's response to it. The leader responds after it has sent the commits for all earlier
    proposals.
    """
    PING = 15
    """A liveness check from the leader. In the follower's response, ``data`` holds the heartbeat payload supplied by its state machine."""


IS_NEW_PROMISE: Final = 1
"""An ACK_EPOCH flag, set if the follower has not previously accepted this epoch from any leader."""
NEEDS_SNAPSHOT: Final = 2


class QuorumPacket(NamedTuple):
    """A packet sent between servers. The packet kind determines which fields are used."""

    kind: int
    zxid: int = 0
    epoch: int = 0
    number: int = 0
    server_id: int = 0
    data: bytes = b""

    def encode(self) -> bytes:
        return _HEAD.pack(*self[:-1]) + self.data


def decode_packet(frame: bytes) -> QuorumPacket | None:
    """Decode a packet. Return None if the frame is too short."""
    return None if len(frame) < _HEAD.size else QuorumPacket._make((*_HEAD.unpack_from(frame), frame[_HEAD.size :]))
