"""The interfaces that connect ZAB to the replicated state machine and to the network transport."""

from collections.abc import Callable
from dataclasses import dataclass
from enum import StrEnum
from typing import Any, Final, Protocol

COUNTER_BITS: Final = 32
"""The number of bits in the counter part of a zxid. A zxid consists of the leader's epoch followed by a counter that starts at 1 in each
epoch.
"""


class ZabState(StrEnum):
    """The role of a server in its ensemble."""

    LOOKING = "looking"
    FOLLOWING = "following"
    LEADING = "leading"


@dataclass(frozen=True, slots=True)
class ZabConfig:
    """The ``zoo.cfg`` configs that ZAB uses."""

    tick_ms: float = 200.0
    """``tickTime``: the length of a tick. The leader pings its followers twice per tick."""
    init_limit: int = 10
    """``initLimit``: the number of ticks that a follower may take to synchronize with the leader."""
    sync_limit: int = 5
    """``syncLimit``: a leader and a follower disconnect if no message is received for this many ticks."""
    snap_count: int = 100_000
    """``snapCount``: the number of transactions between snapshots."""
    snap_retain_count: int = 3
    """``autopurge.snapRetainCount``: the number of snapshots to keep. Older snapshots and obsolete log files are deleted."""


class ReplicatedState(Protocol):
    """The deterministic state machine that ZAB replicates. It receives only committed transactions."""

    def apply(self, zxid: int, time_ms: int, payload: bytes, origin: Any) -> None:
        """Apply the next transaction. This is also called while the server is catching up and not yet serving clients.

        :param time_ms: the leader's wall-clock time when it proposed the transaction.
        :param origin: the value passed to :meth:`AtomicBroadcast.submit`. It is None if another server submitted the transaction, or if
            this server has stopped serving at any point since the submission.
        """

    def snapshot(self) -> bytes:
        """Serialize the entire state as of the last applied transaction."""

    def restore(self, zxid: int, snapshot: bytes) -> None:
        """Replace the entire state with a snapshot. This is never called while the server is serving clients."""

    def start_serving(self, *, is_leader: bool) -> None:
        """Called once the server has joined a quorum and applied all transactions that were committed before it joined."""

    def stop_serving(self) -> None:
        """Called when the server loses its quorum.

        Pending transactions may still be applied later, with an ``origin`` of None. Pending sync requests are dropped.
        """

    def heartbeat(self) -> bytes:
        """Return the data to send to the leader with the next heartbeat, such as the recently active sessions.

        This is called twice per tick on a follower that is serving clients.
        """

    def handle_heartbeat(self, payload: bytes) -> None:
        """Handle the data in a follower's heartbeat. Called on the leader while it is serving clients. Not called for heartbeats that carry
        no data.
        """


class AtomicBroadcast(Protocol):
    """The interface that ZAB provides to a server's state machine."""

    @property
    def state(self) -> ZabState:
        """The server's current role. A follower or leader serves clients only after synchronization has finished."""

    @property
    def is_serving(self) -> bool:
        """True from :meth:`ReplicatedState.start_serving` until :meth:`ReplicatedState.stop_serving`."""

    @property
    def leader_id(self) -> int | None:
        """The id of the current leader, or None during an election."""

    @property
    def epoch(self) -> int:
        """The epoch of the last leader that this server synchronized with."""

    @property
    def applied_zxid(self) -> int:
        """The zxid of the transaction that is being applied or was applied last, or 0 if no transaction has been applied."""

    @property
    def synced_followers(self) -> tuple[int, ...]:
        """The ids of the followers that are up to date. Meaningful only on the leader."""

    def submit(self, payload: bytes, origin: Any = None) -> None:
        """Submit a transaction. It will be committed after any transactions that this server submitted earlier. The call is ignored unless
        the server is serving clients.

        The transaction is never applied synchronously, so the state machine can call this method while it is applying another transaction.
        """

    def sync(self, done: Callable[[], None]) -> None:
        """Call ``done`` once this server has caught up with the leader.

        The server has caught up when it has applied every transaction that was proposed before the sync request reached the leader. This
        includes the server's own earlier submissions.

        ``done`` is never invoked synchronously. The call is ignored unless the server is serving clients.
        """


class PeerTransport(Protocol):
    """Maintains at most one connection to each peer, and reconnects if the connection is lost. Frames on a connection arrive in order.

    Neither method invokes a callback synchronously.
    """

    def send(self, peer_id: int, frame: bytes) -> None:
        """Send a frame on the current connection. The frame is dropped if the peer is not connected."""

    def disconnect(self, peer_id: int) -> None:
        """Close the connection to a peer and discard any undelivered frames. The peer sees a disconnect, but no local callback is
        invoked.
        """


class PeerReceiver(Protocol):
    """Receives the callbacks of a :class:`PeerTransport`."""

    def handle_connected(self, peer_id: int) -> None:
        """Called when a connection to a peer is established. The loss of any previous connection is always reported first."""

    def handle_frame(self, peer_id: int, frame: bytes) -> None:
        """Called when a frame is received from a peer."""

    def handle_disconnected(self, peer_id: int) -> None:
        """Called when the connection to a peer is lost."""
