"""ZooKeeper's client protocol, in both directions.

A frame is a length and a body, big-endian, without versions. The first frame of each side is the handshake. After it a request
begins with its xid and opcode, and a reply with the xid, the server's zxid and an error; a reply with an error has no body.
Encoders return whole frames. Decoders take a frame's body, as :class:`ZkFrames` cuts it, and raise :class:`ZkMalformed`.
"""

from __future__ import annotations

import struct
from collections.abc import Callable, Iterable
from enum import IntEnum
from typing import Any, Final, NamedTuple

EVENT_XID: Final = -1
PING_XID: Final = -2
AUTH_XID: Final = -4
ANY_VERSION: Final = -1
PASSWORD_BYTES: Final = 16
JUTE_MAXBUFFER: Final = 0xFFFFF
"""The default limit of a request's size in bytes. A server closes the connection of a larger one."""
EPHEMERAL: Final = 1
SEQUENTIAL: Final = 2
"""The flags of a create."""
SYNC_CONNECTED: Final = 3
"""The state in each event that a server sends."""
MAY_READ, MAY_WRITE, MAY_CREATE, MAY_DELETE, MAY_ADMIN, MAY_ALL = 1, 2, 4, 8, 16, 31


class OpCode(IntEnum):
    """The operations that KafkaLab knows; ZooKeeper has a few more."""

    CREATE_SESSION = -10
    CLOSE_SESSION = -11
    ERROR = -1
    CREATE = 1
    DELETE = 2
    EXISTS = 3
    GET_DATA = 4
    SET_DATA = 5
    GET_ACL = 6
    SET_ACL = 7
    GET_CHILDREN = 8
    SYNC = 9
    PING = 11
    GET_CHILDREN2 = 12
    CHECK = 13
    MULTI = 14
    CREATE2 = 15
    CHECK_WATCHES = 17
    REMOVE_WATCHES = 18
    AUTH = 100
    SET_WATCHES = 101
    GET_EPHEMERALS = 103
    GET_ALL_CHILDREN_NUMBER = 104
    WHO_AM_I = 107


class ZkCode(IntEnum):
    """ZooKeeper's error codes."""

    OK = 0
    SYSTEM_ERROR = -1
    RUNTIME_INCONSISTENCY = -2
    """In a multi: not attempted, because an earlier operation failed."""
    CONNECTION_LOSS = -4
    """Made by clients, never sent."""
    MARSHALLING_ERROR = -5
    UNIMPLEMENTED = -6
    BAD_ARGUMENTS = -8
    NO_NODE = -101
    NO_AUTH = -102
    BAD_VERSION = -103
    NO_CHILDREN_FOR_EPHEMERALS = -108
    NODE_EXISTS = -110
    NOT_EMPTY = -111
    SESSION_EXPIRED = -112
    INVALID_ACL = -114
    AUTH_FAILED = -115
    SESSION_MOVED = -118
    NO_WATCHER = -121


class WatchEventType(IntEnum):
    """What happened to a watched znode."""

    CREATED = 1
    DELETED = 2
    DATA_CHANGED = 3
    CHILDREN_CHANGED = 4


class ZkMalformed(ValueError):
    """Bytes that are not a frame or a message of the protocol."""


class ZnodeStat(NamedTuple):
    """What ZooKeeper knows about a znode besides its data. Times are wall-clock milliseconds."""

    czxid: int
    mzxid: int
    ctime: int
    mtime: int
    version: int
    cversion: int
    aversion: int
    ephemeral_owner: int
    data_length: int
    num_children: int
    pzxid: int


class ZnodeAcl(NamedTuple):
    """One entry of a znode's access control list."""

    permissions: int
    scheme: str
    id: str


OPEN_ACL: Final = (ZnodeAcl(MAY_ALL, "world", "anyone"),)


class ZkHandshake(NamedTuple):
    """The first frame of a client, and the server's answer. A server answers for an expired session with a timeout of 0."""

    timeout_ms: int
    session_id: int = 0
    """0 asks for a new session."""
    password: bytes = bytes(PASSWORD_BYTES)
    last_zxid: int = 0
    """The client's only: the newest zxid that it has seen."""
    node_id: int | None = None
    """The client's only: the node of KafkaLab that connects. It follows the last field, where Apache ZooKeeper stops reading."""


class ZkRequest(NamedTuple):
    """A request, or an operation of a multi. ``REQUEST_FIELDS`` lists the fields that each opcode sends."""

    op: int
    path: str = ""
    data: bytes | None = None
    version: int = ANY_VERSION
    flags: int = 0
    """Of a create: EPHEMERAL and SEQUENTIAL. Of removeWatches: 1 children, 2 data, 3 both."""
    watch: bool = False
    acls: tuple[ZnodeAcl, ...] = OPEN_ACL
    operations: tuple[ZkRequest, ...] = ()
    scheme: str = ""
    """Of auth, whose credentials are ``data``."""
    zxid: int = 0
    """Of setWatches: the newest zxid that the client has seen."""
    data_watches: tuple[str, ...] = ()
    exist_watches: tuple[str, ...] = ()
    child_watches: tuple[str, ...] = ()


class ZkReply(NamedTuple):
    """A reply, or a result of a multi. ``REPLY_FIELDS`` lists the fields that each opcode returns when ``error`` is 0.

    A multi that failed has ``error`` 0, and its results have the opcode ERROR: with 0 before the operation that failed, and
    RUNTIME_INCONSISTENCY after it.
    """

    op: int
    error: int = ZkCode.OK
    path: str = ""
    data: bytes | None = None
    stat: ZnodeStat | None = None
    children: tuple[str, ...] = ()
    acls: tuple[ZnodeAcl, ...] = ()
    results: tuple[ZkReply, ...] = ()
    number: int = 0
    identities: tuple[tuple[str, str], ...] = ()
    """Of whoAmI: scheme and user."""

    @property
    def failure(self) -> int:
        """The error of the reply, or of the operation that made a multi fail; 0 for success."""
        return self.error or next((result.error for result in self.results if result.error), 0)


class WatchEvent(NamedTuple):
    """The notification of a watch."""

    type: int
    path: str


_CREATE: Final = ("path", "data", "acls", "flags")
REQUEST_FIELDS: Final[dict[int, tuple[str, ...]]] = {
    OpCode.CREATE: _CREATE,
    OpCode.CREATE2: _CREATE,
    OpCode.DELETE: ("path", "version"),
    OpCode.EXISTS: ("path", "watch"),
    OpCode.GET_DATA: ("path", "watch"),
    OpCode.SET_DATA: ("path", "data", "version"),
    OpCode.GET_ACL: ("path",),
    OpCode.SET_ACL: ("path", "acls", "version"),
    OpCode.GET_CHILDREN: ("path", "watch"),
    OpCode.GET_CHILDREN2: ("path", "watch"),
    OpCode.SYNC: ("path",),
    OpCode.CHECK: ("path", "version"),
    OpCode.MULTI: ("operations",),
    OpCode.CHECK_WATCHES: ("path", "flags"),
    OpCode.REMOVE_WATCHES: ("path", "flags"),
    OpCode.AUTH: ("flags", "scheme", "data"),
    OpCode.SET_WATCHES: ("zxid", "data_watches", "exist_watches", "child_watches"),
    OpCode.GET_EPHEMERALS: ("path",),
    OpCode.GET_ALL_CHILDREN_NUMBER: ("path",),
}
REPLY_FIELDS: Final[dict[int, tuple[str, ...]]] = {
    OpCode.CREATE: ("path",),
    OpCode.CREATE2: ("path", "stat"),
    OpCode.EXISTS: ("stat",),
    OpCode.GET_DATA: ("data", "stat"),
    OpCode.SET_DATA: ("stat",),
    OpCode.GET_ACL: ("acls", "stat"),
    OpCode.SET_ACL: ("stat",),
    OpCode.GET_CHILDREN: ("children",),
    OpCode.GET_CHILDREN2: ("children", "stat"),
    OpCode.SYNC: ("path",),
    OpCode.MULTI: ("results",),
    OpCode.GET_EPHEMERALS: ("children",),
    OpCode.GET_ALL_CHILDREN_NUMBER: ("number",),
    OpCode.WHO_AM_I: ("identities",),
}
MULTI_OPERATIONS: Final = frozenset({OpCode.CREATE, OpCode.CREATE2, OpCode.DELETE, OpCode.SET_DATA, OpCode.CHECK})

INT: Final = struct.Struct(">i")
LONG: Final = struct.Struct(">q")
REQUEST_HEADER: Final = struct.Struct(">ii")
REPLY_HEADER: Final = struct.Struct(">iqi")
_BOOL: Final = struct.Struct(">?")
_STAT: Final = struct.Struct(">qqqqiiiqiiq")
_MULTI_HEADER: Final = struct.Struct(">i?i")
_MULTI_END: Final = _MULTI_HEADER.pack(-1, True, -1)
_CLIENT_HELLO: Final = struct.Struct(">iqiq")
_SERVER_HELLO: Final = struct.Struct(">iiq")
_NODE_MARK: Final = b"kafkalab"


class JuteReader:
    """Reads the values of Jute, ZooKeeper's encoding, one after the other."""

    __slots__ = ("at", "data")

    def __init__(self, data: bytes, at: int = 0) -> None:
        self.data = data
        self.at = at

    def unpack(self, layout: struct.Struct) -> tuple[Any, ...]:
        try:
            values = layout.unpack_from(self.data, self.at)
        except struct.error:
            raise ZkMalformed("the message ends too early") from None
        self.at += layout.size
        return values

    def integer(self) -> int:
        value: int = self.unpack(INT)[0]
        return value

    def buffer(self) -> bytes | None:
        length = self.integer()
        if length == -1:
            return None
        if not 0 <= length <= len(self.data) - self.at:
            raise ZkMalformed(f"a length of {length} bytes does not fit into the message")
        self.at += length
        return self.data[self.at - length : self.at]

    def text(self) -> str:
        """A null string is read as an empty one. As in Java, bytes that are not UTF-8 become U+FFFD, which no path may contain."""
        return (self.buffer() or b"").decode("utf-8", "replace")

    def texts(self) -> tuple[str, ...]:
        return tuple([self.text() for _ in range(self.integer())])

    def acls(self) -> tuple[ZnodeAcl, ...]:
        return tuple([ZnodeAcl(self.integer(), self.text(), self.text()) for _ in range(self.integer())])

    def identities(self) -> tuple[tuple[str, str], ...]:
        return tuple([(self.text(), self.text()) for _ in range(self.integer())])

    def field(self, name: str) -> Any:
        """The value of a field of ``REQUEST_FIELDS`` or ``REPLY_FIELDS``."""
        return _CODECS[name][0](self)

    def request(self, op: int) -> ZkRequest:
        return ZkRequest(op, **{name: self.field(name) for name in REQUEST_FIELDS.get(op, ())})

    def reply(self, op: int) -> ZkReply:
        return ZkReply(op, **{name: self.field(name) for name in REPLY_FIELDS.get(op, ())})

    def operations(self) -> tuple[ZkRequest, ...]:
        operations: list[ZkRequest] = []
        while not (header := self.unpack(_MULTI_HEADER))[1]:
            if header[0] not in MULTI_OPERATIONS:
                # Its length is unknown, so reading ends here. The server answers the multi as unimplemented.
                return (*operations, ZkRequest(header[0]))
            operations.append(self.request(header[0]))
        return tuple(operations)

    def results(self) -> tuple[ZkReply, ...]:
        results = []
        while not (header := self.unpack(_MULTI_HEADER))[1]:
            if header[0] != OpCode.ERROR and header[0] not in MULTI_OPERATIONS:
                raise ZkMalformed(f"a multi cannot have a result of opcode {header[0]}")
            results.append(ZkReply(OpCode.ERROR, self.integer()) if header[0] == OpCode.ERROR else self.reply(header[0]))
        return tuple(results)


def pack_buffer(data: bytes | None) -> bytes:
    """Bytes after their length: a buffer of Jute, and also a frame."""
    return INT.pack(-1) if data is None else INT.pack(len(data)) + data


def pack_text(text: str) -> bytes:
    return pack_buffer(text.encode())


def _pack_list(items: list[bytes]) -> bytes:
    return INT.pack(len(items)) + b"".join(items)


def pack_texts(texts: Iterable[str]) -> bytes:
    return _pack_list([pack_text(text) for text in texts])


def pack_acls(acls: Iterable[ZnodeAcl]) -> bytes:
    return _pack_list([INT.pack(acl.permissions) + pack_text(acl.scheme) + pack_text(acl.id) for acl in acls])


def pack_identities(identities: Iterable[tuple[str, str]]) -> bytes:
    return _pack_list([pack_text(scheme) + pack_text(user) for scheme, user in identities])


def _pack_fields(message: ZkRequest | ZkReply, fields: dict[int, tuple[str, ...]]) -> bytes:
    return b"".join([_CODECS[name][1](getattr(message, name)) for name in fields.get(message.op, ())])


def _pack_operations(operations: Iterable[ZkRequest]) -> bytes:
    return b"".join([_MULTI_HEADER.pack(one.op, False, -1) + _pack_fields(one, REQUEST_FIELDS) for one in operations]) + _MULTI_END


def _pack_results(results: Iterable[ZkReply]) -> bytes:
    parts = [
        _MULTI_HEADER.pack(one.op, False, one.error) + (INT.pack(one.error) if one.op == OpCode.ERROR else _pack_fields(one, REPLY_FIELDS))
        for one in results
    ]
    return b"".join(parts) + _MULTI_END


_CODECS: Final[dict[str, tuple[Callable[[JuteReader], Any], Callable[[Any], bytes]]]] = {
    **dict.fromkeys(("path", "scheme"), (JuteReader.text, pack_text)),
    **dict.fromkeys(("version", "flags", "number"), (JuteReader.integer, INT.pack)),
    **dict.fromkeys(("children", "data_watches", "exist_watches", "child_watches"), (JuteReader.texts, pack_texts)),
    "data": (JuteReader.buffer, pack_buffer),
    "watch": (lambda reader: reader.unpack(_BOOL)[0], _BOOL.pack),
    "zxid": (lambda reader: reader.unpack(LONG)[0], LONG.pack),
    "stat": (lambda reader: ZnodeStat(*reader.unpack(_STAT)), lambda stat: _STAT.pack(*stat)),
    "acls": (JuteReader.acls, pack_acls),
    "identities": (JuteReader.identities, pack_identities),
    "operations": (JuteReader.operations, _pack_operations),
    "results": (JuteReader.results, _pack_results),
}


def encode_client_handshake(hello: ZkHandshake) -> bytes:
    node = b"" if hello.node_id is None else _NODE_MARK + INT.pack(hello.node_id)
    start = _CLIENT_HELLO.pack(0, hello.last_zxid, hello.timeout_ms, hello.session_id)
    return pack_buffer(start + pack_buffer(hello.password) + _BOOL.pack(False) + node)


def decode_client_handshake(body: bytes) -> ZkHandshake:
    reader = JuteReader(body)
    _, last_zxid, timeout_ms, session_id = reader.unpack(_CLIENT_HELLO)
    password = reader.buffer() or b""
    # The flag for read-only servers comes first. Old clients do not send it.
    rest = body[reader.at + 1 :]
    is_node = rest.startswith(_NODE_MARK) and len(rest) == len(_NODE_MARK) + INT.size
    return ZkHandshake(timeout_ms, session_id, password, last_zxid, INT.unpack_from(rest, len(_NODE_MARK))[0] if is_node else None)


def encode_server_handshake(hello: ZkHandshake) -> bytes:
    return pack_buffer(_SERVER_HELLO.pack(0, hello.timeout_ms, hello.session_id) + pack_buffer(hello.password) + _BOOL.pack(False))


def decode_server_handshake(body: bytes) -> ZkHandshake:
    reader = JuteReader(body)
    _, timeout_ms, session_id = reader.unpack(_SERVER_HELLO)
    return ZkHandshake(timeout_ms, session_id, reader.buffer() or b"")


def encode_request(xid: int, request: ZkRequest) -> bytes:
    return pack_buffer(REQUEST_HEADER.pack(xid, request.op) + _pack_fields(request, REQUEST_FIELDS))


def decode_request(body: bytes) -> tuple[int, ZkRequest]:
    """The xid and the request. A request with an unknown opcode has only that."""
    reader = JuteReader(body)
    xid, op = reader.unpack(REQUEST_HEADER)
    return xid, reader.request(op)


def operation_size(operation: ZkRequest) -> int:
    """The bytes that an operation adds to a multi."""
    return _MULTI_HEADER.size + len(_pack_fields(operation, REQUEST_FIELDS))


def encode_reply(xid: int, zxid: int, reply: ZkReply) -> bytes:
    return pack_buffer(REPLY_HEADER.pack(xid, zxid, reply.error) + (b"" if reply.error else _pack_fields(reply, REPLY_FIELDS)))


def decode_reply_header(body: bytes) -> tuple[int, int, int]:
    """The xid, zxid and error of a reply or an event. The xid tells which it is, and which request's opcode the body has."""
    xid, zxid, error = JuteReader(body).unpack(REPLY_HEADER)
    return xid, zxid, error


def decode_reply(op: int, body: bytes) -> ZkReply:
    reader = JuteReader(body)
    error = reader.unpack(REPLY_HEADER)[2]
    return ZkReply(op, error) if error else reader.reply(op)


def encode_event(event: WatchEvent) -> bytes:
    return pack_buffer(REPLY_HEADER.pack(EVENT_XID, -1, 0) + INT.pack(event.type) + INT.pack(SYNC_CONNECTED) + pack_text(event.path))


def decode_event(body: bytes) -> WatchEvent:
    reader = JuteReader(body, REPLY_HEADER.size)
    kind, _state = reader.integer(), reader.integer()
    return WatchEvent(kind, reader.text())


class ZkFrames:
    """Cuts the bytes of a connection into the bodies of frames."""

    def __init__(self, size_max: int) -> None:
        self._size_max = size_max
        self._buffer = bytearray()

    @property
    def pending(self) -> bytes:
        """What was received and not yet taken."""
        return bytes(self._buffer)

    def feed(self, data: bytes) -> None:
        self._buffer += data

    def take(self) -> bytes | None:
        """The body of the next whole frame, if there is one.

        :raises ZkMalformed: for a length that is negative or above the limit.
        """
        buffer = self._buffer
        if len(buffer) < INT.size:
            return None
        size = INT.unpack_from(buffer)[0]
        if not 0 <= size <= self._size_max:
            raise ZkMalformed(f"a frame of {size} bytes is outside the limit of {self._size_max} (jute.maxbuffer)")
        end = INT.size + size
        if len(buffer) < end:
            return None
        body = bytes(buffer[INT.size : end])
        del buffer[:end]
        return body
