"""Models the ZooKeeper ensemble: its servers, sessions and znodes, and which broker is the controller."""

from dataclasses import dataclass, field
from typing import Final, NamedTuple

from kafkalab.engine.telemetry import zookeeper as zk
from kafkalab.ui.language import tr, translatable
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.theme.formats import UNKNOWN

CONTROLLER_PATH: Final = "/controller"
_ROLES: Final = {
    "looking": translatable("looking for a leader"),
    "synchronizing": translatable("synchronizing"),
    "following": translatable("following"),
    "leading": translatable("leading"),
}
_LATE_SHARE: Final = 0.4
"""A ping is considered overdue when less than this fraction of the session timeout remains. Clients ping after a third of the timeout."""


class OpenSession(NamedTuple):
    """A ZooKeeper session, as last reported by the ensemble leader."""

    session_id: int
    broker_id: int  # -1 if the client is not a broker
    timeout_ms: int
    expires_at_ms: float


class SessionSign(NamedTuple):
    """The text and color used to display a ZooKeeper session's state."""

    words: str
    tone: Tone
    left: str = UNKNOWN  # just the time left until the session expires, formatted as text
    share_left: float = 0.0  # fraction of the session timeout that remains


@dataclass(slots=True)
class Ensemble:
    """The state of the ZooKeeper ensemble; empty in a cluster without ZooKeeper."""

    leader_id: int = -1  # -1 if no leader has the support of a majority
    epoch: int = 0
    controller_id: int = -1  # the id of the broker that acts as controller; -1 if none
    controller_epoch: int = 0
    members: dict[int, zk.EnsembleLevel] = field(default_factory=dict)  # the running servers
    clients: dict[int, zk.ZkClientsLevel] = field(default_factory=dict)  # keyed by server id
    beliefs: dict[int, zk.ZkBrokerLevel] = field(default_factory=dict)  # the state reported by each ZooKeeper-mode broker
    sessions: dict[int, OpenSession] = field(default_factory=dict)  # keyed by session id
    znodes: dict[zk.ZnodeKey, zk.ZnodeLevel] = field(default_factory=dict)

    def znode(self, path: str) -> zk.ZnodeLevel | None:
        """Look up a znode by path."""
        return self.znodes.get(zk.ZnodeKey(path))

    @property
    def holder_id(self) -> int:
        """The id of the broker whose session owns ``/controller``, even if that broker is dead; -1 if there is no owner."""
        seat = self.znode(CONTROLLER_PATH)
        return self.sessions[seat.owner].broker_id if seat is not None and seat.owner in self.sessions else -1

    def registration(self, broker_id: int) -> zk.ZnodeLevel | None:
        """Return a broker's ephemeral znode. The znode may be left over from the broker's previous process."""
        return self.znode(f"/brokers/ids/{broker_id}")

    def session_of(self, broker_id: int) -> OpenSession | None:
        """Return the session that owns a broker's registration znode, falling back to the broker's most recent session."""
        registration, belief = self.registration(broker_id), self.beliefs.get(broker_id)
        ids = (registration.owner if registration else 0, belief.session_id if belief else 0)
        return next((self.sessions[session_id] for session_id in ids if session_id in self.sessions), None)

    def server_of(self, session_id: int) -> int:
        """Return the id of the server that a session is connected to, or -1 if the session is disconnected."""
        return next(
            (node_id for node_id, level in self.clients.items() if any(connected_id == session_id for connected_id, _ in level.connected)),
            -1,
        )

    def role_of(self, node_id: int) -> tuple[str, Tone]:
        """Return the label and color for the role that a running ZooKeeper server reports."""
        member = self.members[node_id]
        role = tr(_ROLES[member.state])
        if node_id == self.leader_id:
            return tr("leading · epoch {epoch}").format(epoch=member.epoch), Tone.ACCENT
        if member.state == "following" and (member.leader_id, member.epoch) == (self.leader_id, self.epoch):
            return role, Tone.MUTED
        is_outdated = member.state in ("following", "leading")
        return tr("▲ {state} in epoch {epoch}").format(state=role, epoch=member.epoch) if is_outdated else role, Tone.WARN

    def session_sign(self, session: OpenSession | None, now_ms: float) -> SessionSign:
        """Describe how much time remains before a session expires. Only the ensemble leader expires sessions, and a new leader resets every
        session's timeout.
        """
        if session is None:
            return SessionSign(tr("no session"), Tone.ERROR)
        if self.leader_id < 0:
            return SessionSign(tr("session timer paused"), Tone.WARN)
        left_ms = min(max(session.expires_at_ms - now_ms, 0.0), session.timeout_ms)
        share, left = left_ms / max(session.timeout_ms, 1), tr("{seconds} s").format(seconds=f"{left_ms / 1000:.1f}")
        if share < _LATE_SHARE or self.server_of(session.session_id) < 0:
            return SessionSign(tr("expires in {time}").format(time=left), Tone.WARN, f"▲ {left}", share)
        return SessionSign(tr("session {time}").format(time=left), Tone.MUTED, left, share)
