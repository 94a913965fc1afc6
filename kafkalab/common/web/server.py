"""Runs uvicorn embedded in another application's process.

The server limits the number of connections, does not poll while idle, and leaves the logging configuration unchanged.
"""

import asyncio
import logging
import socket
import threading
from collections.abc import Sequence
from typing import Any, Final

import uvicorn
from starlette.types import ASGIApp, Receive, Scope, Send
from uvicorn.protocols.http.h11_impl import H11Protocol

from kafkalab.common.socket_options import set_socket_option

CONNECTIONS_MAX: Final = 128
"""At this limit, the connection that has been idle the longest is closed."""
IDLE_TIMEOUT_S: Final = 60
"""The timeout after which an idle connection is closed. Time that the client spends sending headers or reading a response counts as
idle.
"""
_ACCEPT_ITERATIONS: Final = 2
"""The number of event loop iterations between accepting a connection and the call to ``connection_made``."""
_LOGGERS: Final = ("uvicorn.error", "uvicorn.access")

_Peer = tuple[str, int]


class _Connections:
    """Enforces the connection limits. Uvicorn's own limits apply only after a client has sent a complete request."""

    def __init__(self) -> None:
        self._transports: dict[_Peer, asyncio.Transport] = {}
        self._idle_timers: dict[_Peer, asyncio.TimerHandle] = {}

    def add(self, peer: _Peer, transport: asyncio.Transport) -> None:
        self._transports[peer] = transport
        self.mark_idle(peer)
        if len(self._transports) > CONNECTIONS_MAX:
            # Drop the connection that has been idle longest, so that leaked connections cannot lock out new clients.
            self.drop(next(iter(self._idle_timers)))

    def mark_idle(self, peer: _Peer) -> None:
        self.mark_busy(peer)
        if peer in self._transports:
            self._idle_timers[peer] = asyncio.get_running_loop().call_later(IDLE_TIMEOUT_S, self.drop, peer)

    def mark_busy(self, peer: _Peer) -> None:
        if (timer := self._idle_timers.pop(peer, None)) is not None:
            timer.cancel()

    def remove(self, peer: _Peer) -> None:
        self.mark_busy(peer)
        self._transports.pop(peer, None)

    def drop(self, peer: _Peer) -> None:
        self._transports[peer].abort()
        self.remove(peer)

    def drop_all(self) -> None:
        for peer in list(self._transports):
            self.drop(peer)


class _Server(uvicorn.Server):
    def __init__(self, app: ASGIApp, stop: socket.socket) -> None:
        self._stop = stop
        self._connections = connections = _Connections()
        self._thread_id = threading.get_ident()

        class LimitedProtocol(H11Protocol):
            def connection_made(self, transport: Any) -> None:
                super().connection_made(transport)
                if self.client is None:
                    transport.abort()
                    return
                connections.add(self.client, transport)
                # Disable Nagle's algorithm, which would delay each response by 40 ms because the headers and the body are written
                # separately.
                set_socket_option(transport, socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)

            def connection_lost(self, exc: Exception | None) -> None:
                if self.client is not None:
                    connections.remove(self.client)
                super().connection_lost(exc)

        async def tracked_app(scope: Scope, receive: Receive, send: Send) -> None:
            connections.mark_busy(scope["client"])
            try:
                await app(scope, receive, send)
            finally:
                connections.mark_idle(scope["client"])

        config = uvicorn.Config(
            tracked_app,
            http=LimitedProtocol,
            ws="none",
            lifespan="off",
            log_config=None,
            proxy_headers=False,
            workers=1,
            timeout_keep_alive=IDLE_TIMEOUT_S,
        )
        super().__init__(config)

    async def main_loop(self) -> None:
        """Sleep until the server is stopped. This replaces Uvicorn's default loop, which wakes up ten times a second."""
        self._stop.setblocking(False)
        loop = asyncio.get_running_loop()
        await loop.sock_recv(self._stop, 1)
        self.force_exit = True
        # Stop accepting connections, and finish setting up those that were already accepted. If the server closed during that setup,
        # asyncio would leak the connections.
        for server in self.servers:
            for listening in server.sockets:
                loop.remove_reader(listening.fileno())
        for _ in range(_ACCEPT_ITERATIONS):
            await asyncio.sleep(0)
        self._connections.drop_all()

    def should_log(self, record: logging.LogRecord) -> bool:
        """Suppress this server's log records, except for errors. If the application under test runs its own uvicorn server, that server's
        records are not filtered.
        """
        return record.thread != self._thread_id or (record.levelno >= logging.ERROR and not self.force_exit)


def run_server(app: ASGIApp, listening: Sequence[socket.socket], stop: socket.socket) -> None:
    """Serve an application on listening sockets until ``stop`` becomes readable."""
    server = _Server(app, stop)
    for name in _LOGGERS:
        logging.getLogger(name).addFilter(server.should_log)
    try:
        # Specify the event loop class explicitly, because the process may have installed another event loop policy, such as Qt's.
        with asyncio.Runner(loop_factory=asyncio.SelectorEventLoop) as runner:
            runner.run(server.serve(list(listening)))
    finally:
        for name in _LOGGERS:
            logging.getLogger(name).removeFilter(server.should_log)
