"""Sends requests to other nodes over TCP, using two connections per remote node: one for fetches and one for all other requests."""

import asyncio
import logging
import socket
import struct
from collections import deque
from collections.abc import Callable, Collection, Mapping
from typing import Any, Final, cast

from kafkalab.common.socket_options import set_socket_option
from kafkalab.engine.common.time import Timer
from kafkalab.engine.protocol import codec
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey
from kafkalab.engine.server.faulty_links import NodeLinks

log = logging.getLogger(__name__)

CONNECT_TIMEOUT_S: Final = 10.0
RESPONSE_BYTES_MAX: Final = 512 * 1024 * 1024

OnResponse = Callable[[Any | None], None]
AddressOf = Callable[[int], tuple[str, int] | None]
_SIZE: Final = struct.Struct(">i")


class SentRequest:
    """A request that is awaiting its response."""

    __slots__ = ("api_key", "correlation_id", "on_response", "timer", "version")

    def __init__(self, api_key: int, version: int, correlation_id: int, on_response: OnResponse) -> None:
        self.api_key = api_key
        self.version = version
        self.correlation_id = correlation_id
        self.on_response: OnResponse | None = on_response
        self.timer: Timer | None = None

    def finish(self, response: Any | None) -> None:
        if self.timer is not None:
            self.timer.cancel()
            self.timer = None
        on_response, self.on_response = self.on_response, None
        if on_response is not None:
            on_response(response)


class PeerConnection(asyncio.Protocol):
    """One connection to another node. It is opened with the first request and dropped after any error."""

    first_bytes = b""

    def __init__(self, network: NodeNetwork, node_id: int, address: tuple[str, int]) -> None:
        self._network = network
        self.party = node_id
        self.address = address
        self._transport: asyncio.Transport | None = None
        self._unsent: list[Any] = []
        self._waiting: deque[SentRequest] = deque()
        self._pieces: list[bytes] = []
        self._have = 0
        self._need = 4
        self.is_gone = False

    @property
    def transport(self) -> asyncio.Transport | None:
        """The transport, once the connection is open."""
        return self._transport

    def party_of(self, first_bytes: bytes) -> int:
        """The id of the remote node."""
        return self.party

    def reroute(self, transport: asyncio.Transport, *, sends_files: bool) -> None:
        """Send through this transport from now on."""
        self._transport = transport

    def socket_protocol(self) -> asyncio.Protocol:
        """The asyncio protocol to attach to the socket."""
        return self

    def unanswered(self) -> list[SentRequest]:
        """The requests that are still awaiting a response."""
        return list(self._waiting)

    def send(self, waiting: SentRequest, chunks: list[Any]) -> None:
        self._waiting.append(waiting)
        self._network.bytes_out += codec.frame_size(chunks)
        if self._transport is None:
            self._unsent.extend(chunks)
        elif self._transport.is_closing():
            # Writing now would raise an exception in winloop. The request will fail in the next loop iteration, when the lost connection is
            # reported.
            return
        elif len(chunks) == 1:
            self._transport.write(chunks[0])
        else:
            self._transport.writelines(chunks)

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        # The cast is needed because uvloop's transports do not subclass ``asyncio.Transport``.
        transport = cast(asyncio.Transport, transport)
        if self.is_gone:
            transport.abort()
            return
        self._transport = transport
        set_socket_option(transport, socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        links = self._network.links
        if links is not None and links.active:
            links.attach(self, is_new=True)
        if self._unsent:
            self._transport.writelines(self._unsent)
            self._unsent = []

    def data_received(self, data: bytes) -> None:
        self._network.record_bytes_received(len(data))
        if self._pieces:
            self._pieces.append(data)
            self._have += len(data)
            if self._have < self._need:
                return
            data = b"".join(self._pieces)
            self._pieces.clear()
        pos = 0
        end = len(data)
        while True:
            left = end - pos
            need = 4
            if left >= 4:
                (size,) = _SIZE.unpack_from(data, pos)
                if not 4 <= size <= RESPONSE_BYTES_MAX:
                    self.fail(f"sent a response with an invalid size of {size} bytes")
                    return
                need = 4 + size
            if left < need or left < 4:
                break
            if left == need:
                # Pass an offset into the buffer instead of a slice, to avoid copying the fetched records that make up most of the response.
                self._answer(data, pos + 4)
            else:
                self._answer(data[pos + 4 : pos + need], 0)
            if self.is_gone:
                return
            pos += need
        if left:
            self._pieces.append(data[pos:] if pos else data)
            self._have = left
            self._need = need

    def _answer(self, frame: bytes, offset: int) -> None:
        if not self._waiting:
            self.fail("sent an unexpected response")
            return
        waiting = self._waiting.popleft()
        try:
            correlation_id, at = codec.read_response_header(waiting.api_key, waiting.version, frame, offset)
            if correlation_id != waiting.correlation_id:
                raise codec.DecodeError(f"expected correlation id {waiting.correlation_id}, received {correlation_id}")
            response = self._network.decode(waiting.api_key, waiting.version, frame, at)
        except codec.DecodeError as e:
            self.fail(str(e))
            waiting.finish(None)
            return
        waiting.finish(response)

    def connection_lost(self, exc: Exception | None) -> None:
        self._transport = None
        self.fail("closed the connection")

    def overdue(self, api_key: ApiKey, timeout_ms: float) -> None:
        """Handle a response timeout."""
        self.fail(f"did not respond to {api_key.name} within {timeout_ms:.0f} ms")

    def fail(self, why: str) -> None:
        """Drop the connection and fail all in-flight requests."""
        if self.is_gone:
            return
        self.is_gone = True
        log.debug("node at %s:%d %s", *self.address, why)
        if self._transport is not None:
            self._transport.abort()
            self._transport = None
        self._unsent = []
        self._pieces.clear()
        waiting, self._waiting = self.unanswered(), deque()
        for request in waiting:
            request.finish(None)


class NodeNetwork:
    """Sends a component's requests to other nodes (:class:`kafkalab.engine.protocol.network.Network`).

    A fetch may wait for data on the remote node, so fetches use a separate connection and never block other requests.

    :param links: the network faults injected on links to other nodes.
    """

    def __init__(self, loop: asyncio.AbstractEventLoop, client_id: str, address_of: AddressOf, links: NodeLinks | None = None) -> None:
        self.links = links
        self.bytes_in = 0
        self.bytes_out = 0
        self.on_traffic: Callable[[], None] = lambda: None
        """Called whenever bytes are received."""
        self.new_connection: Callable[[NodeNetwork, int, tuple[str, int]], PeerConnection] = PeerConnection
        """The connection factory. A different factory is installed if the remote listener uses TLS or SASL."""
        self.decode: Callable[[int, int, bytes, int], Any] = codec.decode_response
        self._loop = loop
        # Prefer the node's clock, whose deadline timers are cheaper than event loop timers.
        self._call_later: Callable[[float, Callable[[], None]], Timer] = (
            (lambda delay_ms, callback: loop.call_later(delay_ms / 1000, callback)) if links is None else links.clock.call_later
        )
        self.client_id = client_id
        self._address_of = address_of
        self._by_lane: dict[tuple[int, bool], PeerConnection] = {}
        self._connecting: dict[asyncio.Task[None], None] = {}
        self._correlation_id = 0
        self._closed = False

    def send(
        self,
        node_id: int,
        api_key: ApiKey,
        body: Mapping[str, Any],
        on_response: OnResponse,
        *,
        timeout_ms: float,
        version: int | None = None,
    ) -> None:
        """Send a request. See :meth:`kafkalab.engine.protocol.network.Network.send`."""
        if self._closed:
            return
        if version is None:
            version = API_SPECS[api_key].max_version
        self._correlation_id = correlation_id = (self._correlation_id + 1) & 0x7FFFFFFF
        waiting = SentRequest(api_key, version, correlation_id, on_response)
        address = self._address_of(node_id)
        if address is None:
            self._loop.call_soon(waiting.finish, None)
            return
        lane = (node_id, api_key is ApiKey.FETCH)
        link = self._by_lane.get(lane)
        if link is not None and link.address != address:
            self._loop.call_soon(link.fail, "changed its address")
            link = None
        if link is None or link.is_gone:
            link = self._by_lane[lane] = self.new_connection(self, node_id, address)
            task = self._loop.create_task(self._connect(link))
            self._connecting[task] = None
            task.add_done_callback(lambda done: self._connecting.pop(done, None))
        link.send(waiting, codec.encode_request(api_key, version, correlation_id, self.client_id, body))
        waiting.timer = self._call_later(timeout_ms, lambda: link.overdue(api_key, timeout_ms))

    def record_bytes_received(self, size_bytes: int) -> None:
        """Record the number of bytes received from another node."""
        self.bytes_in += size_bytes
        self.on_traffic()

    @property
    def connections(self) -> Collection[PeerConnection]:
        """The connections to other nodes, including those that are still being opened."""
        return self._by_lane.values()

    async def _connect(self, link: PeerConnection) -> None:
        try:
            async with asyncio.timeout(CONNECT_TIMEOUT_S):
                if self.links is not None and self.links.active:
                    await self.links.dial(link.party)
                    if link.is_gone:
                        return
                await self._loop.create_connection(link.socket_protocol, *link.address)
        except (OSError, TimeoutError) as e:
            link.fail(f"cannot be reached: {e}")

    def close(self) -> None:
        """Drop all connections. No callback is called after this."""
        self._closed = True
        for task in self._connecting:
            task.cancel()
        for link in self._by_lane.values():
            for waiting in link.unanswered():
                waiting.on_response = None
            link.fail("is no longer needed")
        self._by_lane.clear()
