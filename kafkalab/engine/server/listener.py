"""A TCP listener. It accepts connections and closes idle ones. It also counts how many connections were closed because they sent invalid
input.
"""

import asyncio
import errno
import sys
from collections.abc import Callable, Collection, Sequence
from typing import Final

from kafkalab.engine.broker.router import Router
from kafkalab.engine.common.time import Clock, Timer
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.security.failure_log import FailureLog
from kafkalab.engine.security.failures import HandshakeError, Reason
from kafkalab.engine.server.acceptor import Acceptor
from kafkalab.engine.server.connection import ServerConnection
from kafkalab.engine.server.connection_levels import LevelSampler
from kafkalab.engine.server.connection_quotas import Gate
from kafkalab.engine.server.faulty_links import NodeLinks
from kafkalab.engine.server.relay_header import Origin
from kafkalab.engine.telemetry.events import BadInput
from kafkalab.engine.telemetry.hub import TelemetrySink
from kafkalab.engine.telemetry.ring import ClosingCause

BACKLOG: Final = 128
IDLE_CHECK_MIN_MS: Final = 1_000.0
# On POSIX, SO_REUSEADDR lets a restarted node bind its port while old connections are in TIME_WAIT. The option is disabled on Windows,
# where it would let two processes share a port.
REUSE_ADDRESS: Final = sys.platform != "win32"


class PortBusy(Exception):
    """Another process is listening on the address."""


async def open_server(
    loop: asyncio.AbstractEventLoop, accept: Callable[[], asyncio.Protocol], host: str | Sequence[str], port: int, *, serve: bool = True
) -> asyncio.Server:
    """Bind a port on one or more addresses.

    :raises PortBusy: if the address is in use.
    """
    try:
        return await loop.create_server(accept, host, port, backlog=BACKLOG, reuse_address=REUSE_ADDRESS, start_serving=serve)
    except OSError as e:
        if e.errno in (errno.EADDRINUSE, errno.EACCES):
            raise PortBusy(f"port {port} on {host if isinstance(host, str) else ' and '.join(host)} is taken: {e.strerror}") from e
        raise


class ListeningPort:
    """A port that can be bound before it accepts connections.

    :param has_room: returns whether a file descriptor is available for another connection.
    """

    def __init__(
        self,
        loop: asyncio.AbstractEventLoop,
        clock: Clock,
        name: str,
        accept: Callable[[], asyncio.Protocol],
        has_room: Callable[[], bool] | None,
    ) -> None:
        self._loop = loop
        self._clock = clock
        self._name = name
        self._accept = accept
        self._has_room = has_room
        self._server: asyncio.Server | None = None
        self._acceptor: Acceptor | None = None
        self._serving: asyncio.Task[None] | None = None

    async def bind(self, host: str | Sequence[str], port: int, *, serve: bool) -> None:
        """See :meth:`Listener.bind`."""
        self._server = await open_server(self._loop, self._accept, host, port, serve=serve and self._has_room is None)
        if self._has_room is not None:
            # The asyncio server was needed only to resolve and bind the addresses. Hand its sockets over to the acceptor.
            self._acceptor = Acceptor(self._loop, self._clock, self._name, self._server.sockets, self._accept, self._has_room)
            self._server.close()
            self._server = None
            if serve:
                self._acceptor.listen(BACKLOG)

    def serve(self) -> None:
        """Start accepting connections."""
        if self._acceptor is not None:
            self._acceptor.listen(BACKLOG)
        elif self._server is not None and not self._server.is_serving():
            self._serving = self._loop.create_task(self._server.start_serving())

    @property
    def number(self) -> int:
        if self._acceptor is not None:
            return self._acceptor.port
        assert self._server is not None, "not bound yet"
        port: int = self._server.sockets[0].getsockname()[1]
        return port

    def close(self) -> None:
        """Close the listening sockets. Existing connections stay open."""
        if self._acceptor is not None:
            self._acceptor.close()
            self._acceptor = None
        if self._server is not None:
            self._server.close()
            self._server = None


class Listener:
    """A listening endpoint, with its request router and open connections."""

    def __init__(
        self,
        *,
        name: str,
        node_id: int,
        router: Router,
        loop: asyncio.AbstractEventLoop,
        clock: Clock,
        sink: TelemetrySink,
        sampler: LevelSampler,
        max_request_bytes: int,
        max_idle_ms: float,
        gate: Gate,
        first_connection_id: int = 1,
        links: NodeLinks | None = None,
        has_room: Callable[[], bool] | None = None,
        on_connected: Callable[[ServerConnection], None] = lambda connection: None,
        new_protocol: Callable[[Listener, int], asyncio.Protocol] = ServerConnection,
    ) -> None:
        """:param gate: limits the number of connections.
        :param links: the network faults injected on links to clients and other nodes.
        :param has_room: returns whether a file descriptor is available for another connection. If not, new connections wait in the backlog.
            Without this callback, the event loop would accept those connections and immediately close them.
        :param on_connected: called with each accepted connection before any data is read.
        :param new_protocol: creates the protocol for an accepted socket, given the listener and the connection id.
        """
        self.name = name
        self.router = router
        self.loop = loop
        self.clock = clock
        self.max_request_bytes = max_request_bytes
        self.has_ended = False
        self._node_id = node_id
        self._sink = sink
        self._sampler = sampler
        self._max_idle_ms = max_idle_ms
        # Use a dict to keep connections in the order in which they were accepted, so that iterating over them is deterministic.
        self._connections: dict[ServerConnection, None] = {}
        self._gate = gate
        self._port = ListeningPort(loop, clock, f"node {node_id}, {name}", self._accept, has_room)
        self._is_closed = False
        self._next_id = first_connection_id
        self._origins: dict[int, Origin] = {}
        """The origins of the relayed connections that are being set up, keyed by connection id."""
        self._idle_timer: Timer | None = None
        self._links = links
        self._on_connected = on_connected
        self._new_protocol = new_protocol
        self._failures = FailureLog(node_id, name, clock, sink)

    async def bind(self, host: str | Sequence[str], port: int, *, serve: bool = True) -> None:
        """Bind a port on one or more addresses.

        Unless ``serve`` is true, connections are refused until :meth:`serve` is called.

        :raises PortBusy: if the address is in use.
        """
        await self._port.bind(host, port, serve=serve)

    def serve(self) -> None:
        """Start accepting connections."""
        self._port.serve()

    @property
    def port(self) -> int:
        """The bound port."""
        return self._port.number

    def _accept(self) -> asyncio.Protocol:
        connection_id = self._next_id
        self._next_id += 1
        return self._new_protocol(self, connection_id)

    def accept_relayed(self, origin: Origin) -> asyncio.Protocol:
        """Create the protocol for a connection that came through the listener's relay endpoint."""
        self._origins[self._next_id] = origin
        return self._accept()

    def connected(self, connection: ServerConnection) -> None:
        """Register an accepted connection."""
        connection.origin = self._origins.pop(connection.info.id, None)
        self._connections[connection] = None
        self._sampler.opened(connection)
        self._on_connected(connection)
        if self._is_closed:
            # The connection was accepted while the listener was closing, so end() and reset() did not close it.
            connection.reset()
            return
        self._gate.arrive(connection)
        if self._max_idle_ms > 0 and self._idle_timer is None:
            self._idle_timer = self.clock.call_later(self._max_idle_ms, self._close_idle)
        if self._links is not None and self._links.active:
            self._links.attach(connection, is_new=True)

    @property
    def connections(self) -> Collection[ServerConnection]:
        """The live connections."""
        return self._connections

    def disconnected(self, connection: ServerConnection) -> None:
        """Unregister a closed connection."""
        self._connections.pop(connection, None)
        self._gate.leave(connection)
        info = connection.info
        if not info.security_protocol.has_sasl and any(api_key == ApiKey.SASL_HANDSHAKE for api_key, _ in info.stats.apis):
            self._wrong_protocol(
                connection, Reason.SASL_UNEXPECTED, "The client attempted SASL authentication, but the listener does not use SASL."
            )
        self._sampler.closed(connection)
        info.is_closed = True
        for callback in list(info.when_closed.values()):
            callback()

    def active(self, connection: ServerConnection) -> None:
        """Record that a connection sent or received data."""
        connection.last_active_ms = self.clock.now_ms()
        if not connection.is_dirty:
            self._sampler.touched(connection)

    def _close_idle(self) -> None:
        """Close connections that have been idle for ``connections.max.idle.ms``, and schedule the next check."""
        self._idle_timer = None
        now_ms = self.clock.now_ms()
        oldest_ms = now_ms
        for connection in list(self._connections):
            if now_ms - connection.last_active_ms < self._max_idle_ms:
                oldest_ms = min(oldest_ms, connection.last_active_ms)
            elif connection.is_active:
                connection.last_active_ms = now_ms
            else:
                connection.drop(ClosingCause.IDLE)
        if self._connections:
            wait_ms = max(IDLE_CHECK_MIN_MS, oldest_ms + self._max_idle_ms - now_ms)
            self._idle_timer = self.clock.call_later(wait_ms, self._close_idle)

    def bad_input(self, connection: ServerConnection, reason: str, detail: str) -> None:
        """Report that a connection is being closed because of invalid input, and increment the counter for the given reason."""
        info = connection.info
        peer = f"{info.client_host}:{info.client_port}"
        self._sampler.bad_input[reason] += 1
        if reason == "tls":
            self._wrong_protocol(connection, Reason.TLS_TO_PLAINTEXT, "The client uses TLS, but the listener expects plaintext.")
            return
        connection.finish_identification()
        application, instance = info.identity.source
        self._sink.emit(
            BadInput(
                at_ms=self.clock.wall_ms(),
                node_id=self._node_id,
                peer=peer,
                reason=reason,
                detail=detail,
                application=application,
                instance=instance,
            )
        )

    def handshake_failed(self, connection: ServerConnection, error: HandshakeError) -> None:
        """Report a client's failed TLS or SASL handshake."""
        if connection.tap is not None:
            connection.tap.closing(ClosingCause.REFUSED, str(error))
        connection.finish_identification()
        info = connection.info
        self._failures.report(error, (info.client_host, info.client_port), connection.client_id, info.identity)

    def _wrong_protocol(self, connection: ServerConnection, reason: Reason, what: str) -> None:
        remedy = f"Set security.protocol={connection.info.security_protocol.name} in the client, or use the port of another listener."
        self.handshake_failed(connection, HandshakeError(reason, f"{what} {remedy}"))

    def stop_accepting(self) -> None:
        """Close the listening socket. Existing connections stay open."""
        self._is_closed = True
        self._port.close()

    def end(self) -> None:
        """Close all connections after flushing their pending responses."""
        self.has_ended = True
        self.stop_accepting()
        for connection in list(self._connections):
            connection.end()

    def reset(self) -> None:
        """Reset all connections, as if the process had been killed."""
        self.has_ended = True
        self.stop_accepting()
        for connection in list(self._connections):
            connection.reset()
