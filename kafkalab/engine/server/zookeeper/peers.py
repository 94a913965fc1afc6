"""Connections between the servers of a ZooKeeper ensemble.

Each pair of servers uses a single connection for both leader election and atomic broadcast. The server with the higher id opens the
connection.

Each side first sends a greeting that identifies the server and its cluster. A peer's port may have been taken over by another cluster or by
an unrelated process, and the greeting lets the server detect this.
"""

import asyncio
import logging
import struct
from collections.abc import Collection, Mapping, Sequence
from typing import Final
from zlib import crc32

from kafkalab.common.endpoints import Address
from kafkalab.engine.faults.network import CLIENTS
from kafkalab.engine.server.faulty_links import NodeLinks
from kafkalab.engine.server.listener import open_server
from kafkalab.engine.server.zookeeper.linked import LinkedConnection
from kafkalab.engine.zookeeper.ensemble.wire import INT, ZkFrames, ZkMalformed
from kafkalab.engine.zookeeper.ensemble.zab.interface import PeerReceiver

log = logging.getLogger(__name__)

CONNECT_TIMEOUT_MS: Final = 5_000.0
"""ZooKeeper's ``cnxTimeout``. It applies separately to opening a connection and to waiting for the peer's greeting."""
REDIAL_MIN_MS: Final = 10.0
REDIAL_MAX_MS: Final = 200.0
FRAME_BYTES_MAX: Final = 2**31 - 1
"""The frame size limit. It is large because an entire snapshot is sent as a single frame."""
_GREETING: Final = struct.Struct(">4sIii")
"""The greeting format: protocol name and version, cluster id checksum, sender id and receiver id."""


class _EnsembleConnection(LinkedConnection):
    def __init__(self, peers: EnsemblePeers, links: NodeLinks, party: int | None = None) -> None:
        super().__init__(links, party)
        self._peers = peers
        self._is_dialled = party is not None
        self._greeting = b""
        self._frames = ZkFrames(FRAME_BYTES_MAX)
        self.is_greeted = False
        self.ended = asyncio.Event()

    def party_of(self, first_bytes: bytes) -> int | None:
        return None if len(first_bytes) < _GREETING.size else self._peers.sender_of(first_bytes[: _GREETING.size])

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        super().connection_made(transport)
        self._peers.opened(self)
        self._links.clock.call_later(CONNECT_TIMEOUT_MS, self._require_greeting)
        if self.party is not None:
            self.write(self._peers.greeting_for(self.party))

    def _require_greeting(self) -> None:
        if not self.is_greeted:
            self.drop()

    def data_received(self, data: bytes) -> None:
        if not self.is_greeted and self.transport is not None:
            self.learn_party(data)
            self._greeting += data
            if (sender := self.party_of(self._greeting)) is None:
                return
            if sender == CLIENTS or sender != self.party:
                log.debug("a connection to the ensemble port did not start with a valid peer handshake")
                self.drop()
                return
            if not self._is_dialled:
                self.write(self._peers.greeting_for(sender))
            data, self.is_greeted = self._greeting[_GREETING.size :], True
            self._peers.greeted(sender, self)
        self._frames.feed(data)
        try:
            while self.transport is not None and self.party is not None and (frame := self._frames.take()) is not None:
                self._peers.receiver.handle_frame(self.party, frame)
        except ZkMalformed:
            self.drop()

    def connection_lost(self, exc: Exception | None) -> None:
        super().connection_lost(exc)
        self.drop()

    def drop(self) -> None:
        self.reset()
        self.ended.set()
        self._peers.ended(self)


class EnsemblePeers:
    """A TCP :class:`~kafkalab.engine.zookeeper.ensemble.zab.interface.PeerTransport` that supports link fault injection.

    :param ensemble: the peer address of each server.
    """

    receiver: PeerReceiver

    def __init__(
        self, *, node_id: int, cluster_id: str, ensemble: Mapping[int, Address], loop: asyncio.AbstractEventLoop, links: NodeLinks
    ) -> None:
        self._node_id = node_id
        self._cluster_checksum = crc32(cluster_id.encode())
        self._others = {peer_id: address for peer_id, address in sorted(ensemble.items()) if peer_id != node_id}
        self._loop = loop
        self._links = links
        self._server: asyncio.Server | None = None
        self._dialling: list[asyncio.Task[None]] = []
        self._open: dict[_EnsembleConnection, None] = {}
        self._by_peer: dict[int, _EnsembleConnection] = {}
        self._is_closed = False

    @property
    def connections(self) -> Collection[LinkedConnection]:
        """The connections that the node's injected network faults apply to."""
        return self._open

    async def start(self, receiver: PeerReceiver, hosts: str | Sequence[str], port: int) -> None:
        """Accept connections from servers with higher ids, and keep trying to connect to servers with lower ids.

        :raises PortBusy: if the address is in use.
        """
        self.receiver = receiver
        self._server = await open_server(self._loop, lambda: _EnsembleConnection(self, self._links), hosts, port)
        if self._is_closed:
            self._server.close()
        else:
            self._dialling = [self._loop.create_task(self._dial(peer_id)) for peer_id in self._others if peer_id < self._node_id]

    def send(self, peer_id: int, frame: bytes) -> None:
        if (connection := self._by_peer.get(peer_id)) is not None:
            connection.write(INT.pack(len(frame)) + frame)

    def disconnect(self, peer_id: int) -> None:
        if (connection := self._by_peer.pop(peer_id, None)) is not None:
            connection.drop()

    def close(self) -> None:
        """Reset all connections. No receiver callbacks are invoked afterwards."""
        self._is_closed = True
        self._by_peer.clear()
        if self._server is not None:
            self._server.close()
        for task in self._dialling:
            task.cancel()
        for connection in list(self._open):
            connection.drop()

    async def _dial(self, peer_id: int) -> None:
        wait_ms = REDIAL_MIN_MS
        while True:
            connection = _EnsembleConnection(self, self._links, peer_id)
            try:
                await self._connect(connection, peer_id)
            except (OSError, UnicodeError) as error:
                log.debug("server %d cannot be reached: %s", peer_id, error)
                connection.drop()
            await connection.ended.wait()
            wait_ms = REDIAL_MIN_MS if connection.is_greeted else min(2 * wait_ms, REDIAL_MAX_MS)
            await asyncio.sleep(wait_ms / 1000)

    async def _connect(self, connection: _EnsembleConnection, peer_id: int) -> None:
        async with asyncio.timeout(CONNECT_TIMEOUT_MS / 1000):
            if self._links.active:
                await self._links.dial(peer_id)
            await self._loop.create_connection(lambda: connection, *self._others[peer_id])

    # --- for its connections ---------------------------------------------------------------------

    def greeting_for(self, peer_id: int) -> bytes:
        return self._greeting(self._node_id, peer_id)

    def sender_of(self, greeting: bytes) -> int:
        """Return the id of the peer that sent this greeting, or :data:`CLIENTS` if the greeting is invalid."""
        return next((peer_id for peer_id in self._others if greeting == self._greeting(peer_id, self._node_id)), CLIENTS)

    def _greeting(self, sender: int, receiver: int) -> bytes:
        return _GREETING.pack(b"ZAB1", self._cluster_checksum, sender, receiver)

    def opened(self, connection: _EnsembleConnection) -> None:
        self._open[connection] = None
        if self._is_closed:
            connection.drop()

    def greeted(self, peer_id: int, connection: _EnsembleConnection) -> None:
        # Replace any earlier connection from this peer. The peer has either abandoned that connection or restarted, and this server may
        # never be notified that it closed.
        if (earlier := self._by_peer.get(peer_id)) is not None:
            earlier.drop()
        self._by_peer[peer_id] = connection
        self.receiver.handle_connected(peer_id)

    def ended(self, connection: _EnsembleConnection) -> None:
        self._open.pop(connection, None)
        if connection.party is not None and self._by_peer.get(connection.party) is connection:
            del self._by_peer[connection.party]
            self.receiver.handle_disconnected(connection.party)
