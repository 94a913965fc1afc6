"""A client's session with a ZooKeeper ensemble.

A session can span several connections. When a server fails or stops responding, the client moves to the next server and restores its
watches there. Requests are queued while the client is disconnected, and complete in call order. In-flight reads are resent. In-flight
writes fail with CONNECTION_LOSS, because they may already have been applied.

As with ZooKeeper's Java client, only a server can declare the session expired. An isolated client learns of the expiry when it reconnects.
The client then fails all requests with SESSION_EXPIRED, drops its watches and opens a new session, as Kafka's brokers do.
"""

import logging
from collections import deque
from collections.abc import Callable, Iterable
from enum import Enum
from typing import TYPE_CHECKING, Final, NamedTuple, Protocol

from kafkalab.common.endpoints import Address
from kafkalab.engine.common.time import Alarm, Clock
from kafkalab.engine.zookeeper.ensemble import wire
from kafkalab.engine.zookeeper.ensemble.wire import ANY_VERSION, OpCode, WatchEvent, WatchEventType, ZkCode, ZkHandshake, ZkReply, ZkRequest

if TYPE_CHECKING:
    from kafkalab.engine.common.random_source import Random

log = logging.getLogger(__name__)

DEFAULT_PORT: Final = 2181
REPLY_BYTES_MAX: Final = 64 * 1024 * 1024
RETRY_FIRST_MS: Final = 10
RETRY_MAX_MS: Final = 250
"""The maximum reconnect backoff. The backoff increases by one millisecond after each failed attempt."""
WATCHES_PER_REQUEST_MAX: Final = 1_000
"""The maximum number of watches per setWatches request. With Kafka's topic paths, this keeps the request size below ``jute.maxbuffer``."""

_READS: Final = frozenset({OpCode.EXISTS, OpCode.GET_DATA, OpCode.GET_CHILDREN, OpCode.GET_CHILDREN2, OpCode.GET_ACL, OpCode.SYNC})

OnReply = Callable[[ZkReply], None]
OnWatch = Callable[[WatchEvent], None]


class SessionChange(Enum):
    """A change in the state of a ZooKeeper client's session."""

    OPENED = "opened"
    """A new session was opened, either on the first connection or after the previous session expired."""
    DISCONNECTED = "disconnected"
    RECONNECTED = "reconnected"
    EXPIRED = "expired"


class ServerSocket(Protocol):
    """A connection to one server."""

    def write(self, data: bytes) -> None:
        """Send data, buffering it if the connection is still being established."""

    def abort(self) -> None:
        """Close the connection. No callback is called after this."""


DialServer = Callable[[Address, Callable[[bytes], None], Callable[[], None]], ServerSocket]
"""A function that opens a connection to a server. It takes two callbacks: one for received data, and one for disconnects and failures.

Neither callback is invoked synchronously.
"""


class _Call(NamedTuple):
    request: ZkRequest
    done: OnReply | None
    watch: OnWatch | None = None


def parse_connect_string(text: str) -> tuple[list[Address], str]:
    """Parse ``host:port,host:port/chroot`` into the server addresses and the chroot, which is empty if omitted.

    :raises ValueError: if the string is invalid. The message is suitable for users.
    """
    hosts, slash, chroot = text.strip().partition("/")
    servers = []
    for entry in filter(None, map(str.strip, hosts.split(","))):
        host, port = (entry, str(DEFAULT_PORT)) if entry.endswith("]") or ":" not in entry else entry.rsplit(":", 1)
        if not (host and port.isascii() and port.isdigit() and 0 < int(port) < 65_536):
            raise ValueError(f"zookeeper.connect: {entry!r} is not host:port")
        servers.append((host.strip("[]"), int(port)))
    if not servers:
        raise ValueError("zookeeper.connect must list at least one server")
    if chroot and not all(map(is_znode_name, chroot.split("/"))):
        raise ValueError(f"zookeeper.connect: {slash + chroot!r} is not a valid path")
    return servers, slash + chroot if chroot else ""


def is_znode_name(name: str) -> bool:
    """Whether ``name`` is a valid component of a ZooKeeper path."""
    return name not in ("", ".", "..") and all(
        char != "/" and (" " <= char <= "~" or "\xa0" <= char <= "\ud7ff" or "\uf900" <= char <= "\uffef") for char in name
    )


class ZooKeeperClient:
    """A ZooKeeper client that maintains one session at a time. Request callbacks are never invoked synchronously.

    Watches fire only once. Registering the same callback on the same znode again has no effect. Paths are relative to the chroot. A missing
    chroot is created unless ``makes_chroot`` is False.

    :param node_id: the id of the node that owns the client. It determines which injected network faults apply.
    :raises ValueError: if ``connect`` is not a valid connection string.
    """

    def __init__(self, *, connect: str, session_timeout_ms: int, clock: Clock, rng: Random, dial: DialServer, node_id: int | None = None):
        self._servers, self.chroot = parse_connect_string(connect)
        rng.shuffle(self._servers)
        self._asked_timeout_ms = session_timeout_ms
        self._dial = dial
        self._node_id = node_id
        self._alarm = Alarm(clock)
        self._listeners: list[Callable[[SessionChange], None]] = []
        self._session = ZkHandshake(session_timeout_ms)
        self._last_zxid = 0
        self._socket: ServerSocket | None = None
        self._frames = wire.ZkFrames(REPLY_BYTES_MAX)
        self._failures = 0
        self._has_heard = False
        self._is_closed = False
        self._xid = 0
        self._unsent: deque[_Call] = deque()
        self._sent: deque[tuple[int, _Call]] = deque()
        # Watch callbacks, keyed by watch type (the field name in a setWatches request) and then by path.
        self._watches: dict[str, dict[str, list[OnWatch]]] = {"data_watches": {}, "exist_watches": {}, "child_watches": {}}
        self._logins: list[bytes] = []
        self._on_login_refused: Callable[[], None] = self.abort
        self.makes_chroot = True
        self.is_connected = False

    @property
    def session_id(self) -> int:
        """The current session id, or 0 if there is no session."""
        return self._session.session_id

    @property
    def session_timeout_ms(self) -> int:
        """The session timeout negotiated with the server."""
        return self._session.timeout_ms

    @property
    def server(self) -> Address:
        """The server that the client is connected or connecting to."""
        return self._servers[0]

    def add_listener(self, listener: Callable[[SessionChange], None]) -> None:
        """Add a listener for session state changes. Listeners are called in the order in which they were added."""
        self._listeners.append(listener)

    def start(self) -> None:
        """Connect to the ensemble, retrying until the client is closed."""
        self._frames = wire.ZkFrames(REPLY_BYTES_MAX)
        self._socket = self._dial(self.server, self._received, self._disconnect)
        self._socket.write(wire.encode_client_handshake(self._session._replace(last_zxid=self._last_zxid, node_id=self._node_id)))
        # Give each connection attempt an equal share of the session timeout, so that every server can be tried before the session expires.
        self._alarm.set(self.session_timeout_ms / len(self._servers), self._disconnect)

    def close(self, done: Callable[[], None] = lambda: None) -> None:
        """Close the session once the requests already sent have been processed. This immediately deletes the session's ephemeral znodes.

        If the client is disconnected, the session is left to expire and ``done`` is called immediately. No other callback is invoked
        afterwards.
        """

        def finish(_reply: ZkReply | None = None) -> None:
            self.abort()
            done()

        if not self.is_connected or self._is_closed:
            finish()
            return
        self._sent = deque((xid, _Call(call.request, None)) for xid, call in self._sent)
        self._send(_Call(ZkRequest(OpCode.CLOSE_SESSION), finish))
        self._is_closed = True

    def abort(self) -> None:
        """Drop the connection without closing the session, as if the process had been killed. No callbacks are invoked afterwards."""
        self._is_closed = True
        self._close_socket()
        self._sent.clear()
        self._unsent.clear()

    # --- requests ------------------------------------------------------------------------------

    def get(self, path: str, done: OnReply, watch: OnWatch | None = None) -> None:
        """Read a znode's data and stat. The watch is set only if the znode exists."""
        self.request(ZkRequest(OpCode.GET_DATA, path), done, watch)

    def exists(self, path: str, done: OnReply | None, watch: OnWatch | None = None) -> None:
        """Read a znode's stat. The watch is set even if the znode does not exist."""
        self.request(ZkRequest(OpCode.EXISTS, path), done, watch)

    def children(self, path: str, done: OnReply, watch: OnWatch | None = None) -> None:
        """Read a znode's stat and the unsorted names of its children. The watch is set only if the znode exists."""
        self.request(ZkRequest(OpCode.GET_CHILDREN2, path), done, watch)

    def create(self, path: str, data: bytes | None, done: OnReply | None = None, *, flags: int = 0) -> None:
        """Create a znode with an open ACL. The reply contains the znode's path and stat."""
        self.request(ZkRequest(OpCode.CREATE2, path, data, flags=flags), done)

    def set(self, path: str, data: bytes | None, done: OnReply | None = None, *, version: int = ANY_VERSION) -> None:
        self.request(ZkRequest(OpCode.SET_DATA, path, data, version), done)

    def delete(self, path: str, done: OnReply | None = None, *, version: int = ANY_VERSION) -> None:
        self.request(ZkRequest(OpCode.DELETE, path, version=version), done)

    def multi(self, operations: Iterable[ZkRequest], done: OnReply | None = None) -> None:
        """Apply the operations atomically. Check the reply's ``failure`` property for the outcome."""
        self.request(ZkRequest(OpCode.MULTI, operations=tuple(operations)), done)

    def sync(self, path: str, done: OnReply | None = None) -> None:
        """Ensure that subsequent reads see all changes that the ensemble has committed so far."""
        self.request(ZkRequest(OpCode.SYNC, path), done)

    def add_auth(self, scheme: str, secret: bytes | None, on_refused: Callable[[], None]) -> None:
        """Authenticate now, and again after every reconnect. If a server rejects the credentials, the client is closed."""
        self._logins.append(wire.encode_request(wire.AUTH_XID, ZkRequest(OpCode.AUTH, scheme=scheme, data=secret)))
        self._on_login_refused = on_refused
        if self._socket is not None and self.is_connected:
            self._socket.write(self._logins[-1])

    def request(self, request: ZkRequest, done: OnReply | None, watch: OnWatch | None = None) -> None:
        """Send a multi request, or any request that operates on a path."""
        if self._is_closed:
            return
        call = _Call(self._prepend_chroot(request if watch is None else request._replace(watch=True)), done, watch)
        if self.is_connected:
            self._send(call)
        else:
            self._unsent.append(call)

    def _prepend_chroot(self, request: ZkRequest) -> ZkRequest:
        if not self.chroot:
            return request
        path = self.chroot + request.path if request.path != "/" else self.chroot
        return request._replace(path=path, operations=tuple(map(self._prepend_chroot, request.operations)))

    def _strip_chroot(self, reply: ZkReply) -> ZkReply:
        return reply._replace(path=reply.path and self._relative(reply.path), results=tuple(map(self._strip_chroot, reply.results)))

    def _relative(self, path: str) -> str:
        return path.removeprefix(self.chroot) or "/"

    def _send(self, call: _Call) -> None:
        assert self._socket is not None, "requests are sent only while connected"
        self._xid = self._xid % 0x7FFFFFFF + 1
        self._sent.append((self._xid, call))
        self._socket.write(wire.encode_request(self._xid, call.request))

    # --- replies -------------------------------------------------------------------------------

    def _received(self, data: bytes) -> None:
        self._has_heard = True
        socket, frames = self._socket, self._frames
        frames.feed(data)
        try:
            while self._socket is socket and (body := frames.take()) is not None:
                if self.is_connected:
                    self._handle(body)
                else:
                    self._handle_handshake(wire.decode_server_handshake(body))
        except wire.ZkMalformed as error:
            log.debug("%s:%d sent an invalid ZooKeeper response: %s", *self.server, error)
            self._disconnect()

    def _handle(self, body: bytes) -> None:
        xid, zxid, error = wire.decode_reply_header(body)
        if xid == wire.EVENT_XID:
            self._fire(wire.decode_event(body))
        elif xid == wire.AUTH_XID and error:
            self.abort()
            self._on_login_refused()
        elif xid not in (wire.PING_XID, wire.AUTH_XID):
            if not self._sent or self._sent[0][0] != xid:
                raise wire.ZkMalformed(f"the reply {xid} is out of order")
            call = self._sent[0][1]
            reply = wire.decode_reply(call.request.op, body)
            if reply.error in (ZkCode.SESSION_EXPIRED, ZkCode.SESSION_MOVED):
                # Reconnect, and use the handshake to find out whether the session is still valid.
                self._disconnect()
                return
            self._sent.popleft()
            self._last_zxid = max(self._last_zxid, zxid)
            if call.watch is not None:
                self._register_watch(call.request, reply.error, call.watch)
            if call.done is not None:
                call.done(self._strip_chroot(reply) if self.chroot else reply)

    def _register_watch(self, request: ZkRequest, error: int, watch: OnWatch) -> None:
        if error and (error, request.op) != (ZkCode.NO_NODE, OpCode.EXISTS):
            return
        kind = "exist_watches" if error else "data_watches" if request.op in (OpCode.EXISTS, OpCode.GET_DATA) else "child_watches"
        watches = self._watches[kind].setdefault(request.path, [])
        if watch not in watches:
            watches.append(watch)

    def _fire(self, event: WatchEvent) -> None:
        kinds = [] if event.type == WatchEventType.CHILDREN_CHANGED else ["data_watches", "exist_watches"]
        if event.type in (WatchEventType.CHILDREN_CHANGED, WatchEventType.DELETED):
            kinds.append("child_watches")
        for watch in dict.fromkeys([watch for kind in kinds for watch in self._watches[kind].pop(event.path, ())]):
            if not self._is_closed:
                watch(WatchEvent(event.type, self._relative(event.path)))

    # --- the session ---------------------------------------------------------------------------

    def _handle_handshake(self, granted: ZkHandshake) -> None:
        if granted.timeout_ms <= 0:
            self._expire()
            return
        is_new = not self.session_id
        self._session, self.is_connected, self._failures = granted, True, 0
        self._alarm.set(self.session_timeout_ms / 3, self._ping)
        if self._socket is not None and self._logins:
            self._socket.write(b"".join(self._logins))
        if is_new and self.makes_chroot:
            parts = self.chroot.split("/")
            for depth in range(2, len(parts) + 1):
                self._send(_Call(ZkRequest(OpCode.CREATE, "/".join(parts[:depth])), None))
        self._restore_watches()
        while self._unsent:
            self._send(self._unsent.popleft())
        self._tell(SessionChange.OPENED if is_new else SessionChange.RECONNECTED)

    def _restore_watches(self) -> None:
        """Re-register all watches. A watch fires immediately if its znode changed after the last zxid that the client saw."""
        data, exist, child = (tuple(paths) for paths in self._watches.values())
        for start in range(0, max(len(data), len(exist), len(child)), WATCHES_PER_REQUEST_MAX):
            part = slice(start, start + WATCHES_PER_REQUEST_MAX)
            request = ZkRequest(
                OpCode.SET_WATCHES, zxid=self._last_zxid, data_watches=data[part], exist_watches=exist[part], child_watches=child[part]
            )
            self._send(_Call(request, None))

    def _ping(self) -> None:
        """Ping the server.

        The client disconnects from an unresponsive server within two thirds of the session timeout. This leaves time to reach another
        server before the session expires.
        """
        if not self._has_heard or self._socket is None:
            self._disconnect()
            return
        self._has_heard = False
        self._socket.write(wire.encode_request(wire.PING_XID, ZkRequest(OpCode.PING)))
        self._alarm.set(self.session_timeout_ms / 3, self._ping)

    def _close_socket(self) -> None:
        self._alarm.cancel()
        socket, self._socket, self.is_connected = self._socket, None, False
        if socket is not None:
            socket.abort()

    def _disconnect(self) -> None:
        was_connected = self.is_connected
        self._close_socket()
        self._servers.append(self._servers.pop(0))
        self._failures += 1
        self._alarm.set(min(RETRY_MAX_MS, RETRY_FIRST_MS + self._failures), self.start)
        calls = [call for _, call in self._sent]
        self._sent.clear()
        self._unsent.extend(call for call in calls if call.request.op in _READS)
        self._fail([call for call in calls if call.request.op not in _READS], ZkCode.CONNECTION_LOSS)
        if was_connected:
            self._tell(SessionChange.DISCONNECTED)

    def _expire(self) -> None:
        had_session = bool(self.session_id)
        self._disconnect()
        if had_session:
            self._session = ZkHandshake(self._asked_timeout_ms)
            for watches in self._watches.values():
                watches.clear()
            calls, self._unsent = list(self._unsent), deque()
            self._fail(calls, ZkCode.SESSION_EXPIRED)
            self._tell(SessionChange.EXPIRED)

    def _fail(self, calls: list[_Call], error: ZkCode) -> None:
        for call in calls:
            if call.done is not None and (not self._is_closed or call.request.op == OpCode.CLOSE_SESSION):
                call.done(ZkReply(call.request.op, error))

    def _tell(self, change: SessionChange) -> None:
        for listener in tuple(self._listeners):
            if not self._is_closed:
                listener(change)
