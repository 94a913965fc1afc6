"""How much of what a node has written to a connection has reached the client. The capture and the ledger both go by it.

Bytes count as delivered when they have left the process, unless the client's system has refused them. A broker cannot know more.
"""

from __future__ import annotations

import asyncio
import os
import socket
import struct
import sys
from contextlib import suppress
from typing import Final, Protocol

from kafkalab.engine.broker.context import ConnectionInfo

SILENCE_MS: Final = 5.0
"""Asking the socket before each of a busy producer's answers would cost too much."""
_BYTES_ACKED: Final = struct.Struct("120xQ")
"""``tcpi_bytes_acked`` in Linux's ``struct tcp_info``."""


def reset_of(transport: asyncio.BaseTransport | None) -> OSError | None:
    """The error if the other end's system has refused data. The socket reports it only once.

    It is a ``ConnectionResetError`` if the program has left data unread, and another one if data came after it had closed the socket.
    """
    try:
        sock = None if transport is None else transport.get_extra_info("socket")
        code = 0 if sock is None or sock.fileno() < 0 else sock.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR)
    except OSError:
        return None
    return OSError(code, os.strerror(code)) if code else None


def acknowledged_bytes(transport: asyncio.BaseTransport | None) -> int:
    """How many bytes of answers the other end's system has acknowledged; 0 where that is not known, as with TLS."""
    if sys.platform == "linux" and transport is not None and transport.get_extra_info("sslcontext") is None:
        with suppress(OSError, struct.error):
            if (sock := transport.get_extra_info("socket")) is not None:
                return int(_BYTES_ACKED.unpack(sock.getsockopt(socket.IPPROTO_TCP, socket.TCP_INFO, _BYTES_ACKED.size))[0])
    return 0


class SendingConnection(Protocol):
    """What a receipt needs of its connection."""

    info: ConnectionInfo

    @property
    def transport(self) -> asyncio.Transport | None: ...

    def taken_bytes(self) -> int: ...


class Receipt:
    """Its methods take the connection, so that the two form no cycle."""

    __slots__ = ("_aside_bytes", "_final_bytes", "accepted_bytes", "has_unsent", "is_reset", "read_bytes", "write_ends")

    def __init__(self) -> None:
        self.read_bytes = 0
        """What is known to have reached an open connection. After a reset, the rest counts as unread."""
        self.has_unsent = False
        """As of the last look. While it holds, a further request says nothing about the answers."""
        self.is_reset = False
        self.write_ends = (0, 0, 0)
        """Where the last three writes to the socket end."""
        self.accepted_bytes = 0
        """After a reset: what the client's system had taken, read or not. It refuses one write, and the next one fails."""
        self._aside_bytes = (0, 0)
        """Where the last answer that was no Produce begins and ends."""
        self._final_bytes: int | None = None

    @property
    def is_final(self) -> bool:
        """Whether the client can get no more."""
        return self._final_bytes is not None

    def answering(self, connection: SendingConnection, size: int) -> None:
        """An answer that is no Produce is about to be written.

        A program that ends as soon as its record is acknowledged does not wait for what its library has asked meanwhile. The reset
        that this answer then causes says nothing about the earlier ones.
        """
        sent = connection.info.stats.bytes_out
        if self.read_bytes < sent and self._final_bytes is None:
            self._look_for_reset(connection)
            self.read_bytes = connection.taken_bytes()
        self._aside_bytes = (sent, sent + size)

    def answering_late(self, connection: SendingConnection) -> None:
        """The answer to a Produce is about to be written after a silence. If its client has given up, it has got the earlier ones."""
        if self._final_bytes is None:
            self._look_for_reset(connection)
        if self._final_bytes is None:
            self.write_ends = (connection.taken_bytes(),) * 3

    def closed(self, connection: SendingConnection, transport: asyncio.Transport | None, error: Exception | None) -> None:
        """Nothing more reaches the client."""
        if self._final_bytes is None:
            self._finish(connection, transport, error or reset_of(transport))

    def delivered_bytes(self, connection: SendingConnection) -> int:
        """What the client has got so far."""
        if self._final_bytes is None:
            self._look_for_reset(connection)
        if self._final_bytes is not None:
            return self._final_bytes
        taken = connection.taken_bytes()
        self.has_unsent = taken < connection.info.stats.bytes_out
        return taken

    def _look_for_reset(self, connection: SendingConnection) -> None:
        if (reset := reset_of(connection.transport)) is not None:
            self._finish(connection, connection.transport, reset)

    def _finish(self, connection: SendingConnection, transport: asyncio.Transport | None, reset: Exception | None) -> None:
        taken = connection.taken_bytes()
        if reset is not None:
            # Of data that was left unread only the last byte is certain: a client can read one of several answers and then give up.
            if isinstance(reset, ConnectionResetError):
                self.accepted_bytes = taken - 1
            else:
                # Java shuts its side down before it closes. Then unread data gives the same error as refused data.
                self.accepted_bytes = max(min(taken, self.write_ends[0]), min(taken - 1, acknowledged_bytes(transport)))
            begins, ends = self._aside_bytes
            # One unread answer explains such a reset, and the client's system had accepted all before it.
            is_explained = isinstance(reset, ConnectionResetError) and ends == connection.info.stats.bytes_out
            taken = min(taken, max(self.read_bytes, begins) if is_explained else self.read_bytes)
        self._final_bytes, self.is_reset, self.has_unsent = taken, reset is not None, False
