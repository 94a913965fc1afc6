"""Events and state reports from a ZooKeeper ensemble and from brokers in ZooKeeper mode.

An ensemble's ``epoch`` is the upper 32 bits of its zxids. ``controller_epoch`` is the value stored in ``/controller_epoch``.
"""

from dataclasses import dataclass
from typing import Final, Literal, NamedTuple

from kafkalab.engine.telemetry.events import Event
from kafkalab.engine.telemetry.keys import KeySpec, Lifetime

TREE_INTERVAL_MS: Final = 200.0
"""The minimum interval between telemetry updates for znodes, sessions and watches."""
SESSIONS_REPORTED_MAX: Final = 256
"""The maximum number of sessions reported. Broker sessions take priority."""
WATCHES_REPORTED_MAX: Final = 4_096
VALUE_REPORTED_BYTES_MAX: Final = 1_024

EnsembleState = Literal["looking", "synchronizing", "following", "leading"]
"""The state of a ZooKeeper server. Clients are served only in the ``following`` and ``leading`` states.

A newly elected leader stays in the ``synchronizing`` state until a majority of the servers have replicated its transaction history.
"""
Synchronization = Literal["DIFF", "TRUNC", "SNAP"]
SessionState = Literal["connected", "disconnected", "expired"]
ElectionStep = Literal["vacant", "won", "lost", "read", "pushed", "resigned"]


# --- levels of the ensemble's servers ------------------------------------------------------------


class EnsembleKey(NamedTuple):
    node_id: int
    kind: str = "ensemble"

    @staticmethod
    def spec() -> KeySpec[EnsembleLevel]:
        return KeySpec(EnsembleLevel, Lifetime.NODE)


class EnsembleLevel(NamedTuple):
    """The ZAB state of a ZooKeeper server. Each server reports its own state from startup onward."""

    state: EnsembleState
    epoch: int
    leader_id: int  # -1 if unknown
    last_zxid: int  # the zxid of the last applied transaction
    members: tuple[int, ...]  # the ids of all servers in the ensemble


class WatchFacts(NamedTuple):
    path: str
    session_id: int
    on_children: bool  # True for a child watch, False for a data or existence watch


class ZkClientsKey(NamedTuple):
    node_id: int
    kind: str = "zk clients"

    @staticmethod
    def spec() -> KeySpec[ZkClientsLevel]:
        return KeySpec(ZkClientsLevel, Lifetime.NODE)


class ZkClientsLevel(NamedTuple):
    """The client connections and watches on one ZooKeeper server. This state is not replicated, so each server reports its own."""

    connected: tuple[tuple[int, str], ...]  # (session id, the client's host:port)
    watches: tuple[WatchFacts, ...]


class SessionFacts(NamedTuple):
    session_id: int
    broker_id: int  # -1 if the client is not a broker
    timeout_ms: int
    left_ms: float  # the time remaining before the session expires, as of this report; any client activity resets the timeout


class ZkSessionsKey(NamedTuple):
    node_id: int
    kind: str = "zk sessions"

    @staticmethod
    def spec() -> KeySpec[ZkSessionsLevel]:
        return KeySpec(ZkSessionsLevel, Lifetime.NODE, is_counter=True)


class ZkSessionsLevel(NamedTuple):
    """The open ZooKeeper sessions.

    The ZooKeeper leader updates this gauge when a session is opened, closed or renewed. The gauge is removed when the leader steps down.
    """

    sessions: tuple[SessionFacts, ...]


class ZnodeKey(NamedTuple):
    path: str
    kind: str = "znode"

    @staticmethod
    def spec() -> KeySpec[ZnodeLevel]:
        return KeySpec(ZnodeLevel, Lifetime.ZOOKEEPER_LEADER)


class ZnodeLevel(NamedTuple):
    """The state of one znode. The ZooKeeper leader reports it whenever the znode or its list of children changes.

    A leader can fail before it reports that a znode was deleted. Each new leader therefore reports every znode again, ending with the root.
    Telemetry readers then drop any znode whose ``epoch`` is lower than the root's epoch.

    This class is a named tuple for performance.
    """

    epoch: int  # the reporting leader's epoch
    value: str | None  # the first ``VALUE_REPORTED_BYTES_MAX`` bytes, with secrets masked
    size_bytes: int
    version: int
    children_version: int
    created_zxid: int
    modified_zxid: int
    modified_ms: int
    owner: int = 0  # the id of the owning session, for an ephemeral znode


# --- levels of brokers ---------------------------------------------------------------------------


class ZkBrokerKey(NamedTuple):
    node_id: int
    kind: str = "zk broker"

    @staticmethod
    def spec() -> KeySpec[ZkBrokerLevel]:
        return KeySpec(ZkBrokerLevel, Lifetime.NODE)


class ZkBrokerLevel(NamedTuple):
    """A broker's own view of its ZooKeeper session and of the controller. The broker reports this from the moment it starts.

    The view may be stale if the broker is isolated.
    """

    session_id: int = 0  # 0 if the session has not been opened yet or has expired
    is_connected: bool = False
    controller_id: int = -1  # -1 if unknown; the elected broker considers itself the controller until it resigns
    controller_epoch: int = 0


# --- events of the ensemble ----------------------------------------------------------------------


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class EnsembleStateChanged(Event):
    """A ZooKeeper server changed state."""

    old_state: EnsembleState
    new_state: EnsembleState
    epoch: int
    leader_id: int  # -1 if unknown
    cause: str = ""  # why the server entered "looking", e.g. "no response from a majority of servers within syncLimit"


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class EnsembleLeaderElected(Event):
    """Server ``node_id`` is now the leader for ``epoch``, after a majority of the servers synchronized with it."""

    epoch: int
    followers: tuple[int, ...]  # the followers that have synchronized so far
    last_zxid: int  # the new leader's last zxid at the time of the election
    cause: str = ""  # the reason the server started the election


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class FollowerSynchronized(Event):
    """ZooKeeper server ``node_id`` has synchronized its transaction history with the leader."""

    leader_id: int
    method: Synchronization
    transactions: int  # the number of transactions received, excluding any contained in a snapshot
    last_zxid: int


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class ZkSessionEnded(Event):
    """A session was closed or expired. The leader emits this event once the corresponding transaction is committed."""

    session_id: int
    broker_id: int  # -1 if the client is not a broker
    is_expired: bool
    timeout_ms: int
    ephemerals: tuple[str, ...]  # the paths of the first few ephemeral znodes that were deleted with the session


# --- events of brokers ---------------------------------------------------------------------------


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class ZkSessionChanged(Event):
    """Broker ``node_id`` connected to a ZooKeeper server, lost its connection, or found that its session had expired."""

    state: SessionState
    session_id: int
    address: str = ""  # the server's address


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class ControllerElectionStepped(Event):
    """Broker ``node_id`` completed a step of a controller election.

    - ``vacant``: the broker's watch fired because ``/controller`` was deleted.
    - ``won``, ``lost``: the outcome of the broker's attempt to create ``/controller``.
    - ``read``: the newly elected controller has loaded the cluster state from ZooKeeper.
    - ``pushed``: all reachable brokers have responded to the new controller's initial requests.
    - ``resigned``: the broker is no longer the controller.
    """

    step: ElectionStep
    controller_epoch: int  # the new epoch for the "won", "read" and "pushed" steps; otherwise the last known epoch
    winner_id: int = -1  # the id of the broker that won the election, if known; set only for the "lost" step
    znodes: int = 0  # the number of znodes; set for the "read" step
    partitions: int = 0  # the number of partitions; set for the "read" and "pushed" steps
    brokers: int = 0  # the number of brokers; set for the "pushed" step
    cause: str = ""  # why the controller resigned; set only for the "resigned" step
