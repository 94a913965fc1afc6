"""State shared by the election, follower and leader roles: the server's history, its connections and the role change callbacks."""

from collections import deque
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any, ClassVar, Final

from kafkalab.engine.common.time import Alarm, Clock
from kafkalab.engine.telemetry.hub import TelemetrySink
from kafkalab.engine.zookeeper.ensemble.zab.history import ZabHistory
from kafkalab.engine.zookeeper.ensemble.zab.interface import PeerTransport, ReplicatedState, ZabConfig, ZabState
from kafkalab.engine.zookeeper.ensemble.zab.packets import QuorumPacket

BEATS_PER_TICK: Final = 2
"""The number of times that the server's timer fires per ZooKeeper tick.

Timeouts are measured by counting timer events rather than by elapsed time. Otherwise, a server that had stalled could wrongly conclude that
its peers had timed out.
"""


@dataclass(slots=True, kw_only=True)
class ZabMember:
    """The part of a ZooKeeper server's state that survives transitions between LOOKING, FOLLOWING and LEADING."""

    node_id: int
    voters: tuple[int, ...]
    config: ZabConfig
    history: ZabHistory
    machine: ReplicatedState
    clock: Clock
    transport: PeerTransport
    sink: TelemetrySink
    look: Callable[[str], None]
    """Leaves the current role and starts a leader election. The argument is the reason."""
    settle: Callable[[int], None]
    """Ends the election. The argument is the winner's id."""
    serve: Callable[[], None]
    guard: Callable[[Callable[[], None]], None]
    """Runs a function, and stops the server if the function fails with a disk error."""
    connected: set[int] = field(default_factory=set)
    election_round: int = 0
    looked_because: str = ""
    needs_snapshot: bool = False
    """True if this server needs a full snapshot because its transaction history is incompatible with the leader's. This can happen only if
    data files have been lost.
    """

    @property
    def majority(self) -> int:
        return len(self.voters) // 2 + 1

    def send(self, peer_id: int, packet: QuorumPacket) -> None:
        self.transport.send(peer_id, packet.encode())

    def disconnect(self, peer_id: int) -> None:
        """Close the connection to a peer.

        A leader and a follower always disconnect when either one changes role, so a server never receives packets that were meant for its
        previous role.
        """
        if peer_id in self.connected:
            self.connected.remove(peer_id)
            self.transport.disconnect(peer_id)


class ZabRole:
    """The base class for the looking, following and leading roles. A new instance is created on each role change."""

    state: ClassVar[ZabState]

    def __init__(self, member: ZabMember) -> None:
        self._member = member
        self._history = member.history
        self._alarm = Alarm(member.clock)
        self.leader_id: int | None = None
        self.is_serving = False
        self.syncs: deque[Callable[[], None]] = deque()
        """The callbacks for this server's pending sync requests."""

    def begin(self) -> None:
        """Called when the server enters this role."""

    def end(self) -> None:
        """Called when the server leaves this role. No other method is called afterwards."""
        self._alarm.cancel()

    def beat(self) -> None:
        """Run periodic work. Called twice per ZooKeeper tick."""

    def handle(self, peer_id: int, packet: QuorumPacket) -> None:
        """Handle a packet from a peer."""

    def handle_connected(self, peer_id: int) -> None:
        """Called when a connection to a peer is established."""

    def handle_disconnected(self, peer_id: int) -> None:
        """Called when the connection to a peer is lost."""

    def handle_stored(self) -> None:
        """Called when a disk write has finished."""

    def submit(self, payload: bytes, origin: Any) -> None:
        """Submit a transaction to be committed. This is called only while the server is serving clients."""

    def request_sync(self) -> None:
        """Start a sync request for the callback that was just added to ``syncs``. This is called only while the server is serving
        clients.
        """

    def _is_overdue(self, silent_beats: int, *, is_up_to_date: bool) -> bool:
        config = self._member.config
        return silent_beats > BEATS_PER_TICK * (config.sync_limit if is_up_to_date else config.init_limit)
