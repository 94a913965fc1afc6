"""Handles one ZooKeeper client connection: decodes requests, executes them and encodes the responses.

Requests are processed in the order in which the client sent them. Consecutive writes are replicated together. Any other request waits until
this server has applied the preceding writes. While it waits, later requests are blocked too.
"""

from collections import deque
from collections.abc import Callable
from typing import Final, Protocol

from kafkalab.engine.zookeeper.ensemble import wire
from kafkalab.engine.zookeeper.ensemble.server.access import Identities, digest_of
from kafkalab.engine.zookeeper.ensemble.server.reporter import TreeReporter
from kafkalab.engine.zookeeper.ensemble.server.state import ZkServerState
from kafkalab.engine.zookeeper.ensemble.server.transactions import SessionEntry, attach_transaction, request_transaction
from kafkalab.engine.zookeeper.ensemble.server.tree import TREE_READS, TREE_WRITES
from kafkalab.engine.zookeeper.ensemble.server.words import WORD_BYTES, WORDS, run_four_letter_command
from kafkalab.engine.zookeeper.ensemble.wire import OpCode, WatchEvent, ZkCode, ZkFrames, ZkHandshake, ZkMalformed, ZkReply, ZkRequest

WRITES_IN_FLIGHT_MAX: Final = 1_000
WRITE_BYTES_IN_FLIGHT_MAX: Final = 4 << 20
BACKLOG_BYTES_MAX: Final = 262_144
"""The maximum amount of input to buffer while a request is blocked. Above this limit, reading from the connection is paused."""
IDENTITY_BYTES_MAX: Final = 16_384
"""The maximum encoded size of a connection's authenticated identities. A limit is needed because the identities are included in every write
transaction.
"""
_WATCH_KINDS: Final = {1: (True,), 2: (False,), 3: (True, False)}
"""Maps each watcher type in a removeWatches request to the kinds of watch to remove (True = child watch, False = data watch)."""


class ClientChannel(Protocol):
    """The socket of a client connection. No method invokes a callback synchronously."""

    address: str
    is_full: bool
    """Whether the send buffer is full. The I/O layer calls :meth:`ZkConversation.proceed` when the buffer has drained."""

    def heard(self, body: bytes, *, is_handshake: bool) -> None:
        """Pass a received frame to the component that captures requests."""

    def send(self, frame: bytes) -> None:
        """Send a frame to the client."""

    def hang_up(self, refusal: str) -> None:
        """Flush pending data and close the connection. If the cause is a client error, ``refusal`` describes that error."""

    def set_reading(self, is_reading: bool) -> None:
        """Pause or resume reading."""


class ZkConversation:
    """The protocol handler for one client connection. Implements :class:`~.state.ServedClient`.

    The I/O layer calls :meth:`receive` and :meth:`handle_closed`.

    :param touch: called with the session id whenever there is activity from the client.
    """

    def __init__(self, server: ZkServerState, reporter: TreeReporter, channel: ClientChannel, touch: Callable[[int], None]) -> None:
        self.address = channel.address
        self.session_id = 0
        """The session id, or 0 until the handshake completes."""
        self.identities: Identities = ()
        self.opened_ms = server.clock.now_ms()
        self.received = 0
        self.sent = 0
        self.in_flight: deque[tuple[int, ZkRequest, int, float]] = deque()
        """The writes that have been submitted but not yet applied, as (xid, request, size, start time) tuples."""
        self._server = server
        self._reporter = reporter
        self._channel = channel
        self._touch = touch
        self._frames = ZkFrames(server.settings.request_bytes_max)
        self._first_bytes = b""
        self._attached_zxid = 0
        self._in_flight_bytes = 0
        self._next: tuple[int, ZkRequest | None, bytes] | None = None
        """The next request to handle, as (xid, decoded request, frame body). The decoded request is None if the frame is malformed."""
        self._backlog_bytes = 0
        self._is_held = False
        """True while request handling is blocked by a pending handshake, sync or session close."""
        self._is_closed = False

    # --- from the shell --------------------------------------------------------------------------

    def receive(self, data: bytes) -> None:
        if self._is_closed:
            return
        if len(self._first_bytes) < WORD_BYTES:
            self._first_bytes += data[: WORD_BYTES - len(self._first_bytes)]
            if self._first_bytes in WORDS:
                self._channel.send(run_four_letter_command(self._first_bytes, self._server).encode())
                self.close()
                return
        if self.session_id:
            self._touch(self.session_id)
        self._frames.feed(data)
        self._backlog_bytes += len(data)
        self.proceed()

    def handle_closed(self) -> None:
        """Called when the connection closes. The session stays open, so the client can resume it until it expires."""
        if self._is_closed:
            return
        self._is_closed = True
        del self._server.clients[self]
        if self.session_id:
            del self._server.attached[self.session_id]
            self._server.watches.forget(self)
            self._reporter.clients_changed()

    def proceed(self) -> None:
        """Process buffered requests in order, stopping at the first one that cannot be handled yet."""
        try:
            is_waiting = self._handle_frames()
        except ZkMalformed as error:
            self._reporter.bad_input(self.address, "malformed_frame", str(error))
            self.close(str(error))
            return
        if not is_waiting:
            self._backlog_bytes = 0
        if not self._is_closed:
            self._channel.set_reading(self._backlog_bytes <= BACKLOG_BYTES_MAX)

    # --- from the server -------------------------------------------------------------------------

    def close(self, refusal: str = "") -> None:
        if not self._is_closed:
            self.handle_closed()
            self._channel.hang_up(refusal)

    def notify(self, event: WatchEvent) -> None:
        self._send(wire.encode_event(event))

    def handle_attached(self, session_id: int, session: SessionEntry | None) -> None:
        """Complete the client's handshake once the transaction that opens or resumes its session has been applied.

        As in ZooKeeper, a wrong session password is reported as an expired session.
        """
        if session is None:
            self._send(wire.encode_server_handshake(ZkHandshake(timeout_ms=0)))
            self.close("the session has expired, or its password is wrong")
        elif not self._is_closed:
            self.session_id, self._attached_zxid, self._is_held = session_id, session.attached_zxid, False
            self._server.attached[session_id] = self
            self._reporter.clients_changed()
            self._send(wire.encode_server_handshake(ZkHandshake(session.timeout_ms, session_id, session.password)))
            self.proceed()

    def handle_written(self, reply: ZkReply) -> None:
        """Called when the oldest in-flight write is applied."""
        xid, request, size, began_ms = self.in_flight.popleft()
        self._in_flight_bytes -= size
        self._reply(xid, reply, self._server.clock.now_ms() - began_ms)
        if request.op == OpCode.CLOSE_SESSION:
            self.close()
        else:
            self.proceed()

    # --- requests --------------------------------------------------------------------------------

    def _handle_frames(self) -> bool:
        """Handle the buffered frames. Return False if more input is needed, or True if processing is blocked for another reason."""
        while not (self._is_closed or self._is_held or self._channel.is_full):
            if self._next is None:
                body = self._frames.take()
                if body is None:
                    return False
                self._channel.heard(body, is_handshake=not self.session_id)
                self.received += 1
                self._server.counters.received += 1
                if not self.session_id:
                    self._handshake(wire.decode_client_handshake(body))
                    continue
                self._next = _decoded(body)
            xid, request, body = self._next
            is_write = request is not None and _is_write(request)
            is_at_limit = len(self.in_flight) >= WRITES_IN_FLIGHT_MAX or self._in_flight_bytes >= WRITE_BYTES_IN_FLIGHT_MAX
            if self.in_flight and (is_at_limit or not is_write):
                break
            self._next = None
            if request is None:
                self._reporter.bad_input(self.address, "malformed_request", "the request's fields cannot be read")
                self._reply(xid, ZkReply(OpCode.ERROR, ZkCode.MARSHALLING_ERROR))
            elif is_write:
                self._submit(xid, request, body)
            elif request.op == OpCode.SYNC:
                self._sync(xid, request)
            elif request.op == OpCode.AUTH:
                self._authenticate(xid, request)
            else:
                self._reply(wire.PING_XID if request.op == OpCode.PING else xid, self._answer(request))
        return True

    def _handshake(self, hello: ZkHandshake, *, has_synced: bool = False) -> None:
        server = self._server
        self._is_held = True
        if self._is_closed or not server.is_serving:
            self.close()
        elif hello.last_zxid <= server.zab.applied_zxid:
            password = hello.password if hello.session_id else server.rng.randbytes(wire.PASSWORD_BYTES)
            node_id = -1 if hello.node_id is None else hello.node_id
            asked = SessionEntry(password, server.settings.granted_timeout_ms(hello.timeout_ms), node_id)
            server.zab.submit(attach_transaction(hello.session_id, asked), self)
        elif not has_synced:
            server.zab.sync(lambda: self._handshake(hello, has_synced=True))
        else:
            # Reject a client whose last seen zxid is ahead of the ensemble's. ZooKeeper guarantees that a client's view never goes back in
            # time.
            detail = f"the client has seen zxid {hello.last_zxid:#x}, and this ensemble is at {server.zab.applied_zxid:#x}"
            self._reporter.bad_input(self.address, "zxid_ahead", detail)
            self.close(detail)

    def _submit(self, xid: int, request: ZkRequest, body: bytes) -> None:
        self.in_flight.append((xid, request, len(body), self._server.clock.now_ms()))
        self._in_flight_bytes += len(body)
        self._is_held = request.op == OpCode.CLOSE_SESSION
        self._server.zab.submit(request_transaction(self.session_id, self._attached_zxid, self.identities, body), self)

    def _sync(self, xid: int, request: ZkRequest) -> None:
        began_ms = self._server.clock.now_ms()

        def done() -> None:
            self._is_held = False
            self._reply(xid, ZkReply(OpCode.SYNC, path=request.path), self._server.clock.now_ms() - began_ms)
            self.proceed()

        self._is_held = True
        self._server.zab.sync(done)

    def _authenticate(self, xid: int, request: ZkRequest) -> None:
        identities = tuple(dict.fromkeys((*self.identities, ("digest", digest_of(request.data or b"")))))
        if request.scheme == "digest" and len(wire.pack_identities(identities)) <= IDENTITY_BYTES_MAX:
            self.identities = identities
            self._reply(xid, ZkReply(OpCode.AUTH))
        else:
            self._reply(xid, ZkReply(OpCode.AUTH, ZkCode.AUTH_FAILED))
            self.close("too many logins" if request.scheme == "digest" else "only the digest authentication scheme is supported")

    def _answer(self, request: ZkRequest) -> ZkReply:
        """Build the reply to a request that is served from local state."""
        server, op, path = self._server, request.op, request.path
        if op in TREE_READS:
            reply = server.tree.read(request, self.identities)
            if request.watch and (not reply.error or (op == OpCode.EXISTS and reply.error == ZkCode.NO_NODE)):
                server.watches.add((path, op in (OpCode.GET_CHILDREN, OpCode.GET_CHILDREN2)), self)
                self._reporter.clients_changed()
            return reply
        if op == OpCode.SET_WATCHES:
            server.watches.renew(request, self, server.tree)
            self._reporter.clients_changed()
        elif op in (OpCode.CHECK_WATCHES, OpCode.REMOVE_WATCHES):
            if request.flags not in _WATCH_KINDS:
                return ZkReply(op, ZkCode.MARSHALLING_ERROR)
            keys = [(path, on_children) for on_children in _WATCH_KINDS[request.flags] if server.watches.has((path, on_children), self)]
            for key in keys if op == OpCode.REMOVE_WATCHES else ():
                server.watches.remove(key, self)
                self._reporter.clients_changed()
            return ZkReply(op, ZkCode.OK if keys else ZkCode.NO_WATCHER)
        elif op == OpCode.GET_EPHEMERALS:
            return ZkReply(
                op,
                children=tuple(
                    sorted(ephemeral for ephemeral in server.tree.ephemerals.get(self.session_id, ()) if ephemeral.startswith(path))
                ),
            )
        elif op == OpCode.WHO_AM_I:
            return ZkReply(op, identities=tuple((scheme, name.partition(":")[0]) for scheme, name in self.identities))
        elif op != OpCode.PING:
            return ZkReply(op, ZkCode.UNIMPLEMENTED)
        return ZkReply(op)

    def _reply(self, xid: int, reply: ZkReply, latency_ms: float = 0.0) -> None:
        self._server.counters.add_latency(latency_ms)
        self._send(wire.encode_reply(xid, self._server.zab.applied_zxid, reply))

    def _send(self, frame: bytes) -> None:
        if not self._is_closed:
            self.sent += 1
            self._server.counters.sent += 1
            self._channel.send(frame)


def _decoded(body: bytes) -> tuple[int, ZkRequest | None, bytes]:
    """Decode a request frame.

    :raises ZkMalformed: if the header is unreadable, which makes it impossible to respond.
    """
    reader = wire.JuteReader(body)
    xid, op = reader.unpack(wire.REQUEST_HEADER)
    try:
        return xid, reader.request(op), body
    except ZkMalformed:
        return xid, None, body


def _is_write(request: ZkRequest) -> bool:
    if request.op == OpCode.MULTI:
        return all(operation.op in wire.MULTI_OPERATIONS for operation in request.operations)
    return request.op in TREE_WRITES or request.op == OpCode.CLOSE_SESSION
