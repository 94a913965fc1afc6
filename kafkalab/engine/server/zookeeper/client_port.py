"""The client port of a ZooKeeper server. It passes data between each socket and its protocol handler (``ZkConversation``)."""

import asyncio
import itertools
from collections.abc import Callable
from contextlib import suppress
from typing import Final

from kafkalab.common.bind_addresses import bind_addresses
from kafkalab.common.endpoints import ZOOKEEPER_LISTENER, Endpoint, RelayEndpoint, address_text
from kafkalab.engine.capture.packing import CapturedConnection
from kafkalab.engine.faults.network import CLIENTS
from kafkalab.engine.server.faulty_links import NodeLinks
from kafkalab.engine.server.listener import open_server
from kafkalab.engine.server.node_capture import NodeCapture
from kafkalab.engine.server.relay_port import RelayPort
from kafkalab.engine.server.zookeeper.linked import LinkedConnection
from kafkalab.engine.server.zookeeper.tap import ZkTap
from kafkalab.engine.telemetry.ring import ClosingCause
from kafkalab.engine.telemetry.running_clock import running_ms
from kafkalab.engine.zookeeper.ensemble.server.server import ZooKeeperServer
from kafkalab.engine.zookeeper.ensemble.wire import ZkFrames, ZkMalformed, decode_client_handshake

HANDSHAKE_BYTES_MAX: Final = 256
"""The maximum size of a ZooKeeper handshake sent by one of the cluster's nodes. If a connection's first frame is larger, it must be from an
external client.
"""
GATHERED_BYTES_MAX: Final = 65_536


class ZkAcceptedConnection(LinkedConnection):
    """A :class:`~kafkalab.engine.zookeeper.ensemble.server.conversation.ClientChannel` that combines all responses in an event loop
    iteration into one socket write.
    """

    def __init__(self, port: ZkClientPort, links: NodeLinks) -> None:
        super().__init__(links)
        self.address = ""
        self.is_full = False
        self.tap: ZkTap | None = None
        self.received_ms = self._opened_ms = running_ms()
        self.sent_bytes = 0
        self._taken_bytes = 0
        self._id = next(port.connection_ids)
        self._port = port
        self._gathered = bytearray()
        self._is_reading = True

    def party_of(self, first_bytes: bytes) -> int | None:
        frames = ZkFrames(HANDSHAKE_BYTES_MAX)
        frames.feed(first_bytes)
        with suppress(ZkMalformed):
            if (body := frames.take()) is None:
                return None
            if (node_id := decode_client_handshake(body).node_id) is not None:
                return node_id
        return CLIENTS

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self.address, self._local_address = (
            address_text(*(transport.get_extra_info(end) or ("?", 0))[:2]) for end in ("peername", "sockname")
        )
        self._conversation = self._port.server.accept(self)
        super().connection_made(transport)
        self._port.opened(self)

    def data_received(self, data: bytes) -> None:
        self.learn_party(data)
        self.received_ms = running_ms()
        self._conversation.receive(data)
        self._flush()

    def connection_lost(self, exc: Exception | None) -> None:
        super().connection_lost(exc)
        self._conversation.handle_closed()
        self._port.connections.pop(self, None)
        if self.tap is not None:
            self.tap.closed(ClosingCause.CLIENT)

    def pause_writing(self) -> None:
        self.is_full = True

    def resume_writing(self) -> None:
        self.is_full = False
        # Defer the call to avoid reentrancy. While a network fault is active, this method can be called from within a write.
        self._links.loop.call_soon(self._conversation.proceed)

    def heard(self, body: bytes, *, is_handshake: bool) -> None:
        if self.tap is not None:
            self.tap.heard(body, is_handshake=is_handshake)

    def send(self, frame: bytes) -> None:
        self.sent_bytes += len(frame)
        if self.tap is not None:
            self.tap.said(frame)
        if not self._gathered:
            self._links.loop.call_soon(self._flush)
        self._gathered += frame
        if len(self._gathered) > GATHERED_BYTES_MAX:
            self._flush()

    def hang_up(self, refusal: str) -> None:
        self._flush()
        self.close()
        if not (self.is_full or self._links.active):
            # On Windows, written data stays in the transport until a later loop iteration. Count it as sent, because a graceful close
            # flushes it.
            self._taken_bytes = self.sent_bytes
        if self.tap is not None:
            self.tap.closed(ClosingCause.REFUSED if refusal else ClosingCause.BROKER, refusal)

    def set_reading(self, is_reading: bool) -> None:
        if is_reading is not self._is_reading and self.transport is not None and not self.transport.is_closing():
            self._is_reading = is_reading
            (self.transport.resume_reading if is_reading else self.transport.pause_reading)()

    def _flush(self) -> None:
        if self._gathered:
            data = bytes(self._gathered)
            self._gathered.clear()
            self.write(data)
            self.taken_bytes()

    # --- for the tap -----------------------------------------------------------------------------

    def taken_bytes(self) -> int:
        if self.tap is not None and self.transport is not None and not self.transport.is_closing():
            self._taken_bytes = self.sent_bytes - len(self._gathered) - self.transport.get_write_buffer_size()
        return self._taken_bytes

    def described(self, wall_offset_ms: float) -> CapturedConnection:
        conversation = self._conversation
        return CapturedConnection(
            node_id=self._port.capture.node_id,
            id=self._id,
            # The ZooKeeper protocol has no client id, so use the session id.
            client_id=f"zk-{conversation.session_id:#x}" if conversation.session_id else "",
            address=self.address,
            local_address=self._local_address,
            listener=ZOOKEEPER_LISTENER,
            security="PLAINTEXT",
            principal=next((f"{scheme}:{name.partition(':')[0]}" for scheme, name in conversation.identities), "world:anyone"),
            software_name="",
            software_version="",
            peer_node_id=-1 if self.party is None else max(-1, self.party),
            opened_ms=self._opened_ms,
            wall_offset_ms=wall_offset_ms,
            is_zookeeper=True,
        )


class ZkClientPort:
    """Manages the listening socket and its accepted connections.

    :param has_room: returns whether a file descriptor is available. If not, new connections are reset and their clients retry.
    """

    def __init__(self, server: ZooKeeperServer, links: NodeLinks, capture: NodeCapture, has_room: Callable[[], bool] | None) -> None:
        self.server = server
        self.capture = capture
        self.connection_ids = itertools.count(1)
        self.connections: dict[ZkAcceptedConnection, None] = {}
        self._links = links
        self._has_room = has_room
        self._listening: asyncio.Server | None = None
        self._relay_endpoint: RelayPort | None = None
        self._is_closed = False

    async def bind(self, endpoint: Endpoint, relay_endpoint: RelayEndpoint | None = None) -> None:
        """Bind the client port and its relay endpoint.

        :raises PortBusy: if the address is in use.
        """
        hosts = bind_addresses(endpoint.host)
        self._listening = await open_server(self._links.loop, lambda: ZkAcceptedConnection(self, self._links), hosts, endpoint.port)
        if self._is_closed:
            self._listening.close()
        elif relay_endpoint is not None:
            links = self._links
            self._relay_endpoint = RelayPort(
                relay_endpoint, links.loop, links.clock, lambda _: ZkAcceptedConnection(self, links), self._has_room
            )
            await self._relay_endpoint.bind(serve=True)

    def opened(self, connection: ZkAcceptedConnection) -> None:
        self.connections[connection] = None
        self.capture.opened(connection)
        if self._is_closed or (self._has_room is not None and not self._has_room()):
            connection.reset()

    def close(self) -> None:
        """Stop listening, and reset all connections."""
        self._is_closed = True
        if self._listening is not None:
            self._listening.close()
        if self._relay_endpoint is not None:
            self._relay_endpoint.close()
        for connection in list(self.connections):
            connection.reset()
