"""Accepts connections only while the process has free file descriptors.

An event loop normally accepts every connection. If the process runs out of file descriptors, the loop closes new connections immediately.
This module leaves excess connections in the listen backlog instead, so that descriptors remain available for the nodes' data files.
"""

import asyncio
import logging
import os
import socket
from collections.abc import Callable, Iterable
from typing import Final

from kafkalab.engine.common.time import Clock, Timer

ACCEPTS_PER_TURN_MAX: Final = 16
RECHECK_MS: Final = 100.0

log = logging.getLogger(__name__)


class Acceptor:
    """The listening sockets of one listener.

    :param sockets: bound sockets; the acceptor duplicates them.
    :param make_protocol: creates the protocol for each connection.
    :param has_room: called before accepting each connection. Returns whether a file descriptor is available.
    """

    def __init__(
        self,
        loop: asyncio.AbstractEventLoop,
        clock: Clock,
        name: str,
        sockets: Iterable[socket.socket],
        make_protocol: Callable[[], asyncio.Protocol],
        has_room: Callable[[], bool],
    ) -> None:
        self._loop = loop
        self._clock = clock
        self._name = name
        self._make_protocol = make_protocol
        self._has_room = has_room
        self._sockets = [socket.socket(fileno=os.dup(sock.fileno())) for sock in sockets]
        self._arriving: set[asyncio.Task[object]] = set()
        self._timer: Timer | None = None
        self._is_waiting = False

    @property
    def port(self) -> int:
        """The port that the listener is bound to."""
        port: int = self._sockets[0].getsockname()[1]
        return port

    def listen(self, backlog: int) -> None:
        """Start accepting connections."""
        for sock in self._sockets:
            sock.setblocking(False)
            sock.listen(backlog)
            self._loop.add_reader(sock.fileno(), self._accept_pending, sock)

    def close(self) -> None:
        """Close the listening sockets. Existing connections stay open."""
        if self._timer is not None:
            self._timer.cancel()
        while self._sockets:
            sock = self._sockets.pop()
            self._loop.remove_reader(sock.fileno())
            sock.close()

    def _accept_pending(self, sock: socket.socket) -> None:
        for _ in range(ACCEPTS_PER_TURN_MAX):
            if not self._has_room():
                self._pause_accepting()
                return
            try:
                accepted, _ = sock.accept()
            except OSError:
                # The listen backlog is empty, or the client disconnected before its connection was accepted.
                return
            self._is_waiting = False
            accepted.setblocking(False)
            task = self._loop.create_task(self._loop.connect_accepted_socket(self._make_protocol, accepted), name=f"{self._name}-arrival")
            self._arriving.add(task)
            task.add_done_callback(self._on_setup_done)

    def _on_setup_done(self, task: asyncio.Task[object]) -> None:
        self._arriving.discard(task)
        if not task.cancelled():
            # The client disconnected before the connection was set up. Retrieve the exception so that asyncio does not log it.
            task.exception()

    def _pause_accepting(self) -> None:
        if not self._is_waiting:
            self._is_waiting = True
            log.info("%s: delaying new connections because the process is close to its open file limit", self._name)
        for sock in self._sockets:
            self._loop.remove_reader(sock.fileno())
        self._timer = self._clock.call_later(RECHECK_MS, self._resume_accepting)

    def _resume_accepting(self) -> None:
        self._timer = None
        for sock in self._sockets:
            self._loop.add_reader(sock.fileno(), self._accept_pending, sock)
