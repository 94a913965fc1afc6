"""A TLS layer between a socket transport and a protocol.

The event loop's built-in TLS support does not expose a connection until its handshake succeeds, and it discards the reason for a failed
handshake. This layer instead attaches the protocol to a transport before the handshake starts. Connection limits and link faults therefore
work the same way with and without TLS, and so does killing a node.
"""

import asyncio
import ssl
from collections.abc import Callable, Iterable
from contextlib import suppress
from typing import Any, Final, cast

from kafkalab.engine.server.receipt import reset_of

RECORD_BYTES_MAX: Final = 16_384
ENCRYPT_CHUNK_BYTES: Final = 262_144
"""The maximum number of bytes to encrypt at a time. The limit is needed because OpenSSL's buffer never shrinks."""
FIRST_BYTES_KEPT: Final = 256
_HANDSHAKE_RECORD: Final = b"\x16"
_ALERT: Final = bytes.fromhex("15030300020250")
"""The fatal TLS alert that is sent when a client sends plaintext to a TLS port.

The alert lets the client detect that the port uses TLS. Kafka sends one too. OpenSSL does not always send an alert, so this module sends it
explicitly.
"""


class TlsLayer(asyncio.Transport, asyncio.Protocol):
    """Adds TLS to a connection. This object sits between the socket transport and ``protocol``. The socket transport sees it as a protocol,
    and ``protocol`` sees it as a transport.

    :param on_failed: called with the OpenSSL error, or with None if the peer disconnected during the handshake. The callback must close the
        connection.
    :param on_established: called when the handshake completes, before any data is delivered.
    :param server_hostname: the host name that the client connects to, or None on the server side.
    """

    def __init__(
        self,
        protocol: asyncio.Protocol,
        context: ssl.SSLContext,
        on_failed: Callable[[ssl.SSLError | None], None],
        on_established: Callable[[], None] = lambda: None,
        server_hostname: str | None = None,
    ) -> None:
        super().__init__()
        self._protocol = protocol
        self._context = context
        self._on_failed = on_failed
        self._on_established = on_established
        self._incoming, self._outgoing = ssl.MemoryBIO(), ssl.MemoryBIO()
        self.session = context.wrap_bio(self._incoming, self._outgoing, server_hostname is None, server_hostname)
        self.first_bytes = b""
        self.is_established = False
        self._is_over = False
        self._reset: OSError | None = None
        self._unsent: list[bytes] = []
        self._held: bytes | None = None
        """The bytes received while the TLS handshake is postponed, or None if it is not postponed."""
        self._socket: asyncio.Transport

    def hold(self) -> None:
        """Postpone the handshake until :meth:`release` is called."""
        self._held = b""

    def release(self) -> None:
        """Continue a postponed handshake."""
        held, self._held = self._held, None
        if held and not self._is_over:
            self._socket.resume_reading()
            self.data_received(held)

    @property
    def received_plaintext(self) -> bool:
        """Whether the peer's first bytes were not a TLS handshake."""
        return not self.first_bytes.startswith(_HANDSHAKE_RECORD)

    # --- the socket's side ---------------------------------------------------------------------

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self._socket = cast(asyncio.Transport, transport)
        self._protocol.connection_made(self)
        if not self.session.server_side:
            self.data_received(b"")

    def data_received(self, data: bytes) -> None:
        if self._is_over:
            return
        if self._held is not None:
            self._held += data
            self._socket.pause_reading()
            return
        self._incoming.write(data)
        pieces = []
        has_ended = False
        try:
            if not self.is_established:
                self._do_handshake(data)
            while self._incoming.pending and not has_ended:
                pieces.append(self.session.read(RECORD_BYTES_MAX))
                has_ended = not pieces[-1]
        except ssl.SSLWantReadError:
            pass  # The TLS record is incomplete; wait for more data.
        except ssl.SSLZeroReturnError:
            has_ended = True
        except ssl.SSLError as error:
            self._is_over = True
            if self.received_plaintext and not self._outgoing.pending:
                self._outgoing.write(_ALERT)
            self._on_failed(error)
        self._flush()
        if not self._is_over and (plain := b"".join(pieces)):
            self._protocol.data_received(plain)
        if has_ended:
            self.close()

    def _do_handshake(self, data: bytes) -> None:
        self.first_bytes = (self.first_bytes + data)[:FIRST_BYTES_KEPT]
        self.session.do_handshake()
        self.is_established = True
        self._on_established()
        unsent, self._unsent = self._unsent, []
        self.writelines(unsent)

    def _flush(self) -> None:
        if self._outgoing.pending and not self._socket.is_closing():
            self._socket.write(self._outgoing.read())

    def connection_lost(self, exc: Exception | None) -> None:
        # A port probe connects without sending any data. Do not count it as a failed handshake.
        if self.first_bytes and not self.is_established and not self._is_over:
            self._on_failed(None)
        self._is_over = True
        self._protocol.connection_lost(exc or self._reset)
        # Free the TLS session and buffers now: the cyclic garbage collector runs rarely and does not account for OpenSSL's memory.
        del self.session, self._incoming, self._outgoing

    def pause_writing(self) -> None:
        self._protocol.pause_writing()

    def resume_writing(self) -> None:
        self._protocol.resume_writing()

    # --- the protocol's side -------------------------------------------------------------------

    def write(self, data: Any) -> None:
        if self._is_over:
            return
        if not self.is_established:
            self._unsent.append(bytes(data))
            return
        rest = memoryview(data)
        try:
            while rest:
                rest = rest[self.session.write(rest[:ENCRYPT_CHUNK_BYTES]) :]
                self._flush()
        except ssl.SSLError:
            self.abort()

    def writelines(self, list_of_data: Iterable[Any]) -> None:
        self.write(b"".join(list_of_data))

    def close(self) -> None:
        if self.is_established and not self._is_over:
            self._reset = reset_of(self._socket)
            # Send the close_notify alert. An SSLError here only means that the peer has not replied, and TLS does not require waiting for a
            # reply.
            with suppress(ssl.SSLError):
                self.session.unwrap()
            self._flush()
        self._is_over = True
        self._socket.close()

    def abort(self) -> None:
        self._is_over = True
        self._socket.abort()

    def get_extra_info(self, name: str, default: Any = None) -> Any:
        if name == "socket" and self._is_over:
            # Hide the socket after TLS shutdown, so that callers cannot check it for errors. If the client has already disconnected,
            # sending close_notify causes a socket error. A caller would mistake that error for a lost response.
            return default
        # Expose "sslcontext", which the sendfile code uses to detect TLS. Otherwise, sendfile would write unencrypted data directly to the
        # socket.
        return self._context if name == "sslcontext" else self._socket.get_extra_info(name, default)

    def set_protocol(self, protocol: asyncio.BaseProtocol) -> None:
        self._protocol = cast(asyncio.Protocol, protocol)

    def is_closing(self) -> bool:
        return self._socket.is_closing()

    def pause_reading(self) -> None:
        self._socket.pause_reading()

    def resume_reading(self) -> None:
        self._socket.resume_reading()

    def is_reading(self) -> bool:
        return self._socket.is_reading()

    def get_write_buffer_size(self) -> int:
        return self._socket.get_write_buffer_size()
