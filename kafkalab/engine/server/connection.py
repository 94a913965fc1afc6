"""An accepted connection, which reads requests and handles them sequentially.

A request is not started until the previous response has been sent. Kafka does the same by muting the channel. This lets a client pipeline
requests that depend on earlier requests.

A frame is buffered as a list of received chunks, so no memory is allocated until its bytes arrive. While a request is in progress, only a
limited amount of additional data is read. The remaining data stays in the client's socket buffer.

A :class:`~kafkalab.engine.server.file_sender.FileSender` sends records directly from log files, and the transport sends everything else.
"""

import asyncio
import logging
import socket
import struct
from collections.abc import Callable, Mapping, Sequence
from typing import Any, Final, Literal, Protocol, cast

from kafkalab.common.endpoints import CONTROLLER_LISTENER
from kafkalab.common.socket_options import set_socket_option
from kafkalab.engine.broker.context import ConnectionInfo, RequestContext
from kafkalab.engine.broker.router import Router
from kafkalab.engine.common.time import Clock, Timer
from kafkalab.engine.log.disk.region import FileRegion
from kafkalab.engine.protocol import codec
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.server.applications.identification import FIRST_BYTES_MAX, Identification
from kafkalab.engine.server.faulty_links import party_of, party_of_first_bytes
from kafkalab.engine.server.file_sender import FileSender, can_send_files
from kafkalab.engine.server.frame_counter import FrameCounter
from kafkalab.engine.server.ledger_account import ACCOUNTED_APIS, LedgerAccount
from kafkalab.engine.server.receipt import SILENCE_MS, Receipt
from kafkalab.engine.server.relay_header import Origin
from kafkalab.engine.server.tap import Tap
from kafkalab.engine.telemetry.ring import ClosingCause

log = logging.getLogger(__name__)

WAITING_BYTES_MAX: Final = 65_536
"""While a request is in progress, reading pauses once this much additional data is buffered."""
WATCHED_BYTES_MAX: Final = 16 << 20
"""The maximum amount of additional input to buffer while a fault rule is holding the current request. The limit is high because a
disconnect cannot be detected until all the data before it has been read.
"""
TURN_REQUESTS_MAX: Final = 64
"""The maximum number of consecutive requests to handle before yielding to other connections."""
SMALL_PIECE_BYTES: Final = 1_024
"""Received chunks below this size are merged to reduce per-object overhead."""
GATHERED_REQUEST_BYTES_MAX: Final = 4_096
"""The maximum Produce request size for response coalescing. When several requests within this limit arrive together, their responses are
sent in one socket write.
"""

_PRODUCE_KEY: Final = ApiKey.PRODUCE.to_bytes(2)
_LAST_HOT_API: Final = int(ApiKey.FETCH)
"""API keys up to this value (Produce and Fetch) use a fast path. The handlers for these APIs set a flag if a response contains errors, so
unflagged responses do not have to be scanned for error codes.
"""
_SIZE: Final = struct.Struct(">i")
_HTTP: Final = frozenset({b"GET ", b"POST", b"HEAD", b"PUT ", b"DELE", b"OPTI", b"PATC", b"CONN", b"TRAC", b"HTTP", b"PRI "})
_LINGER_RESET: Final = struct.pack("ii", 1, 0)


def explain_size(prefix: bytes, size: int, max_bytes: int) -> tuple[str, str]:
    """Explain why a frame's four-byte size prefix is invalid. Return the error counter name and a message."""
    if size < 0:
        return "frame_negative", f"invalid request size of {size} bytes"
    if prefix in _HTTP:
        return "http", "received an HTTP request on a Kafka listener"
    if prefix[:2] == b"\x16\x03":
        return "tls", "received a TLS handshake on a plaintext listener"
    return "frame_too_long", f"the request size of {size} bytes exceeds socket.request.max.bytes ({max_bytes})"


class ConnectionOwner(Protocol):
    """The interface through which a connection communicates with the listener that accepted it."""

    name: str
    router: Router
    loop: asyncio.AbstractEventLoop
    clock: Clock
    max_request_bytes: int
    has_ended: bool
    """Whether the listener has closed all of its connections. A connection whose client has already disconnected must check this flag,
    because the listener no longer tracks it and will not close it.
    """

    def connected(self, connection: ServerConnection) -> None:
        """Called when a connection is established."""

    def active(self, connection: ServerConnection) -> None:
        """Called when a connection sends or receives data."""

    def disconnected(self, connection: ServerConnection) -> None:
        """Called when a connection is closed."""

    def bad_input(self, connection: ServerConnection, reason: str, detail: str) -> None:
        """Called before a connection is closed because of invalid input."""


def reset_on_close(transport: asyncio.BaseTransport) -> None:
    """Make the socket close with RST, as if the process had been killed."""
    set_socket_option(transport, socket.SOL_SOCKET, socket.SO_LINGER, _LINGER_RESET)


class ServerConnection(asyncio.Protocol):
    """The asyncio protocol for an accepted connection. It also serves as the response channel for request handlers."""

    def __init__(self, listener: ConnectionOwner, connection_id: int) -> None:
        self._listener = listener
        self._router = listener.router
        self._id = connection_id
        self._max_bytes = listener.max_request_bytes
        self._request: RequestContext | None = None
        """The request in progress."""
        self._request_bytes = 0
        self._pieces: list[bytes | bytearray] = []
        """Received data that has not been handled yet: a partial frame, or requests queued behind the current request."""
        self._have = 0
        self._need = 4
        self._reading_paused = False
        self._gathered: list[bytes] | None = None
        """Responses that are buffered for a single socket write, or None while coalescing is off.

        Buffering saves time, because one socket write costs about as much as handling a small Produce request.
        """
        # Sending can be blocked for two reasons: the transport's buffer is full, or the file sender is waiting for the client to read.
        self._transport_is_full = False
        self._files_are_blocked = False
        self._taken_bytes_seen = 0
        self._transport: asyncio.Transport | None = None
        self._files: FileSender | None = None
        self._closing: asyncio.Transport | None = None
        """The transport that is still flushing its buffer and closing after a call to :meth:`end`."""
        self._awaited: set[Literal["admission", "identity"]] = set()
        """The steps that must finish before the first request is handled: passing the connection quota checks and identifying the
        client.
        """
        self.identification: Identification | None = None
        """The state used to identify the client application. None once the client has been identified."""
        self._is_throttled = False
        """Whether the client is throttled for exceeding a quota."""
        self._throttle_timer: Timer | None = None
        self._is_over = False
        """Whether this node has closed the connection. If so, it does not start handling any more requests."""
        self._is_silent = False
        self.silenced_by_rule = -1
        self.silenced_api: ApiKey | None = None
        self.silenced_ms = 0.0
        self._discarded = FrameCounter()
        """Counts the requests received since a fault rule started discarding all of this connection's traffic."""
        self._on_gone: Callable[[], None] | None = None
        self.held_ms = 0.0
        """How long this connection was delayed by connection quotas."""
        self.accepted_ms = 0.0
        self.last_active_ms = 0.0
        self.info: ConnectionInfo
        self.origin: Origin | None = None
        """What the relay says about the client, or None if the connection did not come through a relay endpoint."""
        self.client_id = ""
        self.tap: Tap | None = None
        """The object that records this connection's requests for request capture, or None if they are not being captured."""
        self.account: LedgerAccount | None = None
        """Tracks the records written and read on this connection for the ledger. Set only on brokers, and only if the ledger is enabled."""
        self.receipt = Receipt()
        self.is_dirty = False
        """Whether the counters have changed since the last telemetry sample."""

    @property
    def request(self) -> RequestContext | None:
        """The request in progress."""
        return self._request

    @property
    def in_flight(self) -> int:
        """The number of outstanding requests: the current request plus any queued behind it."""
        if self._is_silent:
            return 1 + self._discarded.count
        if self._request is None:
            return 0
        waiting = FrameCounter()
        waiting.feed(self.waiting_bytes())
        return 1 + waiting.count

    def waiting_bytes(self) -> bytes:
        """The buffered bytes that have not been processed yet."""
        return b"".join(self._pieces)

    @property
    def is_peer(self) -> bool:
        """Whether another node opened the connection."""
        return self.info.stats.peer_node_id >= 0 or self.info.listener_name == CONTROLLER_LISTENER

    # --- link faults ---------------------------------------------------------------------------

    @property
    def transport(self) -> asyncio.Transport | None:
        """The transport; None once the connection is being closed."""
        return self._transport

    @property
    def party(self) -> int | None:
        """The remote node's id, or :data:`~kafkalab.engine.faults.network.CLIENTS` for a client. None until the first request arrives."""
        if self.info.stats.requests:
            # Dicts preserve insertion order, so the first entry gives the API key of the connection's first request.
            first_api_key, _ = next(iter(self.info.stats.apis))
            return party_of(self.client_id, first_api_key, on_controller=self.is_on_controller)
        return self.party_of(self.first_bytes)

    def party_of(self, first_bytes: bytes) -> int | None:
        """Use a connection's first bytes to identify the remote peer. Return None if more bytes are needed."""
        return party_of_first_bytes(first_bytes, on_controller=self.is_on_controller)

    @property
    def first_bytes(self) -> bytes:
        """The part of the first request that has arrived so far. Empty once the request is complete."""
        return b"" if self.info.stats.requests else b"".join(self._pieces)

    @property
    def is_on_controller(self) -> bool:
        """Whether the connection was accepted on a controller listener."""
        return self.info.listener_name == CONTROLLER_LISTENER

    def reroute(self, transport: asyncio.Transport, *, sends_files: bool) -> None:
        """Switch to a different transport. ``sends_files`` specifies whether ``sendfile`` may bypass that transport and write directly to
        the socket.
        """
        if self._transport is not None:
            self._transport = transport
        elif self._closing is not None:
            self._closing = transport
        self.info.sends_files = sends_files and can_send_files(transport)
        files = self._files
        if files is None or sends_files:
            return
        self._files = None
        rest = files.take_rest()
        files.discard()
        if rest:
            transport.writelines(rest)
        self.files_sent()

    # --- asyncio's side ------------------------------------------------------------------------

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        # uvloop's transports do not subclass asyncio's.
        transport = cast(asyncio.Transport, transport)
        self._transport = transport
        host, port = (transport.get_extra_info("peername") or ("?", 0))[:2]
        self.info = ConnectionInfo(self._id, self._listener.name, host, port)
        set_socket_option(transport, socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        # Enable TCP keepalive to detect clients whose host went down without closing the connection.
        set_socket_option(transport, socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
        self.info.sends_files = can_send_files(transport)
        self.accepted_ms = self.last_active_ms = self._listener.clock.now_ms()
        self._listener.connected(self)

    def connection_lost(self, exc: Exception | None) -> None:
        self._record_close(self._transport or self._closing, exc, is_by_client=not self._is_over or self._is_silent)
        # Handle any complete requests even though the client has disconnected. For example, a consumer may send LeaveGroup and disconnect
        # without waiting for the response. However, drop the queued requests if the client had stopped reading responses.
        if self._is_blocked:
            self._discard_buffered_input()
        if self._throttle_timer is not None and not self._have:
            # Cancel the throttle timer. A throttle can last for hours, and the timer would keep this object from being garbage collected.
            self._throttle_timer.cancel()
        self._transport = self._closing = None
        if self._files is not None:
            self._files.discard()
            self._files = None
        self._listener.disconnected(self)
        if self._on_gone is not None:
            self._on_gone()

    def data_received(self, data: bytes) -> None:
        stats, receipt = self.info.stats, self.receipt
        stats.bytes_in += len(data)
        if not receipt.has_unsent:
            receipt.read_bytes = stats.bytes_out
        self._listener.active(self)
        if self.tap is not None:
            self.tap.received(self.last_active_ms)
        if self._is_silent:
            self._discard(data)
            return
        if self._have or self._is_muted:
            self._buffer_input(data)
            if self.identification is not None:
                self._identify(self.identification)
            if self._have < self._need or self._is_muted:
                self._apply_backpressure()
                return
            data = self._take_buffered_frame()
        self._process_requests(data)

    def pause_writing(self) -> None:
        self._transport_is_full = True
        self._taken_bytes_seen = self.taken_bytes()

    def resume_writing(self) -> None:
        self._transport_is_full = False
        self._resume_soon()

    # --- files ---------------------------------------------------------------------------------

    def files_blocked(self) -> None:
        """Called when the file sender must wait for the client to read more data."""
        self._files_are_blocked = True
        self._taken_bytes_seen = self.taken_bytes()

    def files_sent(self) -> None:
        """Called when the file sender has sent all queued data."""
        self._files_are_blocked = False
        if self._closing is not None:
            self._closing.close()
        self._resume_soon()

    def files_failed(self, error: Exception) -> None:
        """Called when a partially sent response cannot be completed, which makes the connection unusable."""
        # Log only the text. A stored log record would keep the traceback, and with it the segment file, open.
        log.info("dropped connection %d from %s: %s", self._id, self.info.client_host, str(error))
        if self.tap is not None:
            # FileSender has already discarded its unsent data. Record whether the client or the broker caused the failure.
            self.tap.closing(ClosingCause.CLIENT if isinstance(error, ConnectionError) else ClosingCause.BROKER)
        self._record_close(None, error, is_by_client=False)
        self.drop()

    # --- requests ------------------------------------------------------------------------------

    @property
    def _is_blocked(self) -> bool:
        """Whether sending is blocked until the client reads the earlier responses."""
        return self._transport_is_full or self._files_are_blocked

    @property
    def _is_muted(self) -> bool:
        """Whether request processing is paused on this connection."""
        if self._awaited:
            return True
        return self._request is not None or self._transport_is_full or self._files_are_blocked or self._is_throttled

    def mute(self, duration_ms: float) -> None:
        """Pause request processing for the given duration (KIP-219)."""
        self._is_throttled = True
        if self.tap is not None:
            self.tap.muted(duration_ms)
        self._throttle_timer = self._listener.clock.call_later(duration_ms, self._unmute)

    def _unmute(self) -> None:
        self._is_throttled = False
        self._resume_soon()

    def hold(self) -> None:
        """Suspend request handling until :meth:`admit` is called. Used when a connection limit is reached."""
        self._awaited.add("admission")

    def admit(self) -> None:
        """Resume request handling, starting with any buffered requests."""
        self._awaited.discard("admission")
        if self._have:
            self.held_ms = self._listener.clock.now_ms() - self.accepted_ms
        self._resume_soon()

    def await_identity(self, identification: Identification) -> None:
        """Suspend request handling until the client has been identified."""
        self.identification = identification
        self._awaited.add("identity")

    def _identify(self, identification: Identification) -> None:
        """Identify the client once enough of its first request has arrived."""
        if identification.is_holding or self._have < 4:
            return
        data = self.waiting_bytes()[:FIRST_BYTES_MAX]
        (size,) = _SIZE.unpack_from(data)
        if 0 <= size <= self._max_bytes:
            if len(data) < min(4 + size, FIRST_BYTES_MAX):
                return
            identification.read_first_request(data[: 4 + size], self.party_of(data))
        if not identification.look_up(self._lookup_finished):
            self.finish_identification()

    def _lookup_finished(self) -> None:
        self.finish_identification()
        self._resume_requests()
        self._apply_backpressure()

    def finish_identification(self) -> None:
        """Set the client's identity from the information collected so far. Do nothing if the identity is already set."""
        if self.identification is not None:
            self.set_identity(self.identification)
            self.identification = None
            self._awaited.discard("identity")

    def set_identity(self, identification: Identification) -> None:
        self.info.identity, self.info.framework = identification.identity(self.client_id), identification.framework
        if self._transport is not None:
            self._listener.active(self)

    def silence(self) -> None:
        """Discard all incoming and outgoing data to simulate packet loss. The connection stays open."""
        self._flush_responses()
        self._is_silent = True
        if self._request is not None and self._request.rule is not None:
            self.silenced_by_rule = self._request.rule.rule_id
            self.silenced_api = self._request.api_key
            self.silenced_ms = self._listener.clock.now_ms()
        if self._transport is not None:
            self._listener.active(self)
        self._discard_buffered_input()
        self._apply_backpressure()

    def ruled(self) -> None:
        """Called when a fault injection rule changes how the current request is handled."""
        if self.tap is not None:
            self.tap.ruled()

    def watch(self, on_gone: Callable[[], None] | None) -> None:
        """Call ``on_gone`` when the connection closes, or immediately if it is already closed. None removes the callback."""
        self._on_gone = on_gone
        if self._transport is not None:
            self._apply_backpressure()
        elif on_gone is not None:
            on_gone()

    def _buffer_input(self, data: bytes) -> None:
        """Buffer bytes that cannot be handled yet."""
        self._have += len(data)
        pieces = self._pieces
        if len(data) >= SMALL_PIECE_BYTES:
            pieces.append(data)
        elif pieces and type(pieces[-1]) is bytearray:
            pieces[-1] += data
        else:
            pieces.append(bytearray(data))

    def _take_buffered_frame(self) -> bytes:
        """Remove and return the next complete frame from the buffer. If the frame's length is unknown, return all buffered bytes."""
        pieces, self._pieces = self._pieces, []
        behind = self._have - self._need
        self._have = 0
        if self._need > 4 and 0 < behind < len(pieces[-1]):
            # Split off the bytes that belong to later frames before joining the chunks. Slicing after the join would copy a large frame a
            # second time.
            last = pieces.pop()
            pieces.append(last[:-behind])
            self._buffer_input(bytes(last[-behind:]))
        return b"".join(pieces)

    def _discard_buffered_input(self) -> None:
        """Discard all buffered input that has not been processed."""
        self._is_over = True
        if self.tap is not None or self._is_silent:
            self._discard(self.waiting_bytes())
        self._pieces.clear()
        self._have = 0

    def _discard(self, data: bytes) -> None:
        if self._is_silent:
            self._discarded.feed(data)
        if self.tap is not None:
            self.tap.discard(data, ClosingCause.RULE if self._is_silent else ClosingCause.NONE)

    def _process_requests(self, data: bytes) -> None:
        """Handle the complete requests in ``data``. Stop when a request cannot be served immediately, and buffer the remaining data."""
        try:
            self._handle_frames(data)
        finally:
            if self._gathered is not None:
                self._flush_responses()

    def _handle_frames(self, data: bytes) -> None:
        at = 0
        end = len(data)
        need = 4
        left = TURN_REQUESTS_MAX
        while end - at >= need and left and not self._is_muted:
            (size,) = _SIZE.unpack_from(data, at)
            if size < 0 or size > self._max_bytes:
                self.close(*explain_size(data[at : at + 4], size, self._max_bytes))
                return
            need = 4 + size
            if end - at < need:
                break
            if need > GATHERED_REQUEST_BYTES_MAX or data[at + 4 : at + 6] != _PRODUCE_KEY:
                if self._gathered is not None:
                    self._flush_responses()
            elif self._gathered is None and at + need < end:
                self._gathered = []
            frame, frame_at = (data, at + 4) if at + need == end else (data[at + 4 : at + need], 0)
            at += need
            self._request_bytes = need
            need = 4
            left -= 1
            ctx = self._router.route(self, self.info, frame, frame_at)
            if ctx is None:
                return
            self.client_id = ctx.client_id
            self._request = ctx
            if self.tap is None:
                self._router.run(ctx)
            else:
                self._run_tapped(self.tap, ctx)
            if self._is_over:
                self._discard(data[at:])
                return
        self._need = need
        if at < end:
            self._buffer_input(data[at:])
            if not left:
                self._resume_soon()
        if self._have or self._reading_paused:
            self._apply_backpressure()

    def _run_tapped(self, tap: Tap, ctx: RequestContext) -> None:
        tap.begin(ctx, self._request_bytes)
        self._router.run(ctx)
        if self._request is ctx:
            tap.waits()

    def _flush_responses(self) -> None:
        gathered, self._gathered = self._gathered, None
        if gathered and self._transport is not None and not self._transport.is_closing():
            self._write(self._transport, (b"".join(gathered),))

    def _resume_soon(self) -> None:
        # Start the next request in a later loop iteration. The handler that just responded may not be reentrant, and a direct call would
        # deepen the stack with each queued request.
        if self._have:
            self._listener.loop.call_soon(self._resume_requests)

    def _resume_requests(self) -> None:
        if self._have and not self._is_muted and not self._listener.has_ended:
            self._process_requests(self._take_buffered_frame())

    def _apply_backpressure(self) -> None:
        """Pause reading while the buffer is full, unless an incomplete frame needs more data."""
        pause = self._have >= max(WAITING_BYTES_MAX if self._on_gone is None else WATCHED_BYTES_MAX, self._need)
        if self.identification is not None and self.identification.is_holding:
            # Pause reading while the client's process is being looked up. Otherwise, a disconnect could be handled before the client's
            # first request.
            pause = True
        if pause is not self._reading_paused and self._transport is not None:
            self._reading_paused = pause
            if pause:
                self._transport.pause_reading()
            else:
                self._transport.resume_reading()

    # --- the channel ---------------------------------------------------------------------------

    def send_response(self, ctx: RequestContext, body: Mapping[str, Any] | None) -> None:
        """Send the response to the current request. ``body`` is None if no response is expected (acks=0)."""
        if body is None or (self._transport is None and self.tap is None):
            self._answer(ctx, (), None)
        else:
            self._answer(ctx, codec.encode_response(ctx.api_key, ctx.version, ctx.correlation_id, body), body)

    def send_encoded(self, ctx: RequestContext, frame: bytes) -> None:
        """Send a pre-encoded response. ``frame`` does not include the size prefix."""
        self._answer(ctx, (_SIZE.pack(len(frame)) + frame,), bytes(frame))

    def _answer(self, ctx: RequestContext, chunks: Sequence[Any], response: Mapping[str, Any] | bytes | None) -> None:
        assert self._request is ctx, "a request is answered once"
        self._request = None
        transport = self._transport
        stats = self.info.stats
        size = error_code = 0
        has_errors = stats.last_error != ""
        # Check is_closing() too, because connection_lost is not called until one loop iteration after the transport starts closing.
        if transport is not None and chunks and not self._is_silent and not transport.is_closing():
            size = len(chunks[0]) if len(chunks) == 1 else codec.frame_size(chunks)
            if ctx.api_key is not ApiKey.PRODUCE and stats.peer_node_id < 0:
                self.receipt.answering(self, size)
            elif self.receipt.read_bytes < stats.bytes_out and self._listener.clock.now_ms() > self.last_active_ms + SILENCE_MS:
                self.receipt.answering_late(self)
            stats.bytes_out += size
            if self._gathered is None:
                self._write(transport, chunks)
            else:
                self._gathered += chunks
            self._listener.active(self)
            if stats.last_error or ctx.api_key > _LAST_HOT_API:
                error_code = self._router.errors.responded(ctx, response)
        if self.tap is not None:
            self.tap.answered(ctx, chunks, response, error_code, size > 0)
        if self.account is not None and stats.peer_node_id < 0 and ctx.api_key in ACCOUNTED_APIS:
            self.account.answered(ctx, response, has_errors, size > 0)
        self._resume_soon()

    def _write(self, transport: asyncio.Transport, chunks: Sequence[Any]) -> None:
        files, receipt = self._files, self.receipt
        _, older, last = receipt.write_ends
        receipt.write_ends = older, last, self.info.stats.bytes_out
        if files is not None and files.is_busy:
            files.send(chunks)
        elif len(chunks) == 1:
            transport.write(chunks[0])
        elif FileRegion in map(type, chunks) and self.info.sends_files:
            try:
                if files is None:
                    files = self._files = FileSender(self._listener.loop, transport, self.info.stats, self)
            except OSError:
                # No file descriptor is available for a FileSender, so write through the asyncio transport instead.
                transport.writelines([chunk.read() if type(chunk) is FileRegion else chunk for chunk in chunks])
            else:
                files.send(chunks)
        else:
            transport.writelines(chunks)

    # --- the end -------------------------------------------------------------------------------

    @property
    def is_active(self) -> bool:
        """Whether the connection is active, meaning that a request is in progress or the client is throttled.

        If the send buffer is full, the connection counts as active only if the client has read some data since the last check.
        """
        if not self._is_blocked:
            return self._request is not None or self._is_throttled
        before, self._taken_bytes_seen = self._taken_bytes_seen, self.taken_bytes()
        return self._taken_bytes_seen > before

    def taken_bytes(self) -> int:
        """Return the number of response bytes handed to the OS."""
        transport = self._transport or self._closing
        waiting = 0 if transport is None else transport.get_write_buffer_size()
        if self._files is not None:
            waiting += self._files.queued_bytes
        return self.info.stats.bytes_out - waiting - sum(map(len, self._gathered or ()))

    def _record_close(self, transport: asyncio.Transport | None, error: Exception | None, *, is_by_client: bool) -> None:
        """Record that the connection has closed and can no longer deliver data to the client."""
        self.receipt.closed(self, transport, error)
        if self.tap is not None:
            self.tap.closed()
        if self.account is not None:
            self.account.closed(is_by_client=is_by_client)

    def close(self, reason: str, detail: str) -> None:
        """Close the connection because of invalid input. Earlier responses are still sent."""
        if self._transport is not None:
            self._listener.bad_input(self, reason, detail)
            self._router.errors.closed(self.info, self._request, detail)
        # Only the first reported reason for closing a connection is captured. The listener is notified first (above), because it may report
        # a more specific reason if the handshake failed.
        if self.tap is not None:
            self.tap.closing(ClosingCause.REFUSED, detail)
        self.end()

    def drop(self, cause: ClosingCause = ClosingCause.BROKER) -> None:
        """Close the connection immediately and drop unsent responses."""
        transport = self._transport or self._closing
        if self.tap is not None:
            self.tap.closing(cause)
        self._record_close(transport, None, is_by_client=False)
        self._discard_buffered_input()
        self._transport = self._closing = None
        if self._files is not None:
            # Discard the file sender, because its duplicate socket descriptor would keep the connection open.
            self._files.discard()
            self._files = None
        if transport is not None:
            transport.abort()

    def reset(self) -> None:
        """Close the connection as if the process had been killed. This sends a TCP RST and discards any unsent data."""
        transport = self._transport or self._closing
        if transport is None:
            return
        reset_on_close(transport)
        self.drop()

    def end(self) -> None:
        """Close the connection after flushing all buffered output."""
        self._flush_responses()
        if self.tap is not None:
            self.tap.closing(ClosingCause.BROKER)
            self.tap.abandoned()
        self._discard_buffered_input()
        transport, self._transport = self._transport, None
        if transport is None:
            return
        self._closing = transport
        if self._files is None or not self._files.is_busy:
            transport.close()
        elif not self._reading_paused:
            transport.pause_reading()
