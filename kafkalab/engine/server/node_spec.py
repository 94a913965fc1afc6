"""The startup parameters of a node."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path

from kafkalab.common.endpoints import (
    BROKER_LISTENER,
    CONTROLLER_LISTENER,
    ZOOKEEPER_LISTENER,
    ZOOKEEPER_PEER_LISTENER,
    Address,
    Endpoint,
    RelayEndpoint,
)
from kafkalab.engine.broker.step_gates import Gate
from kafkalab.engine.common.metadata_mode import ZOOKEEPER, MetadataMode
from kafkalab.engine.faults.disk import DiskFault
from kafkalab.engine.faults.network import LinkFault
from kafkalab.engine.log.files.meta_properties import log_directories
from kafkalab.engine.telemetry.ring import CaptureSettings
from kafkalab.engine.telemetry.rules import RuleState


class NodeFailed(Exception):
    """Raised when a node cannot start or continue running. The message is shown to the user."""


@dataclass(frozen=True, slots=True)
class NodeSpec:
    """The identity, addresses, config and faults of a node."""

    node_id: int
    roles: frozenset[str]
    """``broker``, ``controller`` or both; or ``zookeeper`` alone."""
    data_dir: Path
    cluster_id: str
    """The cluster id, which may be empty in ZooKeeper mode. In that case, the broker reads the id from the ``/cluster/id`` znode. The first
    broker to start generates the id.
    """
    host: str
    broker_port: int | None
    controller_port: int | None
    voters: Mapping[int, tuple[str, int]]
    config: Mapping[str, str] = field(default_factory=dict)
    log_dirs: int = 1
    """The number of log directories. If this is 1, the node uses ``data_dir`` itself. Otherwise, it uses the subdirectories ``dir-1``,
    ``dir-2`` and so on.
    """
    bootstrap_servers: tuple[tuple[str, int], ...] = ()
    """The controllers to contact to discover the quorum leader. Used with a dynamic quorum, for which ``voters`` is empty."""
    disk_faults: tuple[DiskFault, ...] = ()
    """The disk faults injected into this node."""
    link_faults: tuple[LinkFault, ...] = ()
    """The faults injected into this node's network links."""
    rules: tuple[RuleState, ...] = ()
    """The cluster's fault injection rules."""
    gates: tuple[Gate, ...] = ()
    """The gates of the applications that are stepping."""
    clock_offset_ms: int = 0
    """The node's wall clock offset relative to the system clock."""
    listeners: tuple[Endpoint, ...] = ()
    """The node's listeners. The first listener determines the node's address. If empty, the node has one listener per role on ``host``."""
    inter_broker_listener: str = BROKER_LISTENER
    """The listener that brokers connect to."""
    peers: Mapping[int, Address] = field(default_factory=dict)
    """Overrides for the addresses that this node uses to reach other brokers. An override is needed when a broker's advertised inter-broker
    address is intended for remote machines.
    """
    kafka_version: str | None = None
    """If set, the node advertises to clients only the APIs and API versions that this Kafka release supports. If None, it advertises all
    the versions that KafkaLab supports.
    """
    log_paths: tuple[Path, ...] = ()
    """Explicit log directory paths, which override ``log_dirs``. If set, ``data_dir`` holds the metadata log and does not have to be in
    this list.
    """
    quorum_listener: str = CONTROLLER_LISTENER
    """The controller listener name that the voter records use. This is the name that was configured when the storage was formatted."""
    quorum_address: Address | None = None
    """The address that other nodes use to reach this controller, or None if all nodes run on this machine."""
    capture: CaptureSettings = field(default_factory=CaptureSettings)
    """The node's request capture settings."""
    mode: MetadataMode = MetadataMode.KRAFT
    """The node's metadata mode. Setting ``zookeeper.connect`` in ``config`` has no effect on the mode."""
    zookeeper_connect: str = ""
    """The ZooKeeper connection string, ``host:port,host:port/chroot``. Empty in a cluster without ZooKeeper and on the ZooKeeper servers
    themselves.
    """
    zookeeper_servers: Mapping[int, Address] = field(default_factory=dict)
    """The addresses in ``zookeeper_connect``, keyed by node id. They are used for network fault injection. The mapping is empty if the
    ZooKeeper ensemble is external.
    """
    ensemble: Mapping[int, Address] = field(default_factory=dict)
    """For a ZooKeeper server, the peer addresses of all ensemble members (including this server), keyed by server id. Empty for a
    standalone server.
    """
    identify_processes: bool = True
    """Whether the node looks up each local client's process and uses the process name to identify the client."""
    names_dir: Path | None = None
    """The directory in which the cluster's nodes agree on the names of local programs. Without it, programs can share a name."""
    is_temporary: bool = False
    """Whether ``data_dir`` is deleted when the cluster is closed."""
    repeats_assignments: bool = False
    """Whether every ConsumerGroupHeartbeat response has the member's assignment. Kafka sends an assignment once.

    librdkafka abandons a heartbeat after one interval, and never asks for an assignment that it has lost that way. With fast mode's short
    interval, one slow response would stop a rebalance.
    """
    relay_endpoints: Mapping[int, tuple[RelayEndpoint, ...]] = field(default_factory=dict)
    """The relay endpoints of all nodes, keyed by node id."""
    services: frozenset[str] = frozenset()
    """The services of the Compose project. A local program with such a name counts as that service."""

    def relay_endpoint_of(self, listener: str) -> RelayEndpoint | None:
        """Return the relay endpoint of one of this node's listeners."""
        return next(
            (relay_endpoint for relay_endpoint in self.relay_endpoints.get(self.node_id, ()) if relay_endpoint.listener == listener), None
        )

    def relayed_addresses(self, listener: str) -> dict[int, Address]:
        """Return the addresses at which containers reach a listener, keyed by node id."""
        return {
            node_id: each.advertised
            for node_id, relay_endpoints in self.relay_endpoints.items()
            for each in relay_endpoints
            if each.listener == listener
        }

    @property
    def is_zookeeper(self) -> bool:
        """Whether this node is a ZooKeeper server."""
        return ZOOKEEPER in self.roles

    @property
    def endpoints(self) -> tuple[Endpoint, ...]:
        """All of the node's listeners."""
        if self.listeners:
            return self.listeners
        ports = {BROKER_LISTENER: self.broker_port, CONTROLLER_LISTENER: self.controller_port}
        roles = {BROKER_LISTENER: "broker", CONTROLLER_LISTENER: "controller"}
        return tuple(Endpoint.at(name, self.host, port) for name, port in ports.items() if port is not None and roles[name] in self.roles)

    @property
    def broker_endpoints(self) -> tuple[Endpoint, ...]:
        """The listeners for clients and other brokers. Empty on controller-only nodes and ZooKeeper servers."""
        return () if self.is_zookeeper else tuple(endpoint for endpoint in self.endpoints if endpoint.name != CONTROLLER_LISTENER)

    @property
    def controller_endpoint(self) -> Endpoint | None:
        """The controller listener, which brokers and other controllers connect to. None on a broker-only node."""
        return self._endpoint(CONTROLLER_LISTENER)

    @property
    def zookeeper_endpoint(self) -> Endpoint | None:
        """A ZooKeeper server's client endpoint, which is the first entry in ``listeners``."""
        return self._endpoint(ZOOKEEPER_LISTENER) if self.is_zookeeper else None

    @property
    def peer_endpoint(self) -> Endpoint | None:
        """The endpoint on which a ZooKeeper server accepts connections from its peers, or None for a standalone server."""
        return self._endpoint(ZOOKEEPER_PEER_LISTENER) if self.is_zookeeper else None

    def _endpoint(self, name: str) -> Endpoint | None:
        return next((endpoint for endpoint in self.endpoints if endpoint.name == name), None)

    @property
    def directories(self) -> tuple[Path, ...]:
        """The log directories."""
        return self.log_paths or log_directories(self.data_dir, self.log_dirs)

    @property
    def metadata_dir(self) -> Path:
        """The directory that holds the metadata log."""
        return self.data_dir if self.log_paths else self.directories[0]
