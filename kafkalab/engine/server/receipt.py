"""Estimates how much of a connection's output has reached the client. Used by request capture and the ledger.

Bytes count as delivered once they are handed to the OS, unless the client's OS rejects them. This is the best evidence of delivery
available to a broker.
"""

import asyncio
import os
import socket
import struct
import sys
from contextlib import suppress
from typing import Final, Protocol

from kafkalab.engine.broker.context import ConnectionInfo

SILENCE_MS: Final = 5.0
"""If a connection has been idle for this long, its socket is checked for a TCP reset before the next response. Checking before every
response would be too costly for a busy producer.
"""
_BYTES_ACKED: Final = struct.Struct("120xQ")
"""``tcpi_bytes_acked`` in Linux's ``struct tcp_info``."""


def reset_of(transport: asyncio.BaseTransport | None) -> OSError | None:
    """Return the socket's pending error, which is set if the peer's OS rejected data. Reading the error clears it.

    The error is ``ConnectionResetError`` if the client closed its socket while it still had unread data. If the data arrived only after the
    socket was closed, the error is a different ``OSError``.
    """
    try:
        sock = None if transport is None else transport.get_extra_info("socket")
        code = 0 if sock is None or sock.fileno() < 0 else sock.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR)
    except OSError:
        return None
    return OSError(code, os.strerror(code)) if code else None


def acknowledged_bytes(transport: asyncio.BaseTransport | None) -> int:
    """The number of response bytes that the peer's TCP stack has acknowledged; 0 if unknown, as with TLS."""
    if sys.platform == "linux" and transport is not None and transport.get_extra_info("sslcontext") is None:
        with suppress(OSError, struct.error):
            if (sock := transport.get_extra_info("socket")) is not None:
                return int(_BYTES_ACKED.unpack(sock.getsockopt(socket.IPPROTO_TCP, socket.TCP_INFO, _BYTES_ACKED.size))[0])
    return 0


class SendingConnection(Protocol):
    """The connection interface that :class:`Receipt` needs."""

    info: ConnectionInfo

    @property
    def transport(self) -> asyncio.Transport | None: ...

    def taken_bytes(self) -> int: ...


class Receipt:
    """Tracks delivered bytes for one connection. The methods take the connection as an argument to avoid a reference cycle."""

    __slots__ = ("_final_bytes", "_non_produce_span", "accepted_bytes", "has_unsent", "is_reset", "read_bytes", "write_ends")

    def __init__(self) -> None:
        self.read_bytes = 0
        """The number of response bytes that are known to have reached the client while the connection was open. If the connection is reset,
        any later bytes are treated as unread.
        """
        self.has_unsent = False
        """Whether some response data was still unsent at the last check. If so, a new request does not prove that the client received the
        earlier responses.
        """
        self.is_reset = False
        self.write_ends = (0, 0, 0)
        """The positions in the output stream at which the last three socket writes ended."""
        self.accepted_bytes = 0
        """The number of bytes that the client's OS accepted before the connection was reset, whether or not the client read them. This can
        be less than the broker wrote, because a rejected write appears to succeed and only the next write fails.
        """
        self._non_produce_span = (0, 0)
        """The start and end positions of the last non-Produce response in the output stream."""
        self._final_bytes: int | None = None

    @property
    def is_final(self) -> bool:
        """Whether the client can no longer receive any data."""
        return self._final_bytes is not None

    def answering(self, connection: SendingConnection, size: int) -> None:
        """Called before a non-Produce response is written.

        An application may exit as soon as its record is acknowledged, while its client library still has background requests in flight.
        Responding to such a request causes a TCP reset even though no earlier response was lost.
        """
        sent = connection.info.stats.bytes_out
        if self.read_bytes < sent and self._final_bytes is None:
            self._check_reset(connection)
            self.read_bytes = connection.taken_bytes()
        self._non_produce_span = (sent, sent + size)

    def answering_late(self, connection: SendingConnection) -> None:
        """Check whether the connection has been reset. Called just before writing a Produce response to an idle connection.

        If the connection has not been reset, the earlier responses were delivered, even if the client has since timed out.
        """
        if self._final_bytes is None:
            self._check_reset(connection)
        if self._final_bytes is None:
            self.write_ends = (connection.taken_bytes(),) * 3

    def closed(self, connection: SendingConnection, transport: asyncio.Transport | None, error: Exception | None) -> None:
        """Record that the connection has closed and can no longer deliver data to the client."""
        if self._final_bytes is None:
            self._finish(connection, transport, error or reset_of(transport))

    def delivered_bytes(self, connection: SendingConnection) -> int:
        """The number of bytes delivered to the client so far."""
        if self._final_bytes is None:
            self._check_reset(connection)
        if self._final_bytes is not None:
            return self._final_bytes
        taken = connection.taken_bytes()
        self.has_unsent = taken < connection.info.stats.bytes_out
        return taken

    def _check_reset(self, connection: SendingConnection) -> None:
        if (reset := reset_of(connection.transport)) is not None:
            self._finish(connection, connection.transport, reset)

    def _finish(self, connection: SendingConnection, transport: asyncio.Transport | None, reset: Exception | None) -> None:
        taken = connection.taken_bytes()
        if reset is not None:
            # A TCP reset proves only that the client left at least one byte unread. The client may have read some of the responses before
            # it disconnected.
            if isinstance(reset, ConnectionResetError):
                self.accepted_bytes = taken - 1
            else:
                # Any other socket error normally means that the client's OS rejected the data. With a Java client, it can also mean that
                # the OS accepted the data but the client never read it. This is because Java half-closes a socket before closing it.
                self.accepted_bytes = max(min(taken, self.write_ends[0]), min(taken - 1, acknowledged_bytes(transport)))
            begins, ends = self._non_produce_span
            # A client resets the connection if it closes its socket without reading all the data. If the last response was not a Produce
            # response, it may be the only data that was left unread. In that case, assume that the client's OS accepted all earlier data.
            is_explained = isinstance(reset, ConnectionResetError) and ends == connection.info.stats.bytes_out
            taken = min(taken, max(self.read_bytes, begins) if is_explained else self.read_bytes)
        self._final_bytes, self.is_reset, self.has_unsent = taken, reset is not None, False
