"""Manages a node's inbound connections and its outbound connections to other nodes."""

import logging
from collections.abc import Callable, Iterable
from typing import TYPE_CHECKING, Final

from kafkalab.common.bind_addresses import bind_addresses
from kafkalab.common.endpoints import CONTROLLER_LISTENER, Address, Endpoint
from kafkalab.engine.broker.controller_channel import ControllerChannel, LeaderSource
from kafkalab.engine.broker.router import Router
from kafkalab.engine.broker.rules.gate import RuleGate
from kafkalab.engine.common.metadata_mode import MetadataMode
from kafkalab.engine.metadata.image import MetadataImage
from kafkalab.engine.protocol.network import Network
from kafkalab.engine.raft.node import RaftNode
from kafkalab.engine.security.protocols import SecurityProtocol, protocol_of
from kafkalab.engine.server.applications.identification import Identification
from kafkalab.engine.server.applications.sockets import ClientSocket
from kafkalab.engine.server.connection import ServerConnection
from kafkalab.engine.server.connection_levels import LevelSampler
from kafkalab.engine.server.connection_quotas import ConnectionQuotas
from kafkalab.engine.server.faulty_links import NodeLinks, Subject
from kafkalab.engine.server.ledger_reporter import LedgerReporter
from kafkalab.engine.server.listener import Listener
from kafkalab.engine.server.node_capture import NodeCapture
from kafkalab.engine.server.node_context import NodeContext
from kafkalab.engine.server.node_network import AddressOf, NodeNetwork
from kafkalab.engine.server.node_spec import NodeSpec
from kafkalab.engine.server.relay_port import RelayPort

if TYPE_CHECKING:
    from kafkalab.engine.server.secured.node_security import NodeSecurity

log = logging.getLogger(__name__)

CONNECTION_IDS_PER_LISTENER: Final = 1_000_000_000
"""Each of a node's listeners has a separate connection id range of this size."""


def broker_address(spec: NodeSpec, image: MetadataImage, node_id: int) -> Address | None:
    """Return the address for connecting to a broker from the node described by ``spec``."""
    broker = image.brokers.get(node_id)
    return None if broker is None else spec.peers.get(node_id) or broker.listeners.get(spec.inter_broker_listener)


class _OverdueLookup:
    """Postpones the reports about a connection until its application is known, so that nothing is attributed to a provisional name."""

    def __init__(self, connection: ServerConnection, capture: NodeCapture, ledger: LedgerReporter, rules: RuleGate) -> None:
        self._connection = connection
        self._capture = capture
        self._ledger = ledger
        self._rules = rules

    @property
    def is_connected(self) -> bool:
        return self._connection.transport is not None

    def overdue(self, provisional_instance: str) -> None:
        self._capture.postponed.add(self._connection.info.id)
        self._ledger.postpone(provisional_instance)
        if self._rules.targets_applications:
            log.info("the process at %s has not been identified yet, so rules with app may miss its first requests", provisional_instance)

    def update(self, provisional_instance: str, identification: Identification) -> None:
        connection = self._connection
        # A TLS client is looked up before its first request, so it may not have an identity to correct yet.
        if connection.identification is None:
            connection.set_identity(identification)
        self._capture.postponed.discard(connection.info.id)
        self._ledger.identified(provisional_instance, connection.info.identity)


class NodeConnections:
    """Opens and closes a node's connections, and samples their counters.

    :param record_bytes: returns the total size of the records that this node's clients have transferred, as (bytes produced, bytes
        fetched).
    """

    def __init__(self, context: NodeContext, record_bytes: Callable[[], tuple[int, int]]) -> None:
        spec, clock = context.spec, context.machine.clock
        self._context = context
        self._listeners: dict[Endpoint, Listener] = {}
        self._relay_endpoints: list[RelayPort] = []
        self._networks: list[NodeNetwork] = []
        self._channels: list[ControllerChannel] = []
        self._adopted: list[tuple[Callable[[], Iterable[Subject]], Callable[[], None]]] = []
        self.security: NodeSecurity | None = None
        """The node's TLS and SASL state, or None if the node uses only plaintext."""
        self.links = NodeLinks(spec.node_id, context.loop, clock, context.machine.rng, self._all, spec.link_faults)
        self.capture = NodeCapture(spec, clock, context.sink, context.image, self._accepted)
        self.ledger = LedgerReporter(context, self._accepted)
        self.rules = RuleGate(spec.node_id, clock, context.sink, spec.rules, self._applications, self._accepted)
        self._quotas = ConnectionQuotas(spec.node_id, context.config, clock, context.loop, context.image, spec.inter_broker_listener)
        self._sampler = LevelSampler(spec.node_id, clock, context.sink, record_bytes, self._networks)

    async def secure(self) -> None:
        """Load the keys and credentials for TLS and SASL. Call this before creating any listener or network client.

        :raises ConfigError: if the security configs are invalid.
        """
        context, spec = self._context, self._context.spec
        own = {endpoint.name: endpoint for endpoint in spec.endpoints}
        dialled = [] if spec.mode is MetadataMode.ZOOKEEPER else [CONTROLLER_LISTENER]
        if "broker" in spec.roles or spec.mode is MetadataMode.MIGRATING:
            dialled.append(spec.inter_broker_listener)
        if names := [
            name for name in dict.fromkeys((*own, *dialled)) if protocol_of(context.config, name) is not SecurityProtocol.PLAINTEXT
        ]:
            # Import lazily so that a plaintext cluster starts without loading the cryptography libraries.
            from kafkalab.engine.server.secured.node_security import NodeSecurity

            self.security = NodeSecurity(context)
            for name in names:
                await self.security.add(name, own.get(name), dials=name in dialled)

    def _all(self) -> Iterable[Subject]:
        for network in self._networks:
            yield from network.connections
        for connections, _ in self._adopted:
            yield from connections()
        yield from self._accepted()

    def _accepted(self) -> Iterable[ServerConnection]:
        for listener in self._listeners.values():
            yield from listener.connections

    def is_connected(self, instance: str) -> bool:
        """Whether a connection that this application instance opened is still open."""
        return any(connection.info.identity.instance == instance for connection in self._accepted())

    def _applications(self) -> set[str]:
        return {connection.info.identity.application for connection in self._accepted()}

    def _opened(self, connection: ServerConnection) -> None:
        self.capture.opened(connection)
        self.ledger.opened(connection)
        context = self._context
        if connection.origin is not None:
            connection.info.relayed_addresses = context.spec.relayed_addresses(connection.info.listener_name)
        client = None if connection.transport is None else ClientSocket.of(connection.transport)
        expects_nodes = connection.info.listener_name in (CONTROLLER_LISTENER, context.spec.inter_broker_listener)
        identification = Identification(
            context.loop,
            client,
            context.machine.process_finder,
            _OverdueLookup(connection, self.capture, self.ledger, self.rules),
            expects_nodes=expects_nodes,
            names_dir=context.spec.names_dir,
            advertised=next((each.advertised for each in self._listeners if each.name == connection.info.listener_name), None),
            origin=connection.origin,
            services=context.spec.services,
        )
        connection.await_identity(identification)

    def network(self, purpose: str, address_of: AddressOf, *, to_controllers: bool = False) -> NodeNetwork:
        """Create a network client for connecting to other brokers or to controllers. ``purpose`` is used as the client id."""
        network = NodeNetwork(self._context.loop, purpose, address_of, self.links)
        listener = CONTROLLER_LISTENER if to_controllers else self._context.spec.inter_broker_listener
        if self.security is not None and listener in self.security.peers:
            network.new_connection = self.security.peers[listener].connection
        network.on_traffic = self._sampler.on_outbound_activity
        self._networks.append(network)
        return network

    def controller_channel(self, purpose: str, raft: RaftNode) -> ControllerChannel:
        """Create a channel to the active controller. A separate channel is used for each ``purpose``, so that a slow response does not
        delay unrelated requests.
        """
        return self.channel(self.network(purpose, raft.address_of, to_controllers=True), raft)

    def channel(self, network: Network, controller: LeaderSource) -> ControllerChannel:
        """Create a channel to a KRaft or ZooKeeper-mode controller. The channel is closed when the node stops."""
        channel = ControllerChannel(clock=self._context.machine.clock, network=network, raft=controller)
        self._channels.append(channel)
        return channel

    def adopt(self, connections: Callable[[], Iterable[Subject]], abort: Callable[[], None]) -> None:
        """Register connections that do not use the Kafka protocol. Registered connections are subject to injected network faults, and are
        aborted when the node stops.
        """
        self._adopted.append((connections, abort))

    def add_listener(self, endpoint: Endpoint, router: Router, number: int) -> None:
        """Create a listener without binding it. ``number`` selects the listener's range of connection ids."""
        context = self._context
        security = None if self.security is None else self.security.listeners.get(endpoint.name)
        listener = self._listeners[endpoint] = Listener(
            name=endpoint.name,
            node_id=context.spec.node_id,
            router=router,
            loop=context.loop,
            clock=context.machine.clock,
            sink=context.sink,
            sampler=self._sampler,
            max_request_bytes=context.config.get_int("socket.request.max.bytes"),
            max_idle_ms=float(context.config.get_int("connections.max.idle.ms")),
            gate=self._quotas.gate(endpoint.name),
            first_connection_id=number * CONNECTION_IDS_PER_LISTENER + 1,
            links=self.links,
            has_room=context.machine.has_room_for_connection,
            on_connected=self._opened,
            new_protocol=ServerConnection if security is None else security.accept,
        )
        if (relay_endpoint := context.spec.relay_endpoint_of(endpoint.name)) is not None:
            machine = context.machine
            self._relay_endpoints.append(
                RelayPort(relay_endpoint, context.loop, machine.clock, listener.accept_relayed, machine.has_room_for_connection)
            )

    async def bind(self) -> None:
        """Bind all ports. Listeners for clients accept connections only after :meth:`serve_clients`.

        :raises PortBusy: when an address is in use.
        """
        for endpoint, listener in self._listeners.items():
            await listener.bind(bind_addresses(endpoint.host), endpoint.port, serve=endpoint.name == CONTROLLER_LISTENER)
        for port in self._relay_endpoints:
            await port.bind(serve=port.relay_endpoint.listener == CONTROLLER_LISTENER)

    def serve_clients(self) -> None:
        """Accept connections from clients and other brokers."""
        for listener in self._listeners.values():
            if listener.name != CONTROLLER_LISTENER:
                listener.serve()
        for port in self._relay_endpoints:
            if port.relay_endpoint.listener != CONTROLLER_LISTENER:
                port.serve()
        if (finder := self._context.machine.process_finder) is not None:
            finder.preload()

    def stop_accepting(self) -> None:
        """Stop accepting connections. Existing connections stay open."""
        for port in self._relay_endpoints:
            port.close()
        for listener in self._listeners.values():
            listener.stop_accepting()

    def close(self) -> None:
        """Close all connections after flushing their pending responses."""
        self._close_outgoing()
        self._sampler.stop()
        self.capture.stop()
        self.ledger.stop()
        self.stop_accepting()
        for listener in self._listeners.values():
            listener.end()
        self.links.close()

    def reset(self) -> None:
        """Reset all connections immediately, as if the process had been killed."""
        self._sampler.stop()
        self.capture.stop()
        self.ledger.stop()
        self.reset_accepted()
        self._close_outgoing()
        self.links.close()

    def reset_accepted(self) -> None:
        """Close the listeners and reset the connections that they have accepted."""
        self.stop_accepting()
        for listener in self._listeners.values():
            listener.reset()

    def _close_outgoing(self) -> None:
        self.rules.close()
        for channel in self._channels:
            channel.close()
        for network in self._networks:
            network.close()
        for _, abort in self._adopted:
            abort()
