"""Serves a listener's relay endpoint: the extra port through which a relay brings in the connections of containers.

The relay endpoint reads the relay's header and then hands the connection to the listener, which applies its own TLS and SASL settings.
"""

import asyncio
import logging
from collections.abc import Callable
from typing import Final, cast

from kafkalab.common.endpoints import RelayEndpoint
from kafkalab.engine.common.time import Clock, Timer
from kafkalab.engine.server.listener import ListeningPort
from kafkalab.engine.server.relay_header import BadHeader, Origin, parse_header

log = logging.getLogger(__name__)

HEADER_TIMEOUT_MS: Final = 10_000.0
WAITING_MAX: Final = 256
"""The maximum number of connections whose header is incomplete. Above this limit, the oldest is dropped."""
HEALTHY: Final = b"KafkaLab\n"
"""The answer to the relay's health check."""


class RelayPort:
    """A relay endpoint's listening socket, and the connections that have not sent their header yet.

    :param accept: creates the protocol for a connection whose header has been read.
    """

    def __init__(
        self,
        relay_endpoint: RelayEndpoint,
        loop: asyncio.AbstractEventLoop,
        clock: Clock,
        accept: Callable[[Origin], asyncio.Protocol],
        has_room: Callable[[], bool] | None,
    ) -> None:
        self.relay_endpoint = relay_endpoint
        self.accept = accept
        self._clock = clock
        self._port = ListeningPort(loop, clock, f"relay endpoint of {relay_endpoint.listener}", self.new_protocol, has_room)
        self._waiting: dict[asyncio.Transport, Timer] = {}
        self._is_closed = False
        self._has_warned = False

    async def bind(self, *, serve: bool) -> None:
        """Bind the port. Unless ``serve`` is true, connections are refused until :meth:`serve` is called.

        :raises PortBusy: if the address is in use.
        """
        await self._port.bind(self.relay_endpoint.host, self.relay_endpoint.port, serve=serve)
        if self._is_closed:
            self._port.close()

    def serve(self) -> None:
        """Start accepting connections."""
        self._port.serve()

    def new_protocol(self) -> asyncio.Protocol:
        """Create the protocol for an accepted socket."""
        return _HeaderReader(self)

    def start_waiting(self, transport: asyncio.Transport) -> None:
        """Limit the time that a new connection has for its header."""
        if self._is_closed:
            transport.abort()
            return
        if len(self._waiting) >= WAITING_MAX:
            self._drop(next(iter(self._waiting)))
        self._waiting[transport] = self._clock.call_later(HEADER_TIMEOUT_MS, lambda: self._drop(transport))

    def stop_waiting(self, transport: asyncio.Transport) -> None:
        """Forget a connection that has sent its header or has closed."""
        if (timer := self._waiting.pop(transport, None)) is not None:
            timer.cancel()

    def refuse(self, transport: asyncio.Transport, error: BadHeader) -> None:
        """Drop a connection that is not from a relay. Only the first is logged, because clients retry."""
        if not self._has_warned:
            self._has_warned = True
            log.warning(
                "Port %d is only for the relay of a Compose service. Refused a connection, because %s.", self.relay_endpoint.port, error
            )
        self._drop(transport)

    def _drop(self, transport: asyncio.Transport) -> None:
        self.stop_waiting(transport)
        transport.abort()

    def close(self) -> None:
        """Stop listening. The connections that were handed to the listener stay open."""
        self._is_closed = True
        self._port.close()
        for transport in list(self._waiting):
            self._drop(transport)


class _HeaderReader(asyncio.Protocol):
    def __init__(self, port: RelayPort) -> None:
        self._port = port
        self._received = b""
        self._transport: asyncio.Transport

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        # uvloop's transports do not subclass asyncio's.
        self._transport = cast(asyncio.Transport, transport)
        self._port.start_waiting(self._transport)

    def connection_lost(self, exc: Exception | None) -> None:
        self._port.stop_waiting(self._transport)

    def data_received(self, data: bytes) -> None:
        transport = self._transport
        self._received += data
        try:
            header = parse_header(self._received)
        except BadHeader as error:
            self._port.refuse(transport, error)
            return
        if header is None:
            return
        self._port.stop_waiting(transport)
        if header.origin is None:
            transport.write(HEALTHY)
            transport.close()
            return
        protocol = self._port.accept(header.origin)
        transport.set_protocol(protocol)
        protocol.connection_made(transport)
        if (rest := self._received[header.size :]) and not transport.is_closing():
            # An injected network fault may have wrapped the protocol.
            cast(asyncio.Protocol, transport.get_protocol()).data_received(rest)
