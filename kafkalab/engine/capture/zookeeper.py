"""Captures, decodes and summarizes ZooKeeper messages. This module is imported only when ZooKeeper traffic has been captured."""

import re
from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import Any, Final

from kafkalab.engine.capture.field_nodes import FieldNode, local_time, shown_value
from kafkalab.engine.capture.fields import HIDDEN, MessageFields
from kafkalab.engine.capture.frames import SIZE_BYTES, KeptFrame
from kafkalab.engine.capture.packing import ZOOKEEPER_EVENT, ZOOKEEPER_KEY, ZOOKEEPER_PREFIX
from kafkalab.engine.telemetry.voice import Voice
from kafkalab.engine.zookeeper.ensemble import wire
from kafkalab.engine.zookeeper.ensemble.masking import secret_ranges
from kafkalab.engine.zookeeper.ensemble.wire import JuteReader, OpCode, ZkCode, ZkMalformed, ZkReply, ZkRequest
from kafkalab.engine.zookeeper.znodes.paths import is_kafka_metadata

KEPT_BYTES_MAX: Final = 65_536
PATHS_KEPT_MAX: Final = 32
HANDSHAKE: Final = ZOOKEEPER_KEY + OpCode.CREATE_SESSION
UNKNOWN: Final = ZOOKEEPER_KEY + OpCode.ERROR
_SPELLING: Final = {"error": "unknown", "createSession": "connect", "getAcl": "getACL", "setAcl": "setACL"}
_CAMEL_CASE: Final = {op: re.sub(r"_(.)", lambda found: found[1].upper(), op.name.lower()) for op in OpCode}
API_NAMES: Final = {
    ZOOKEEPER_EVENT: f"{ZOOKEEPER_PREFIX}event",
    **{ZOOKEEPER_KEY + op: ZOOKEEPER_PREFIX + _SPELLING.get(name, name) for op, name in _CAMEL_CASE.items()},
}
ERROR_NAMES: Final = {int(code): code.name for code in ZkCode}
_EVENT_NAMES: Final = {1: "NodeCreated", 2: "NodeDeleted", 3: "NodeDataChanged", 4: "NodeChildrenChanged"}
_CREATE_MODES: Final = {0: "persistent", 1: "ephemeral", 2: "persistent, sequential", 3: "ephemeral, sequential"}
_PASSWORD_AT: Final = {False: 32, True: 24}
"""The byte position of the session password in a ZooKeeper handshake message, keyed by whether the message is a response."""
_PASSWORD_HASH: Final = re.compile(rb"\x06digest\0.{3}[^:]{0,1000}:([A-Za-z0-9+/=]*)", re.DOTALL)
_TOPIC: Final = re.compile(r"/(?:brokers/topics|config/topics|admin/delete_topics)/([^/]+)")


def keep_frame(api_key: int, frame: bytes, *, is_response: bool, paths: Sequence[str] = ()) -> KeptFrame:
    """Capture the start of a frame, redacting session passwords, login data, ACL hashes and secret configs in znodes.

    :param paths: if the frame is a response, the znode paths from the corresponding request.
    """
    head = frame[:KEPT_BYTES_MAX]
    if api_key == HANDSHAKE:
        secrets = [(_PASSWORD_AT[is_response], _PASSWORD_AT[is_response] + wire.PASSWORD_BYTES)]
    elif api_key in (ZOOKEEPER_KEY + OpCode.AUTH, UNKNOWN) and not is_response:
        # A request with an unsupported opcode may be part of a SASL exchange, so redact it as if it contained credentials.
        login = ZkMessage(api_key, KeptFrame(head), is_response=False).nodes[-1]
        secrets = [(login.start + wire.INT.size if login.name == "data" else SIZE_BYTES + wire.REQUEST_HEADER.size, len(head))]
    else:
        secrets = [found.span(1) for found in _PASSWORD_HASH.finditer(head)]
        for path, at, until in _data_ranges(api_key, head, paths, is_response=is_response):
            secrets += [(at + start, at + end) for start, end in secret_ranges(path, head[at:until])]
    return _redact(head, secrets, len(frame))


def without_user_data(api_key: int, frame: KeptFrame, *, is_response: bool, paths: Sequence[str]) -> KeptFrame:
    """Return the captured frame with all znode data redacted, except for Kafka's metadata."""
    if api_key in (HANDSHAKE, ZOOKEEPER_KEY + OpCode.AUTH):
        return frame
    head = _head_of(frame)
    hidden = [(position, position + length) for position, length, is_secret in frame.gaps if is_secret]
    for path, start, end in _data_ranges(api_key, head, paths, is_response=is_response):
        if not is_kafka_metadata(path):
            hidden.append((start, end))
    return _redact(head, hidden, frame.size)


def _head_of(frame: KeptFrame) -> bytes:
    """Return the frame's bytes up to the truncation point, with asterisks in place of redacted bytes."""
    cut_at = next((position for position, _, is_secret in frame.gaps if not is_secret), frame.size)
    return KeptFrame(frame.kept, tuple(gap for gap in frame.gaps if gap[2])).whole()[: min(cut_at, KEPT_BYTES_MAX)]


class _DataFinder(JuteReader):
    """A reader that records the znode path and byte range of each data field, even if the field is truncated."""

    def __init__(self, head: bytes, at: int, path: str) -> None:
        super().__init__(head, at)
        self.ranges: list[tuple[str, int, int]] = []
        self._path = path

    def field(self, name: str) -> Any:
        if name == "data":
            length = max(0, self.integer())
            self.ranges.append((self._path, self.at, self.at + length))
            self.at += length
            return None
        value = super().field(name)
        if name == "path":
            self._path = value
        return value


def _data_ranges(api_key: int, head: bytes, paths: Sequence[str], *, is_response: bool) -> list[tuple[str, int, int]]:
    """Return (path, start, end) for each piece of znode data in a frame. Bytes that cannot be parsed are also treated as znode data, with
    an empty path.
    """
    op = api_key - ZOOKEEPER_KEY
    if is_response and op != OpCode.GET_DATA:
        return []
    header = wire.REPLY_HEADER if is_response else wire.REQUEST_HEADER
    finder = _DataFinder(head, SIZE_BYTES + header.size, paths[0] if paths else "")
    read = finder.reply if is_response else finder.request
    with suppress(ZkMalformed):
        read(op)
    return [*finder.ranges, ("", finder.at, len(head))]


def _redact(head: bytes, ranges: Sequence[tuple[int, int]], frame_bytes: int) -> KeptFrame:
    """Build a captured frame from its leading bytes, redacting the given byte ranges. The ranges may overlap."""
    parts, gaps, at = [], [], 0
    for start, end in sorted(ranges):
        start, end = max(start, at), min(end, len(head))
        if start < end:
            parts.append(head[at:start])
            gaps.append((start, end - start, True))
            at = end
    if frame_bytes > len(head):
        gaps.append((len(head), frame_bytes - len(head), False))
    return KeptFrame(b"".join([*parts, head[at:]]), tuple(gaps))


def paths_in(api_key: int, frame: KeptFrame) -> list[str]:
    """Return the first few znode paths in a request or watch event."""
    op, body = api_key - ZOOKEEPER_KEY, frame.whole()[SIZE_BYTES:]
    try:
        if api_key == ZOOKEEPER_EVENT:
            return [wire.decode_event(body).path]
        request = JuteReader(body, wire.REQUEST_HEADER.size).request(op)
    except ZkMalformed:
        return []
    named = [operation.path for operation in request.operations or [request]] + [
        *request.data_watches,
        *request.exist_watches,
        *request.child_watches,
    ]
    return [path for path in dict.fromkeys(named) if path][:PATHS_KEPT_MAX]


def topics_in(paths: Sequence[str]) -> tuple[str, ...]:
    """Return the names of the topics that these znode paths refer to."""
    return tuple(dict.fromkeys(found[1] for path in paths if (found := _TOPIC.search(path))))


class ZkMessage(JuteReader):
    """A ZooKeeper frame decoded into a field tree. Truncated or unparsable parts are omitted."""

    def __init__(self, api_key: int, frame: KeptFrame, *, is_response: bool) -> None:
        super().__init__(_head_of(frame))
        self.nodes: list[FieldNode] = []
        self.is_whole = False
        self._op = api_key - ZOOKEEPER_KEY
        self._is_created = is_response and self._op in (OpCode.CREATE, OpCode.CREATE2)
        with suppress(ZkMalformed):
            self._read(api_key, is_response=is_response)
            self.is_whole = True

    @property
    def fields(self) -> MessageFields:
        """The decoded fields, for the Python API and for export."""
        return _fields_of(self.nodes)

    def _read(self, api_key: int, *, is_response: bool) -> None:
        def number(layout: Any) -> Callable[[], Any]:
            return lambda: self.unpack(layout)[0]

        short, long = number(wire.INT), number(wire.LONG)
        if api_key == HANDSHAKE:
            header = {"protocol_version": short}
            body = {**({} if is_response else {"last_zxid": long}), "timeout_ms": short, "session_id": long, "password": self.buffer}
        else:
            header = {"xid": short, "zxid": long, "error": short} if is_response else {"xid": short, "opcode": short}
            body = {"type": short, "state": short, "path": self.text} if api_key == ZOOKEEPER_EVENT else {}
        values = self._node("header", lambda: {name: self._node(name, read) for name, read in {"size": short, **header}.items()})
        for name, read in body.items():
            self._node(name, read)
        if not values.get("error"):
            for name in (wire.REPLY_FIELDS if is_response else wire.REQUEST_FIELDS).get(self._op, ()):
                self.field(name)

    def field(self, name: str) -> Any:
        return self._node(name, lambda: JuteReader.field(self, name))

    def request(self, op: int) -> ZkRequest:
        self._op = op
        return self._node(_operation_name(op), lambda: JuteReader.request(self, op))

    def reply(self, op: int) -> ZkReply:
        return self._node(_operation_name(op), lambda: JuteReader.reply(self, op))

    def _node[T](self, name: str, read: Callable[[], T]) -> T:
        """Read a value, and add a node with its byte range to the field tree.

        Any values read by nested calls become children of the new node. They stay in the tree even if the enclosing value is truncated.
        """
        start, siblings, children = self.at, self.nodes, list[FieldNode]()
        self.nodes = children
        try:
            value = read()
        except ZkMalformed:
            siblings += [FieldNode(name, "", "", start, self.at, children)] * bool(children)
            raise
        finally:
            self.nodes = siblings
        siblings.append(self._described(name, value, start, children))
        return value

    def _described(self, name: str, value: Any, start: int, children: list[FieldNode]) -> FieldNode:
        if name == "results":
            # The results of a failed multi request contain only error codes.
            children = children or [self._described("error", result.error, self.at, []) for result in value]
        elif name == "stat":
            children = [self._described(part, number, start, [])._replace(end=start) for part, number in value._asdict().items()]
        elif name == "password" or (name == "data" and self._op == OpCode.AUTH):
            value = HIDDEN
        elif name == "acls":
            value = [f"{acl.scheme}:{acl.id}:{''.join(c for bit, c in enumerate('rwcda') if acl.permissions >> bit & 1)}" for acl in value]
        if children or isinstance(value, ZkReply | ZkRequest):
            return FieldNode(name, next((child.text for child in children if child.name == "path"), ""), "", start, self.at, children)
        return FieldNode(name, shown_value(value), self._note(name, value), start, self.at, value=value)

    def _note(self, name: str, value: Any) -> str:
        if name.endswith("zxid") or name in ("session_id", "ephemeral_owner"):
            return f"{value:#x}" if value > 0 else ""
        if name in ("ctime", "mtime"):
            return local_time(value)
        if name == "opcode":
            return _operation_name(value)
        is_mode = name == "flags" and self._op in (OpCode.CREATE, OpCode.CREATE2)
        meanings = _CREATE_MODES if is_mode else {"error": ERROR_NAMES, "type": _EVENT_NAMES}.get(name)
        return "" if meanings is None else meanings.get(value, "")

    def words(self, say: Voice) -> list[str]:
        """Summarize the message, excluding its path and error. A multi request produces one item per operation."""
        fields = self.fields
        if "operations" in fields:
            return [f"{operation.op} {operation.get('path', '')}" for operation in fields.operations]
        words = []
        if fields.get("timeout_ms"):
            session = say.tr("session {id}").format(id=f"{fields.session_id:#x}") if fields.get("session_id") else say.tr("a new session")
            words += [session, say.span(fields.timeout_ms)]
        words += [node.note for node in self.nodes if node.name in ("flags", "type") and node.note]
        words += ["watch"] * fields.get("watch", False) + [fields.get("scheme", "")]
        words.append(fields.get("path", "") if self._is_created else "")
        if fields.get("data") and "scheme" not in fields:
            words.append(say.size(len(fields.data)))
        if "children" in fields:
            words.append(say.trn("{n} child", "{n} children", len(fields.children)))
        if (version := fields.get("stat", fields).get("version", wire.ANY_VERSION)) != wire.ANY_VERSION:
            words.append(say.tr("version {version}").format(version=version))
        return list(filter(None, words))


def _operation_name(op: int) -> str:
    return API_NAMES.get(ZOOKEEPER_KEY + op, API_NAMES[UNKNOWN]).removeprefix(ZOOKEEPER_PREFIX)


def _fields_of(nodes: Sequence[FieldNode]) -> MessageFields:
    fields = MessageFields()
    for node in nodes:
        if node.name in ("operations", "results"):
            fields[node.name] = [
                MessageFields(op=child.name, **_fields_of(child.children or [child] * (child.name == "error"))) for child in node.children
            ]
        else:
            fields[node.name] = _fields_of(node.children) if node.children else node.value
    return fields
