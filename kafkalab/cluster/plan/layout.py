"""Plans a cluster's nodes and listeners, and persists the plan in ``cluster.json``.

Brokers have ids 1 to N, and controllers have ids 101 to 100 + N. In combined mode, nodes 1 to N have both roles. In ZooKeeper mode, the
ZooKeeper servers have ids 201 to 200 + N, and there are no controllers until a migration adds them.

The port option sets the port for broker 1, and the other brokers use consecutive ports. If the option is not set, each node picks a free
port and keeps it across restarts. To choose each node's id and ports individually, pass a list of :class:`NodeOptions`.
"""

import json
import logging
import os
import re
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass, replace
from itertools import islice
from pathlib import Path
from random import Random
from typing import Any, Final

from kafkalab.cluster.errors import HostError, PortInUse, ZooKeeperPortInUse, forbidden_port_text
from kafkalab.cluster.plan.ensemble import FIRST_ZOOKEEPER_ID, NO_ENSEMBLE, EnsembleOptions
from kafkalab.cluster.plan.listeners import OWN_LISTENER, OWN_TLS_LISTENER, ListenerPlans, plan_listeners
from kafkalab.cluster.plan.nodes import NODE_ID_MAX, NodeOptions, unused_ids
from kafkalab.cluster.plan.ports import PORT_MAX, find_busy, free_ports, is_port_free, propose_port
from kafkalab.cluster.plan.relay import RelaySetup
from kafkalab.common.endpoints import (
    BROKER_LISTENER,
    CONTROLLER_LISTENER,
    LOOPBACK,
    ZOOKEEPER_LISTENER,
    ZOOKEEPER_PEER_LISTENER,
    Address,
    Endpoint,
    RelayEndpoint,
    address_text,
)
from kafkalab.common.texts import translatable
from kafkalab.engine.common.ids import random_uuid, uuid_to_text
from kafkalab.engine.common.metadata_mode import ZOOKEEPER, MetadataMode
from kafkalab.engine.log.files.meta_properties import META_PROPERTIES_FILE, log_directories

_log = logging.getLogger(__name__)

FILE_NAME: Final = "cluster.json"
FILE_VERSION: Final = 1
ZOOKEEPER_FILE_VERSION: Final = 2
"""The ``cluster.json`` format version for clusters that use ZooKeeper or were migrated from it.

Other clusters keep the older format version, so that KafkaLab releases without ZooKeeper support can still open them.
"""
FIRST_CONTROLLER_ID: Final = 101
NODES_MAX: Final = 99
"""The maximum number of brokers, and also the maximum number of controllers. This limit ensures that broker ids are always lower than
controller ids.
"""
LOG_DIRS_MAX: Final = 16
OWN_LISTENER_PORT_OFFSET: Final = 10_000
"""The number added to a broker's main port to get the port of its extra listener for local clients. That port is used only if it is
available.
"""

THIS_DIRECTORY: Final = "."
_CLUSTER_ID: Final = re.compile(r"[\w.+/=-]{1,255}", re.ASCII)
"""Matches a valid cluster id. Kafka 4 accepts any string, but KafkaLab allows only characters that need no escaping in
``meta.properties``.
"""

BROKER: Final = "broker"
CONTROLLER: Final = "controller"


@dataclass(frozen=True, slots=True)
class NodePlan:
    """The roles and listeners assigned to a node."""

    node_id: int
    roles: frozenset[str]
    listeners: tuple[Endpoint, ...]
    """The broker listeners, followed by the controller listener. The first listener determines the node's address."""
    has_joined: bool = False
    """Whether the node was added after the cluster was created.

    Such a node is always started, regardless of the node counts in the options. If it is a controller, it reads the voter set from the
    metadata log.
    """
    has_left: bool = False
    """Whether the node was removed from the cluster. A removed node is never started again, and its id is not reused."""
    is_folder_itself: bool = False
    """Whether the node uses the cluster's data directory directly as its log directory. This is the case for a node that was created by
    Apache Kafka.
    """
    rack: str | None = None
    """The broker's rack, if any."""
    mode: MetadataMode = MetadataMode.KRAFT
    """The node's metadata mode. Together, the modes of all nodes make up the migration state."""
    relay_endpoints: tuple[RelayEndpoint, ...] = ()
    """The extra ports for the node's relay. They are not stored in ``cluster.json``."""

    @property
    def role(self) -> str:
        """The node's role: ``broker``, ``controller``, ``broker,controller`` or ``zookeeper``."""
        return ",".join(sorted(self.roles))

    @property
    def broker_listeners(self) -> tuple[Endpoint, ...]:
        """The listeners for clients and other brokers."""
        return tuple(listener for listener in self.listeners if BROKER in self.roles and listener.name != CONTROLLER_LISTENER)

    @property
    def controller_listener(self) -> Endpoint | None:
        """The controller listener, which brokers and other controllers connect to."""
        return next((listener for listener in self.listeners if listener.name == CONTROLLER_LISTENER), None)

    @property
    def broker_port(self) -> int | None:
        """The port of the node's first broker listener."""
        return next((listener.port for listener in self.broker_listeners), None)

    @property
    def controller_port(self) -> int | None:
        """The port of the node's controller listener."""
        return None if self.controller_listener is None else self.controller_listener.port

    @property
    def port(self) -> int:
        """The port of the node's first listener."""
        return self.listeners[0].port

    @property
    def address(self) -> str:
        """The address that clients connect to. For a dedicated controller, this is the address of the controller listener."""
        first = self.listeners[0]
        return address_text(*(first.advertised or first.local_address))

    @property
    def own_address(self) -> Address | None:
        """The address that KafkaLab's own clients use. This address is reachable even if the machine is offline."""
        listeners = sorted(self.broker_listeners, key=lambda listener: listener.name != OWN_TLS_LISTENER)
        return next((listener.advertised for listener in listeners if listener.serves_this_machine), None)

    @property
    def directory_name(self) -> str:
        """The name of the node's subdirectory in the data directory."""
        if self.is_folder_itself:
            return THIS_DIRECTORY
        return f"node-{self.node_id}" if len(self.roles) == 2 else f"{self.role}-{self.node_id}"


@dataclass(frozen=True, slots=True)
class ClusterPlan:
    """The layout of a cluster. Nodes are listed in id order, except that nodes added since startup come last."""

    cluster_id: str
    nodes: tuple[NodePlan, ...]
    inter_broker_listener: str = BROKER_LISTENER

    @property
    def is_left_by_kafka(self) -> bool:
        """Whether the cluster is a single node that runs from an Apache Kafka log directory. No nodes can be added to such a cluster."""
        return any(node.is_folder_itself for node in self.nodes)

    @property
    def voters(self) -> dict[int, Address]:
        """The addresses of the initial voters, keyed by controller id."""
        return {
            node.node_id: node.controller_listener.local_address
            for node in self.nodes
            if node.controller_listener is not None and not node.has_joined
        }

    @property
    def controller_addresses(self) -> tuple[Address, ...]:
        """The addresses of all controllers, including those that were added later."""
        return tuple(node.controller_listener.local_address for node in self.nodes if node.controller_listener is not None)

    @property
    def brokers(self) -> tuple[NodePlan, ...]:
        """The nodes that are brokers."""
        return tuple(node for node in self.nodes if BROKER in node.roles)

    @property
    def controllers(self) -> tuple[NodePlan, ...]:
        """The nodes that are controllers."""
        return tuple(node for node in self.nodes if CONTROLLER in node.roles)

    @property
    def zookeepers(self) -> tuple[NodePlan, ...]:
        """The ZooKeeper servers. Each has a client listener followed by a peer listener."""
        return tuple(node for node in self.nodes if ZOOKEEPER in node.roles)

    @property
    def ensemble(self) -> dict[int, Address]:
        """The peer addresses of the ZooKeeper servers, keyed by server id."""
        return {node.node_id: node.listeners[1].local_address for node in self.zookeepers}

    @property
    def zookeeper_servers(self) -> dict[int, Address]:
        """The client addresses of the ZooKeeper servers, keyed by server id."""
        return {node.node_id: node.listeners[0].advertised or node.listeners[0].local_address for node in self.zookeepers}

    @property
    def zookeeper_connect(self) -> str:
        """The ZooKeeper connection string. Empty if the cluster does not use ZooKeeper."""
        return ",".join(node.address for node in self.zookeepers)

    @property
    def mode_of_new_brokers(self) -> MetadataMode:
        """The metadata mode for newly added brokers.

        A new broker uses the same mode as the broker that is furthest along in the migration, so adding a broker never sets the migration
        back.
        """
        if all(node.has_left for node in self.zookeepers):
            return MetadataMode.KRAFT
        modes = {node.mode for node in self.brokers if not node.has_left}
        return next((mode for mode in (MetadataMode.KRAFT, MetadataMode.MIGRATING) if mode in modes), MetadataMode.ZOOKEEPER)

    @property
    def peers(self) -> dict[int, Address]:
        """Maps broker ids to local addresses. Includes only the brokers whose inter-broker listener advertises an external address.

        A broker is omitted if its advertised port differs from its listening port. Different ports indicate that connections are meant to
        go through a proxy.
        """
        found = {}
        for node in self.brokers:
            listener = next(listener for listener in node.broker_listeners if listener.name == self.inter_broker_listener)
            told = listener.advertised
            if told is not None and told[1] == listener.port and not listener.serves_this_machine:
                found[node.node_id] = listener.local_address
        return found


def roles_of_nodes(
    brokers: int, controllers: int, *, combined: bool, zookeeper: int = 0, nodes: Sequence[NodeOptions] = ()
) -> dict[int, frozenset[str]]:
    """Return the roles of each node, keyed by node id. In ZooKeeper mode, ZooKeeper servers replace the controllers.

    :param nodes: explicit per-node options, which take precedence over the node counts.
    :raises HostError: if the number of brokers or controllers is zero or too large, or an entry in ``nodes`` is invalid.
    """
    _check_count(translatable("brokers"), brokers)
    _check_count(translatable("controllers"), controllers)
    if nodes:
        _check_nodes(nodes)
        return {node.node_id: frozenset(node.roles) for node in sorted(nodes, key=lambda node: node.node_id)}
    roles: dict[int, set[str]] = {node_id: {BROKER} for node_id in range(1, brokers + 1)}
    first = FIRST_ZOOKEEPER_ID if zookeeper else 1 if combined else FIRST_CONTROLLER_ID
    for node_id in range(first, first + (zookeeper or controllers)):
        roles.setdefault(node_id, set()).add(ZOOKEEPER if zookeeper else CONTROLLER)
    return {node_id: frozenset(names) for node_id, names in sorted(roles.items())}


def _check_count(name: str, count: int) -> None:
    if not 1 <= count <= NODES_MAX:
        text = translatable("The number of {nodes} must be from 1 to {limit}, not {count}.")
        raise HostError(text.format(nodes=name, count=count, limit=NODES_MAX))


def _check_nodes(nodes: Sequence[NodeOptions]) -> None:
    ids = [node.node_id for node in nodes]
    for node in nodes:
        has_valid_id = ids.count(node.node_id) == 1 and 0 <= node.node_id <= NODE_ID_MAX
        if not (has_valid_id and node.roles and all(0 <= port <= PORT_MAX for port in node.ports.values())):
            raise HostError(
                translatable("Node {node_id} is invalid. Each node needs a unique, non-negative ID, a role and valid ports.").format(
                    node_id=node.node_id
                )
            )


def roles_in_folder(
    data_dir: Path, brokers: int, controllers: int, *, combined: bool, zookeeper: int = 0, nodes: Sequence[NodeOptions] = ()
) -> dict[int, frozenset[str]]:
    """Return the roles of the nodes to start from this data directory, keyed by node id. The result reflects any nodes that have been added
    or removed since the cluster was created.

    :raises HostError: if a node count is out of range or ``cluster.json`` is invalid.
    """
    roles = roles_of_nodes(brokers, controllers, combined=combined, zookeeper=zookeeper, nodes=nodes)
    if (known := remembered_plan(data_dir)) is None:
        return roles
    gone = {node.node_id for node in known.nodes if node.has_left}
    return {node_id: names for node_id, names in _with_added_nodes(roles, known).items() if node_id not in gone}


def _with_added_nodes(roles: Mapping[int, frozenset[str]], known: ClusterPlan) -> dict[int, frozenset[str]]:
    """Extend ``roles`` with the nodes that were added after the cluster was created.

    In ZooKeeper mode, the controllers and ZooKeeper servers are taken from ``cluster.json``, because a migration may have added or removed
    them.
    """
    found = dict(roles)
    if known.zookeepers and frozenset({ZOOKEEPER}) in roles.values():
        found = {node_id: names for node_id, names in roles.items() if BROKER in names}
        found |= {node.node_id: node.roles for node in (*known.controllers, *known.zookeepers)}
    return found | {node.node_id: node.roles for node in known.nodes if node.has_joined}


def check_cluster_id(cluster_id: str) -> None:
    """Validate a user-supplied cluster id.

    :raises HostError: if the id is invalid.
    """
    if not _CLUSTER_ID.fullmatch(cluster_id):
        raise HostError(
            translatable(
                "Invalid cluster id {cluster_id!r}. Use 1 to 255 letters, digits or the characters ._-+/=, or generate an id "
                "with kafkalab random-uuid."
            ).format(cluster_id=cluster_id)
        )


def check_options(brokers: int, controllers: int, *, combined: bool, log_dirs: int, listeners: ListenerPlans) -> None:
    """Validate the options as far as possible without the data directory.

    :raises HostError: if a count is out of range.
    """
    roles_of_nodes(brokers, controllers, combined=combined)
    if not 1 <= log_dirs <= LOG_DIRS_MAX:
        raise HostError(
            translatable("The number of log directories must be from 1 to {limit}, not {count}.").format(count=log_dirs, limit=LOG_DIRS_MAX)
        )
    last = (brokers - 1) * listeners.step
    for asked in listeners.brokers:
        if not 0 <= asked.port <= PORT_MAX - last:
            what = (
                translatable("The port")
                if asked is listeners.main
                else translatable("The port for listener {name}").format(name=asked.name)
            )
            raise HostError(
                translatable(
                    "{what} cannot be {port}. With {brokers} brokers, the highest allowed value is {limit}. Use 0 to pick free ports."
                ).format(what=what, port=asked.port, brokers=brokers, limit=PORT_MAX - last)
            )


def plan(
    data_dir: Path,
    *,
    brokers: int,
    controllers: int,
    combined: bool,
    listeners: ListenerPlans,
    rng: Random,
    log_dirs: int = 1,
    racks: Sequence[str] = (),
    left_by_kafka: ClusterPlan | None = None,
    cluster_id: str | None = None,
    ensemble: EnsembleOptions = NO_ENSEMBLE,
    node_options: Sequence[NodeOptions] = (),
    relay: RelaySetup | None = None,
) -> ClusterPlan:
    """Compute the layout of the new or existing cluster in a data directory, and write it to ``cluster.json``.

    :param racks: rack names, assigned round-robin in broker id order. An empty string means no rack. If omitted, brokers keep their racks.
    :param left_by_kafka: the existing node, if the data directory was created by Apache Kafka. This node is started unchanged, regardless
        of the other options.
    :param cluster_id: the required cluster id. If None, the stored id is used or a new one is generated.
    :param node_options: explicit per-node options, which override the node counts and the default consecutive ports.
    :param relay: the ports for relays, which no listener may get.
    :raises PortInUse: if another process is using a configured port.
    :raises HostError: if the existing cluster does not match the options, or ``cluster.json`` is invalid.
    """
    check_options(brokers, controllers, combined=combined, log_dirs=log_dirs, listeners=listeners)
    if left_by_kafka is None:
        roles = roles_of_nodes(brokers, controllers, combined=combined, zookeeper=ensemble.size, nodes=node_options)
        known = remembered_plan(data_dir)
    else:
        roles = {node.node_id: node.roles for node in left_by_kafka.nodes}
        known = left_by_kafka
    places = {node_id: place for place, node_id in enumerate(sorted(node_id for node_id, names in roles.items() if BROKER in names))}
    gone: set[int] = set()
    if known is not None:
        if cluster_id not in (None, known.cluster_id):
            raise HostError(
                translatable(
                    "The data directory {path} belongs to cluster {found}, but cluster ID {asked} was requested. The cluster ID cannot be "
                    "changed. Use --cluster-id {found}, or choose another directory."
                ).format(path=data_dir, found=known.cluster_id, asked=cluster_id)
            )
        _check_same_ensemble(data_dir, known, ensemble.size)
        roles = _with_added_nodes(roles, known)
        gone = {node.node_id for node in known.nodes if node.has_left}
        _check_log_dirs(data_dir, known, log_dirs)
        _check_same_quorum(data_dir, known, {node_id for node_id, names in roles.items() if CONTROLLER in names}, roles)
    if not any(BROKER in names for node_id, names in roles.items() if node_id not in gone):
        raise HostError(
            translatable(
                "No brokers are left to start, because brokers {ids} were removed from the cluster in {path}. Increase the "
                "number of brokers."
            ).format(ids=listed(places), path=data_dir)
        )
    remembered = {node.node_id: node for node in known.nodes} if known is not None else {}

    kept = {listener.port for node in remembered.values() for listener in node.listeners}
    own_ports = {node.node_id: node.ports for node in node_options}
    started = {place: own_ports.get(node_id, {}) for node_id, place in places.items() if node_id not in gone}
    ports = _Ports(_check_broker_ports(listeners, started), kept)
    if relay is not None:
        _reserve_relay_ports(relay, ports)
    voters = {node_id: remembered.get(node_id) for node_id, names in roles.items() if CONTROLLER in names}
    servers = [node_id for node_id, names in sorted(roles.items()) if ZOOKEEPER in names and node_id not in gone]
    client_ports = _check_ensemble_ports(ensemble, servers, ports, own_ports)
    quorum = _quorum_ports(listeners.controller, voters, ports)
    mode = known.mode_of_new_brokers if known is not None else MetadataMode.ZOOKEEPER if servers else MetadataMode.KRAFT
    nodes = []
    for node_id, names in sorted(roles.items()):
        if node_id in gone:
            continue
        old, place = remembered.get(node_id), places.get(node_id, _broker_index(node_id, remembered.values()))
        own = (
            _broker_listeners(listeners, place, old, ports, own_ports.get(node_id, {}), is_added=node_id not in places)
            if BROKER in names
            else []
        )
        hosts = next((node.advertised_hosts for node in node_options if node.node_id == node_id), {})
        own = [replace(end, advertised=(hosts[end.name], end.port)) if end.name in hosts else end for end in own]
        if CONTROLLER in names:
            own.append(_with_port(listeners.controller, ports.take(listeners.controller.host, quorum.get(node_id))))
        if ZOOKEEPER in names:
            own = [
                ensemble.client_listener(client_ports.get(node_id) or ports.take(ensemble.host, _port_of(old, ZOOKEEPER_LISTENER))),
                Endpoint.at(ZOOKEEPER_PEER_LISTENER, LOOPBACK, ports.take(LOOPBACK, _port_of(old, ZOOKEEPER_PEER_LISTENER))),
            ]
        node = replace(
            old or NodePlan(node_id, names, (), mode=mode if BROKER in names else MetadataMode.KRAFT), roles=names, listeners=tuple(own)
        )
        if racks and node_id in places:
            node = replace(node, rack=racks[place % len(racks)] or None)
        if relay is not None:
            node = replace(node, relay_endpoints=relay.relay_endpoints.get(node_id, ()))
        nodes.append(node)
    # Brokers that are not being started this time remain in cluster.json, and keep their ports and directories.
    cluster_id = known.cluster_id if known is not None else cluster_id or uuid_to_text(random_uuid(rng))
    result = ClusterPlan(cluster_id, tuple(nodes), listeners.inter_broker)
    absent = tuple(node for node_id, node in remembered.items() if node_id not in roles or node_id in gone)
    remember_plan(data_dir, replace(result, nodes=tuple(sorted((*result.nodes, *absent), key=lambda node: node.node_id))))
    return result


def _broker_index(node_id: int, nodes: Iterable[NodePlan]) -> int:
    """Return the zero-based index for a newly added broker. The index determines the broker's preferred port and its rack."""
    return node_id - min((node.node_id for node in nodes if BROKER in node.roles), default=1)


class _Ports:
    """Allocates a unique port to each listener."""

    def __init__(self, taken: set[int], kept: Collection[int]) -> None:
        """``kept`` contains the ports of nodes that may be started again later. These ports are not assigned to new listeners."""
        self.taken = taken
        self._kept = kept

    def is_open(self, port: int, old: int | None) -> bool:
        """Whether ``port`` is valid and not reserved for another listener. ``old`` is the port that this listener used previously."""
        return port <= PORT_MAX and (port == old or port not in self._kept)

    def take(self, host: str, old: int | None, preferred: int | None = None) -> int:
        """Allocate a free port. Try the listener's previous port first, then the preferred port, and then any other port."""
        wishes = (old, preferred if preferred not in self._kept else None)
        port = next((wish for wish in wishes if wish and wish <= PORT_MAX and wish not in self.taken and is_port_free(host, wish)), None)
        if port is None:
            port = next(free_ports(host, self.taken, self._kept))
        self.taken.add(port)
        return port


def _check_broker_ports(listeners: ListenerPlans, places: Mapping[int, Mapping[str, int]]) -> set[int]:
    """Check that the brokers' configured ports are free, and return those ports.

    :param places: the ports that were configured individually for each broker, keyed by the broker's zero-based index.
    :raises PortInUse: if another process is using one of the ports.
    """
    taken: set[int] = set()
    span = range(0, (max(places, default=0) + 1) * listeners.step, listeners.step)
    for asked in listeners.brokers:
        is_main = asked is listeners.main
        for place, own_ports in places.items():
            if asked.name in own_ports:
                _check_own_port(asked.host, own_ports[asked.name])
                taken.add(own_ports[asked.name])
            elif asked.port:
                port = asked.port + span[place]
                if (busy := find_busy(asked.host, port)) is not None:
                    proposed = propose_port(asked.host, asked.port, span)
                    raise PortInUse(
                        busy.address, port, proposed, span[-1] + 1, listener=None if is_main else asked.name, is_forbidden=busy.is_forbidden
                    )
                taken.add(port)
    return taken


def _check_own_port(host: str, port: int) -> None:
    if port and (busy := find_busy(host, port)) is not None:
        if busy.is_forbidden:
            raise HostError(forbidden_port_text(busy.address, port))
        text = translatable(
            "Port {port} on {host} is in use by another process. If a container publishes this port, stop the container first."
        )
        raise HostError(text.format(port=port, host=busy.address))


def _reserve_relay_ports(relay: RelaySetup, ports: _Ports) -> None:
    for port in relay.ports:
        busy = find_busy(relay.host, port)
        if busy is not None and busy.is_forbidden:
            raise HostError(forbidden_port_text(busy.address, port))
        if port in ports.taken or busy is not None:
            text = translatable("Port {port} on {host} is needed for a relay, but is in use. Check whether the project is already running.")
            raise HostError(text.format(port=port, host=relay.host))
        ports.taken.add(port)


def _check_ensemble_ports(
    asked: EnsembleOptions, servers: Sequence[int], ports: _Ports, own_ports: Mapping[int, Mapping[str, int]]
) -> dict[int, int]:
    """Check and return the configured ZooKeeper client ports, keyed by server id.

    :raises HostError: if another process or a broker is using one of the ports.
    """
    wanted = {node_id: asked.port + place for place, node_id in enumerate(servers) if asked.port}
    for node_id in servers:
        if port := own_ports.get(node_id, {}).get(ZOOKEEPER_LISTENER):
            _check_own_port(asked.host, port)
            wanted[node_id] = port
    for port in wanted.values():
        if port in ports.taken:
            raise HostError(
                translatable("Port {port} is assigned to both a broker and ZooKeeper. Choose port ranges that do not overlap.").format(
                    port=port
                )
            )
        if (busy := find_busy(asked.host, port)) is not None:
            proposed = propose_port(asked.host, asked.port, range(len(servers)))
            raise ZooKeeperPortInUse(busy.address, port, proposed, is_forbidden=busy.is_forbidden)
    ports.taken.update(wanted.values())
    return wanted


def _broker_listeners(
    listeners: ListenerPlans, brokers_before: int, old: NodePlan | None, ports: _Ports, own_ports: Mapping[str, int], *, is_added: bool
) -> list[Endpoint]:
    above = brokers_before * listeners.step
    own = []
    for asked in listeners.brokers:
        port = asked.port + above
        if asked.name in own_ports:
            port = own_ports[asked.name] or ports.take(asked.host, _port_of(old, asked.name))
        elif not asked.port:
            base = listeners.main.port
            preferred = base + OWN_LISTENER_PORT_OFFSET + above if asked.name == OWN_LISTENER and base else None
            port = ports.take(asked.host, _port_of(old, asked.name), preferred)
        elif is_added:
            # A broker that is added after the cluster was created is not guaranteed a specific port. If the next port in the sequence is in
            # use, pick another one.
            port = ports.take(asked.host, port if ports.is_open(port, _port_of(old, asked.name)) else _port_of(old, asked.name))
        own.append(_with_port(asked, port, above))
    return own


def _with_port(asked: Endpoint, port: int, above: int = 0) -> Endpoint:
    """Return a copy of the listener with its port set to ``port``. If the listener advertises a different port, the advertised port is
    increased by ``above``.
    """
    moved = asked.moved_to(port)
    if moved.advertised is None or moved.advertised[1] == port:
        return moved
    return replace(moved, advertised=(moved.advertised[0], moved.advertised[1] + above))


def _quorum_ports(asked: Endpoint, controllers: Mapping[int, NodePlan | None], ports: _Ports) -> dict[int, int]:
    """Return the controller ports, keyed by controller id.

    Existing controllers keep their ports even if the config changes, because the other voters still connect to those ports. New controllers
    use consecutive ports starting at the configured port. Broker ports are never assigned to controllers, because clients expect to find
    brokers there.
    """
    known = {node_id: port for node_id, old in controllers.items() if (port := _port_of(old, CONTROLLER_LISTENER)) is not None}
    if not asked.port:
        return known
    first = asked.port
    while taken := ports.taken.intersection(range(first, first + len(controllers))):
        first = max(taken) + 1
    wanted = {node_id: first + i for i, node_id in enumerate(sorted(controllers))}
    if any(wanted[node_id] != port for node_id, port in known.items()):
        _log.info("keeping the controller ports that are already registered with the quorum: %s", ", ".join(map(str, known.values())))
    for node_id, port in wanted.items():
        if node_id not in known and (busy := find_busy(asked.host, port)) is not None:
            raise PortInUse(busy.address, port, None, 1, listener=asked.name, is_forbidden=busy.is_forbidden)
    return {**wanted, **known}


def _port_of(node: NodePlan | None, name: str) -> int | None:
    return None if node is None else next((listener.port for listener in node.listeners if listener.name == name), None)


def with_controller(data_dir: Path, cluster: ClusterPlan) -> ClusterPlan:
    """Add a controller to the plan and to ``cluster.json``.

    :raises HostError: if the controller limit has been reached or no port is free.
    """
    known = remembered_plan(data_dir) or cluster
    first = next(unused_ids(FIRST_CONTROLLER_ID, {node.node_id for node in known.nodes}))
    if sum(BROKER not in node.roles for node in known.controllers) >= NODES_MAX:
        raise HostError(
            translatable("A cluster can have at most {count} controllers. Controllers that were removed count toward this limit.").format(
                count=NODES_MAX
            )
        )
    like = cluster.controllers[0].controller_listener
    assert like is not None, "controllers have a listener"
    port = _Ports(set(), {listener.port for node in known.nodes for listener in node.listeners}).take(like.host, None)
    added = NodePlan(first, frozenset({CONTROLLER}), (_with_port(like, port),), has_joined=True)
    remember_plan(data_dir, replace(known, nodes=(*known.nodes, added)))
    return replace(cluster, nodes=(*cluster.nodes, added))


def with_quorum(data_dir: Path, cluster: ClusterPlan, listeners: ListenerPlans, count: int) -> ClusterPlan:
    """Plan the KRaft controllers that a migration needs, and save them in ``cluster.json``.

    :raises HostError: if ``count`` is out of range or a port is in use.
    """
    known, asked = remembered_plan(data_dir) or cluster, listeners.controller
    _check_count(translatable("controllers"), count)
    ids = list(islice(unused_ids(FIRST_CONTROLLER_ID, {node.node_id for node in (*known.brokers, *known.zookeepers)}), count))
    ports = _Ports({listener.port for node in known.nodes for listener in node.listeners}, ())
    wanted = _quorum_ports(asked, dict.fromkeys(ids), ports)
    added = [
        NodePlan(
            node_id, frozenset({CONTROLLER}), (_with_port(asked, ports.take(asked.host, wanted.get(node_id))),), mode=MetadataMode.MIGRATING
        )
        for node_id in ids
    ]
    return replanned(data_dir, cluster, lambda plan: replace(plan, nodes=(*plan.nodes, *added)))


def with_broker(data_dir: Path, cluster: ClusterPlan, listeners: ListenerPlans, racks: Sequence[str]) -> ClusterPlan:
    """Append a broker to the plan and to ``cluster.json``.

    :param racks: rack names, assigned to brokers round-robin.
    :raises HostError: if the broker limit has been reached or no port is free.
    """
    known = remembered_plan(data_dir) or cluster
    node_id = next(unused_ids(max(node.node_id for node in known.brokers), {node.node_id for node in known.nodes}))
    place = _broker_index(node_id, known.nodes)
    if len(known.brokers) >= NODES_MAX or node_id > NODE_ID_MAX:
        raise HostError(translatable("A cluster can have at most {count} brokers, including removed ones.").format(count=NODES_MAX))
    ports = _Ports(set(), {listener.port for node in known.nodes for listener in node.listeners})
    own = _broker_listeners(listeners, place, None, ports, {}, is_added=True)
    rack = racks[place % len(racks)] or None if racks else None
    added = NodePlan(node_id, frozenset({BROKER}), tuple(own), has_joined=True, rack=rack, mode=cluster.mode_of_new_brokers)
    remember_plan(data_dir, replace(known, nodes=(*known.nodes, added)))
    return replace(cluster, nodes=(*cluster.nodes, added))


def without_node(data_dir: Path, cluster: ClusterPlan, node_id: int) -> ClusterPlan:
    """Remove a node from the plan, and mark it as removed in ``cluster.json``."""
    return with_changed_nodes(data_dir, cluster, {node_id}, lambda node: replace(node, has_left=True))


def with_rack(data_dir: Path, cluster: ClusterPlan, node_id: int, rack: str | None) -> ClusterPlan:
    """Change a broker's rack, both in the in-memory cluster layout and in ``cluster.json``."""
    return with_changed_nodes(data_dir, cluster, {node_id}, lambda node: replace(node, rack=rack))


def with_changed_nodes(data_dir: Path, cluster: ClusterPlan, ids: Collection[int], change: Callable[[NodePlan], NodePlan]) -> ClusterPlan:
    """Apply ``change`` to the given nodes, both in the in-memory cluster layout and in ``cluster.json``."""
    return replanned(
        data_dir, cluster, lambda plan: replace(plan, nodes=tuple(change(node) if node.node_id in ids else node for node in plan.nodes))
    )


def replanned(data_dir: Path, cluster: ClusterPlan, change: Callable[[ClusterPlan], ClusterPlan]) -> ClusterPlan:
    """Apply ``change`` to ``cluster.json`` in a single write, and return the updated plan.

    Removed nodes are kept in the file but omitted from the returned plan.
    """
    remember_plan(data_dir, change(remembered_plan(data_dir) or cluster))
    changed = change(cluster)
    return replace(changed, nodes=tuple(node for node in changed.nodes if not node.has_left))


def _check_same_ensemble(data_dir: Path, known: ClusterPlan, asked: int) -> None:
    """Check that the requested number of ZooKeeper servers matches the existing cluster.

    A fully migrated cluster can be started with or without the ZooKeeper option, so that its original command line keeps working.
    """
    found = sum(not node.has_left for node in known.zookeepers)
    if found == asked:
        return
    if known.zookeepers and not found:
        _log.info("starting without ZooKeeper because the cluster in %s was migrated to KRaft", data_dir)
        return
    if not found:
        text = translatable(
            "The data directory {path} contains a KRaft cluster, which cannot be migrated to ZooKeeper. Start without "
            "--zookeeper, or choose another directory."
        )
    elif not asked:
        text = translatable(
            "The data directory {path} contains a cluster in ZooKeeper mode. Start with --zookeeper {found}, or choose another "
            "directory. To migrate the running cluster to KRaft, use the migrate-to-kraft command (migrate_to_kraft in Python)."
        )
    else:
        # The ensemble cannot be resized: new, empty servers could form a majority without any of the existing data.
        text = translatable(
            "The data directory {path} contains a ZooKeeper ensemble of size {found}, but size {asked} was requested. An ensemble cannot "
            "be resized. Use --zookeeper {found}, or choose another directory."
        )
    raise HostError(text.format(path=data_dir, found=found, asked=asked))


def _check_same_quorum(data_dir: Path, known: ClusterPlan, voters: Collection[int], roles: dict[int, frozenset[str]]) -> None:
    # Reject changes to the set of static voters, which could allow two leaders to be elected in the same epoch.
    old = {node.node_id for node in known.controllers}
    both = {node.node_id: node.roles for node in known.nodes}
    changed = [node_id for node_id, names in roles.items() if both.get(node_id, names) != names]
    if old != set(voters) or changed:
        first = sum(not node.has_joined for node in known.controllers)
        combined = bool(old & {node.node_id for node in known.brokers})
        text = translatable(
            "The cluster in the data directory {path} has controllers {found}, but controllers {asked} were requested. The quorum cannot "
            "be changed at startup. Start with {count} controllers ({mode}), or choose another directory."
        )
        mode = translatable("combined") if combined else translatable("not combined")
        raise HostError(text.format(path=data_dir, found=listed(old), asked=listed(voters), count=first, mode=mode))


def _check_log_dirs(data_dir: Path, known: ClusterPlan, asked: int) -> None:
    # Reject changes that leave an existing log directory unused, because its data would appear to be lost. Adding log directories is
    # allowed, as it is in Kafka.
    for node in known.nodes:
        found = log_dirs_of(data_dir / node.directory_name)
        if found > asked or (found == 1 and asked > 1):
            singular = translatable(
                "The cluster in {path} was created with 1 log directory per node, but {asked} were requested. Set the number of log "
                "directories to 1, or choose another data directory."
            )
            several = translatable(
                "The cluster in {path} uses {found} log directories per node. You cannot reduce this number to {asked}. Set it to "
                "{found} or more, or choose another data directory."
            )
            raise HostError((singular if found == 1 else several).format(path=data_dir, found=found, asked=asked))


def log_dirs_of(folder: Path) -> int:
    """The number of log directories in a node's directory."""
    return max((count for count in range(1, LOG_DIRS_MAX + 1) if _is_log_dir(log_directories(folder, count)[-1])), default=0)


def _is_log_dir(folder: Path) -> bool:
    return (folder / META_PROPERTIES_FILE).exists()


def listed(ids: Collection[int]) -> str:
    """Format ids as a sorted, comma-separated list."""
    return ", ".join(str(node_id) for node_id in sorted(ids))


def remembered_plan(data_dir: Path) -> ClusterPlan | None:
    """Load the cluster layout, including all nodes, from ``cluster.json``. Return None if the file does not exist.

    :raises HostError: if the file is invalid.
    """
    path = data_dir / FILE_NAME
    try:
        text = path.read_text(encoding="utf-8")
    except FileNotFoundError:
        return None
    except OSError as e:
        raise HostError(translatable("{path} cannot be read: {error}.").format(path=path, error=e.strerror)) from e
    except UnicodeDecodeError as e:
        raise HostError(translatable("{path} cannot be read: it is not UTF-8.").format(path=path)) from e
    try:
        return _parse(json.loads(text))
    except (ValueError, TypeError, KeyError, AttributeError) as e:
        raise HostError(
            translatable("{path} is invalid: {reason}. Fix the file or choose another directory.").format(
                path=path, reason=_describe_error(e)
            )
        ) from e


def _describe_error(error: Exception) -> str:
    if isinstance(error, json.JSONDecodeError):
        return translatable("invalid JSON at line {line}, column {column}").format(line=error.lineno, column=error.colno)
    if isinstance(error, KeyError):
        return translatable("the field {name} is missing").format(name=error.args[0])
    return str(error) if isinstance(error, ValueError) else translatable("a field has the wrong type")


def _parse(data: Any) -> ClusterPlan:
    if isinstance(data["version"], int) and data["version"] > ZOOKEEPER_FILE_VERSION:
        raise HostError(
            translatable(
                "The cluster in this directory was created by a newer version of KafkaLab. Its data format is {found}, but this version "
                "only supports format {known}. Update KafkaLab or choose another directory."
            ).format(found=data["version"], known=ZOOKEEPER_FILE_VERSION)
        )
    if data["version"] not in (FILE_VERSION, ZOOKEEPER_FILE_VERSION):
        raise ValueError(f"unsupported version {data['version']!r} (expected {FILE_VERSION} or {ZOOKEEPER_FILE_VERSION})")
    nodes = []
    for key, value in data["nodes"].items():
        names = frozenset(value["roles"])
        if not names or (names - {BROKER, CONTROLLER} and names != {ZOOKEEPER}):
            raise ValueError(f"node {key} has invalid roles {sorted(names)!r}")
        broker_port = _port(value["broker_port"]) if BROKER in names else None
        controller_port = _port(value["controller_port"]) if CONTROLLER in names else None
        listeners = tuple(_listener(listener) for listener in value.get("listeners", ())) or _default_listeners(
            broker_port, controller_port
        )
        if ZOOKEEPER in names and [listener.name for listener in listeners] != [ZOOKEEPER_LISTENER, ZOOKEEPER_PEER_LISTENER]:
            raise ValueError(f"node {key} is missing its ZooKeeper listeners")
        nodes.append(
            NodePlan(
                int(key),
                names,
                listeners,
                has_joined=bool(value.get("has_joined", False)),
                has_left=bool(value.get("has_left", False)),
                is_folder_itself=value.get("directory") == THIS_DIRECTORY,
                rack=None if value.get("rack") is None else str(value["rack"]),
                mode=MetadataMode(value.get("mode", MetadataMode.KRAFT)),
            )
        )
    found = ClusterPlan(str(data["cluster_id"]), tuple(sorted(nodes, key=lambda node: node.node_id)))
    if not found.nodes:
        raise ValueError("there are no nodes")
    if not found.zookeepers and any(node.mode is not MetadataMode.KRAFT for node in found.nodes):
        raise ValueError("the nodes use ZooKeeper, but no ensemble is defined")
    if not found.is_left_by_kafka and not _CLUSTER_ID.fullmatch(found.cluster_id):
        raise ValueError(f"{found.cluster_id!r} is not a cluster id")
    return found


def _port(value: object) -> int:
    if not isinstance(value, int) or not 0 < value <= PORT_MAX:
        raise ValueError(f"{value!r} is not a port")
    return value


def _listener(data: Any) -> Endpoint:
    advertised = data["advertised"]
    told = None if advertised is None else (str(advertised[0]), _port(advertised[1]))
    return Endpoint(str(data["name"]), str(data["host"]), _port(data["port"]), told)


def _default_listeners(broker_port: int | None, controller_port: int | None) -> tuple[Endpoint, ...]:
    """Build a node's default listeners. For these listeners, ``cluster.json`` stores only the ports."""
    plans = plan_listeners({})
    ports = ((plans.main, broker_port), (plans.controller, controller_port))
    return tuple(plan.moved_to(port) for plan, port in ports if port is not None)


def remember_plan(data_dir: Path, cluster: ClusterPlan) -> None:
    """Save the cluster layout to ``cluster.json``, replacing the existing file."""
    path = data_dir / FILE_NAME
    nodes: dict[str, dict[str, object]] = {}
    for node in cluster.nodes:
        entry: dict[str, object] = {"roles": sorted(node.roles)}
        # In this format, broker_port is the port of the user-configured listener, so skip the extra listener for local clients.
        asked_for = [listener.port for listener in node.broker_listeners if listener.name != OWN_LISTENER]
        if asked_for:
            entry["broker_port"] = asked_for[0]
        if node.controller_port is not None:
            entry["controller_port"] = node.controller_port
        if node.listeners != _default_listeners(node.broker_port, node.controller_port):
            entry["listeners"] = [asdict(listener) for listener in node.listeners]
        if node.has_joined:
            entry["has_joined"] = True
        if node.has_left:
            entry["has_left"] = True
        if node.is_folder_itself:
            entry["directory"] = THIS_DIRECTORY
        if node.rack is not None:
            entry["rack"] = node.rack
        if node.mode is not MetadataMode.KRAFT:
            entry["mode"] = node.mode
        nodes[str(node.node_id)] = entry
    version = ZOOKEEPER_FILE_VERSION if cluster.zookeepers else FILE_VERSION
    data = {"version": version, "cluster_id": cluster.cluster_id, "host": LOOPBACK, "nodes": nodes}
    temporary = path.with_name(f".kafkalab-{path.name}.tmp")
    with temporary.open("w", encoding="utf-8") as file:
        json.dump(data, file, indent=2)
        file.write("\n")
        file.flush()
        os.fsync(file.fileno())
    temporary.replace(path)
