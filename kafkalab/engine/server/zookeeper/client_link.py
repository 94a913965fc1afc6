"""Socket I/O for a node's ZooKeeper client."""

import asyncio
import logging
from collections.abc import Callable, Collection, Mapping

from kafkalab.common.endpoints import Address
from kafkalab.engine.faults.network import CLIENTS
from kafkalab.engine.server.faulty_links import NodeLinks
from kafkalab.engine.server.node_connections import NodeConnections
from kafkalab.engine.server.node_context import NodeContext
from kafkalab.engine.server.node_spec import NodeFailed
from kafkalab.engine.server.zookeeper.linked import LinkedConnection
from kafkalab.engine.zookeeper.ensemble.client import ServerSocket, ZooKeeperClient

log = logging.getLogger(__name__)


class _ServerConnection(LinkedConnection):
    """A :class:`~kafkalab.engine.zookeeper.ensemble.client.ServerSocket` that combines all writes in an event loop iteration into one
    socket write.
    """

    def __init__(
        self, links: NodeLinks, party: int, address: Address, on_data: Callable[[bytes], None], on_end: Callable[[], None]
    ) -> None:
        super().__init__(links, party)
        self._on_data = on_data
        self._on_end = on_end
        self._unsent: list[bytes] = []
        self.is_gone = False
        self._connecting = links.loop.create_task(self._connect(party, address))

    async def _connect(self, party: int, address: Address) -> None:
        try:
            if self._links.active:
                await self._links.dial(party)
            await self._links.loop.create_connection(lambda: self, *address)
        except (OSError, UnicodeError) as error:
            log.debug("ZooKeeper at %s:%d cannot be reached: %s", *address, error)
            self.connection_lost(None)

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        super().connection_made(transport)
        if self.is_gone:
            self.reset()
        self._flush()

    def write(self, data: bytes) -> None:
        if not self._unsent:
            self._links.loop.call_soon(self._flush)
        self._unsent.append(data)

    def _flush(self) -> None:
        if self.transport is not None and self._unsent:
            unsent, self._unsent = self._unsent, []
            super().write(b"".join(unsent))

    def data_received(self, data: bytes) -> None:
        if not self.is_gone:
            self._on_data(data)

    def connection_lost(self, exc: Exception | None) -> None:
        super().connection_lost(exc)
        if not self.is_gone:
            self.is_gone = True
            self._on_end()

    def abort(self) -> None:
        self.is_gone = True
        self._connecting.cancel()
        self.reset()


class ZooKeeperDialler:
    """Opens connections for one ZooKeeper client. The connections are subject to injected network faults.

    :param servers: the client addresses of this cluster's ZooKeeper servers, keyed by node id.
    """

    def __init__(self, links: NodeLinks, servers: Mapping[int, Address]) -> None:
        self._links = links
        self._parties = {address: node_id for node_id, address in servers.items()}
        self._latest: _ServerConnection | None = None

    def dial(self, address: Address, on_data: Callable[[bytes], None], on_end: Callable[[], None]) -> ServerSocket:
        """See :data:`~kafkalab.engine.zookeeper.ensemble.client.DialServer`."""
        self._latest = _ServerConnection(self._links, self._parties.get(address, CLIENTS), address, on_data, on_end)
        return self._latest

    @property
    def connections(self) -> Collection[LinkedConnection]:
        """The connections that are affected by network faults injected on this node."""
        return () if self._latest is None or self._latest.is_gone else (self._latest,)


def zookeeper_client(context: NodeContext, connections: NodeConnections) -> ZooKeeperClient:
    """Create the ZooKeeper client for a broker or a migrating controller, without starting it.

    The client is aborted when the node's other connections are aborted.

    :raises NodeFailed: if the node's ``zookeeper_connect`` is not a valid connection string.
    """
    spec, machine = context.spec, context.machine
    dialler = ZooKeeperDialler(connections.links, spec.zookeeper_servers)
    try:
        client = ZooKeeperClient(
            connect=spec.zookeeper_connect,
            session_timeout_ms=context.config.get_int("zookeeper.session.timeout.ms"),
            clock=machine.clock,
            rng=machine.rng,
            dial=dialler.dial,
            node_id=spec.node_id,
        )
    except ValueError as error:
        raise NodeFailed(str(error)) from error
    connections.adopt(lambda: dialler.connections, client.abort)
    return client
