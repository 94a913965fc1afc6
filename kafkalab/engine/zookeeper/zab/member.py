"""What the three roles of a server share: its history, its connections, and the way to the next role."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any, ClassVar, Final

from kafkalab.engine.common.time import Alarm, Clock
from kafkalab.engine.telemetry.hub import TelemetrySink
from kafkalab.engine.zookeeper.zab.history import ZabHistory
from kafkalab.engine.zookeeper.zab.interface import PeerTransport, ReplicatedState, ZabConfig, ZabState
from kafkalab.engine.zookeeper.zab.packets import QuorumPacket

BEATS_PER_TICK: Final = 2
"""Silence is counted in beats of the server's own timer, not in time: a server that was stalled itself does not blame its peers."""


@dataclass(slots=True, kw_only=True)
class ZabMember:
    """The part of a server that outlives its roles."""

    node_id: int
    voters: tuple[int, ...]
    config: ZabConfig
    history: ZabHistory
    machine: ReplicatedState
    clock: Clock
    transport: PeerTransport
    sink: TelemetrySink
    look: Callable[[str], None]
    """Ends the present role for an election, with the cause."""
    settle: Callable[[int], None]
    """Ends the election with its winner."""
    serve: Callable[[], None]
    guard: Callable[[Callable[[], None]], None]
    """Runs a step, and ends the server if the disk fails in it."""
    connected: set[int] = field(default_factory=set)
    election_round: int = 0
    looked_because: str = ""
    needs_snapshot: bool = False
    """Its history and a leader's did not fit together, which only happens after servers have lost files."""

    @property
    def majority(self) -> int:
        return len(self.voters) // 2 + 1

    def send(self, peer_id: int, packet: QuorumPacket) -> None:
        self.transport.send(peer_id, packet.encode())

    def disconnect(self, peer_id: int) -> None:
        """End a connection. A leader and a follower part only in this way, so no packet of theirs reaches a later role."""
        if peer_id in self.connected:
            self.connected.remove(peer_id)
            self.transport.disconnect(peer_id)


class ZabRole:
    """A server is looking, following or leading. Each change of role makes a new object."""

    state: ClassVar[ZabState]

    def __init__(self, member: ZabMember) -> None:
        self._member = member
        self._history = member.history
        self._alarm = Alarm(member.clock)
        self.leader_id: int | None = None
        self.is_serving = False
        self.syncs: deque[Callable[[], None]] = deque()
        """The callbacks of this server's own syncs."""

    def begin(self) -> None:
        """It is the server's role now."""

    def end(self) -> None:
        """It gets no more calls."""
        self._alarm.cancel()

    def beat(self) -> None:
        """Half a tick has passed."""

    def handle(self, peer_id: int, packet: QuorumPacket) -> None:
        """A packet has arrived."""

    def handle_connected(self, peer_id: int) -> None:
        """There is a new connection."""

    def handle_disconnected(self, peer_id: int) -> None:
        """A connection is lost."""

    def handle_stored(self) -> None:
        """A write to the disk has ended."""

    def submit(self, payload: bytes, origin: Any) -> None:
        """Have a transaction committed; only while it serves."""

    def request_sync(self) -> None:
        """Have the newest of ``syncs`` called in its turn; only while it serves."""

    def _is_overdue(self, silent_beats: int, *, is_up_to_date: bool) -> bool:
        config = self._member.config
        return silent_beats > BEATS_PER_TICK * (config.sync_limit if is_up_to_date else config.init_limit)
