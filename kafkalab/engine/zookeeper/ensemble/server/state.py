"""State shared by the components of one server."""

from collections.abc import Sized
from dataclasses import dataclass, field
from typing import Protocol

from kafkalab.engine.common.random_source import Random
from kafkalab.engine.common.time import Clock
from kafkalab.engine.zookeeper.ensemble.server.settings import ZooKeeperSettings
from kafkalab.engine.zookeeper.ensemble.server.transactions import SessionEntry
from kafkalab.engine.zookeeper.ensemble.server.tree import DataTree
from kafkalab.engine.zookeeper.ensemble.server.watches import WatchTable, ZnodeWatcher
from kafkalab.engine.zookeeper.ensemble.zab.interface import AtomicBroadcast


class ServedClient(ZnodeWatcher, Protocol):
    """An open client connection."""

    address: str
    opened_ms: float
    received: int
    sent: int

    @property
    def in_flight(self) -> Sized:
        """The connection's write requests that are still being replicated."""

    def close(self, refusal: str = "") -> None:
        """Close the connection after flushing pending data."""


@dataclass(slots=True)
class PacketCounters:
    """The counters reported by the ``srvr`` and ``mntr`` commands, accumulated since startup.

    Latency excludes the time that a request spends queued behind other requests.
    """

    received: int = 0
    sent: int = 0
    answered: int = 0
    latency_min_ms: float = 0.0
    latency_sum_ms: float = 0.0
    latency_max_ms: float = 0.0

    def add_latency(self, latency_ms: float) -> None:
        if latency_ms < self.latency_min_ms or not self.answered:
            self.latency_min_ms = latency_ms
        if latency_ms > self.latency_max_ms:
            self.latency_max_ms = latency_ms
        self.answered += 1
        self.latency_sum_ms += latency_ms


@dataclass(slots=True)
class ZkServerState:
    """The state of one ZooKeeper server. Only ``tree`` and ``sessions`` are replicated."""

    node_id: int
    settings: ZooKeeperSettings
    zab: AtomicBroadcast
    is_standalone: bool
    clock: Clock
    rng: Random
    tree: DataTree = field(default_factory=DataTree)
    sessions: dict[int, SessionEntry] = field(default_factory=dict)
    deadlines_ms: dict[int, float] = field(default_factory=dict)
    """The expiry time of each session, tracked only on the leader. An entry is removed once the leader proposes to expire the session."""
    watches: WatchTable = field(default_factory=WatchTable)
    clients: dict[ServedClient, None] = field(default_factory=dict)
    attached: dict[int, ServedClient] = field(default_factory=dict)
    """The client connections that have completed the handshake, keyed by session id."""
    counters: PacketCounters = field(default_factory=PacketCounters)
    is_serving: bool = False
    is_leader: bool = False
