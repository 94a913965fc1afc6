"""The znode tree.

The result of a write depends only on the tree, the request and its :class:`WriteStamp`. All servers therefore compute the same result.

Validation checks run in the same order as in ZooKeeper 3.8, so that a request with several problems gets the same error.
"""

import struct
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from functools import partial
from typing import Final, NamedTuple

from kafkalab.engine.zookeeper.ensemble import wire
from kafkalab.engine.zookeeper.ensemble.server.access import Acls, Identities, ZkRejected, authorize, shown_acls, stored_acls
from kafkalab.engine.zookeeper.ensemble.wire import (
    OPEN_ACL,
    JuteReader,
    OpCode,
    WatchEventType,
    ZkCode,
    ZkReply,
    ZkRequest,
    ZnodeAcl,
    ZnodeStat,
)

_BUILT_IN: Final = {
    "/": OPEN_ACL,
    "/zookeeper": OPEN_ACL,
    "/zookeeper/config": (ZnodeAcl(wire.MAY_READ, "world", "anyone"),),
    "/zookeeper/quota": OPEN_ACL,
}
_CONTAINER_AND_TTL_FLAGS: Final = (4, 5, 6)
_NUMBERS: Final = struct.Struct(">qqqqqqiii")


class WriteStamp(NamedTuple):
    """The transaction metadata that is needed to apply a write request."""

    zxid: int
    time_ms: int
    session_id: int
    identities: Identities = ()


class ZnodeChange(NamedTuple):
    """A change to one znode that can fire watches. ACL changes never fire watches, so they are not represented."""

    path: str
    event: WatchEventType
    acls: Acls
    """The znode's ACLs. A watcher is notified only if it has read permission."""


@dataclass(slots=True)
class TreeNode:
    """One znode. The numeric fields are as in :class:`~kafkalab.engine.zookeeper.ensemble.wire.ZnodeStat`."""

    data: bytes | None
    acls: Acls
    czxid: int = 0
    mzxid: int = 0
    pzxid: int = 0
    ctime: int = 0
    mtime: int = 0
    owner: int = 0
    version: int = 0
    aversion: int = 0
    creations: int = 0
    """The total number of children ever created under this znode. The next sequential child gets this number as its suffix."""
    children: dict[str, None] = field(default_factory=dict)

    @property
    def stat(self) -> ZnodeStat:
        count, size = len(self.children), len(self.data or b"")
        # cversion counts both child creations and child deletions. The number of deletions is the number of children ever created minus the
        # current number of children.
        cversion = _wrapped(2 * self.creations - count)
        return ZnodeStat(
            self.czxid, self.mzxid, self.ctime, self.mtime, self.version, cversion, self.aversion, self.owner, size, count, self.pzxid
        )


def _wrapped(number: int) -> int:
    """Wrap a number to the signed 32-bit range, like a Java int that overflows."""
    return (number + 2**31) % 2**32 - 2**31


def _check_path(path: str) -> None:
    if not wire.is_valid_path(path):
        raise ZkRejected(ZkCode.BAD_ARGUMENTS)


def _check_version(version: int, expected: int) -> None:
    if expected not in (wire.ANY_VERSION, version):
        raise ZkRejected(ZkCode.BAD_VERSION)


def _parent_of(path: str) -> str:
    if "/" not in path or "\0" in path:
        raise ZkRejected(ZkCode.BAD_ARGUMENTS)
    return path.rpartition("/")[0] or "/"


class DataTree:
    """Stores all znodes, keyed by path. In iteration order, a parent always precedes its children."""

    def __init__(self) -> None:
        self.nodes: dict[str, TreeNode] = {}
        self.ephemerals: dict[int, set[str]] = {}
        """The paths of ephemeral znodes, keyed by the id of the owning session."""
        self._changes: list[ZnodeChange] = []
        self._undo: list[Callable[[], object]] = []
        for path, acls in _BUILT_IN.items():
            self._link(path, TreeNode(b"", acls))

    # --- reading ---------------------------------------------------------------------------------

    def get(self, path: str) -> tuple[bytes | None, ZnodeStat] | None:
        """Return a znode's data and stat without checking its ACL, or None if the znode does not exist."""
        node = self.nodes.get(path)
        return None if node is None else (node.data, node.stat)

    def children(self, path: str) -> list[str]:
        """Return the names of a znode's children, or an empty list if the znode does not exist."""
        return list(self.nodes[path].children) if path in self.nodes else []

    def read(self, request: ZkRequest, identities: Identities) -> ZkReply:
        """Handle an exists, getData, getChildren, getACL or getAllChildrenNumber request."""
        op, path = request.op, request.path
        try:
            if op == OpCode.EXISTS and "\0" in path:
                raise ZkRejected(ZkCode.BAD_ARGUMENTS)
            node = self._find(path)
            authorize(node.acls, wire.MAY_READ | (wire.MAY_ADMIN if op == OpCode.GET_ACL else 0), identities)
        except ZkRejected as refusal:
            return ZkReply(op, refusal.code)
        if op == OpCode.GET_ACL:
            return ZkReply(op, acls=shown_acls(node.acls, identities), stat=node.stat)
        if op == OpCode.GET_ALL_CHILDREN_NUMBER:
            below = path.rstrip("/") + "/"
            return ZkReply(op, number=sum(other != below and other.startswith(below) for other in self.nodes))
        if op in (OpCode.GET_CHILDREN, OpCode.GET_CHILDREN2):
            return ZkReply(op, children=tuple(node.children), stat=node.stat)
        return ZkReply(op, data=node.data, stat=node.stat)

    def node_at(self, path: str) -> TreeNode | None:
        """Look up the znode at a client-supplied path. ZooKeeper treats an empty path as the root."""
        return self.nodes.get(path or "/")

    def _find(self, path: str) -> TreeNode:
        node = self.node_at(path)
        if node is None:
            raise ZkRejected(ZkCode.NO_NODE)
        return node

    # --- writing ---------------------------------------------------------------------------------

    def write(self, request: ZkRequest, stamp: WriteStamp) -> tuple[ZkReply, list[ZnodeChange]]:
        """Execute a single write or a multi request atomically."""
        changes = self._changes = []
        is_multi = request.op == OpCode.MULTI
        results: list[ZkReply] = []
        try:
            for operation in request.operations if is_multi else (request,):
                results.append(_WRITES[operation.op](self, operation, stamp))
        except ZkRejected as refusal:
            for undo in reversed(self._undo):
                undo()
            if not is_multi:
                return ZkReply(request.op, refusal.code), []
            not_attempted = len(request.operations) - len(results) - 1
            codes = [ZkCode.OK] * len(results) + [refusal.code] + [ZkCode.RUNTIME_INCONSISTENCY] * not_attempted
            return ZkReply(OpCode.MULTI, results=tuple(ZkReply(OpCode.ERROR, code) for code in codes)), []
        finally:
            self._undo.clear()
        return ZkReply(OpCode.MULTI, results=tuple(results)) if is_multi else results[0], changes

    def delete_ephemerals(self, stamp: WriteStamp) -> list[ZnodeChange]:
        """Delete the ephemeral znodes of a session that has ended, without checking the parent ACLs."""
        changes = self._changes = []
        for path in sorted(self.ephemerals.get(stamp.session_id, ())):
            self._remove(path, stamp)
        self._undo.clear()
        return changes

    def _create(self, request: ZkRequest, stamp: WriteStamp) -> ZkReply:
        if not 0 <= request.flags <= wire.EPHEMERAL | wire.SEQUENTIAL:
            raise ZkRejected(ZkCode.UNIMPLEMENTED if request.flags in _CONTAINER_AND_TTL_FLAGS else ZkCode.BAD_ARGUMENTS)
        parent_path = _parent_of(request.path)
        acls = stored_acls(request.acls, stamp.identities)
        parent = self._find(parent_path)
        authorize(parent.acls, wire.MAY_CREATE, stamp.identities)
        path = f"{request.path}{parent.creations:010d}" if request.flags & wire.SEQUENTIAL else request.path
        _check_path(path)
        if path in self.nodes:
            raise ZkRejected(ZkCode.NODE_EXISTS)
        if parent.owner:
            raise ZkRejected(ZkCode.NO_CHILDREN_FOR_EPHEMERALS)
        zxid, owner = stamp.zxid, stamp.session_id if request.flags & wire.EPHEMERAL else 0
        node = TreeNode(request.data, acls, zxid, zxid, zxid, stamp.time_ms, stamp.time_ms, owner)
        self._link(path, node)
        self._undo.append(partial(self._unlink, path))
        self._set(parent, creations=_wrapped(parent.creations + 1), pzxid=zxid)
        self._changes += [
            ZnodeChange(path, WatchEventType.CREATED, acls),
            ZnodeChange(parent_path, WatchEventType.CHILDREN_CHANGED, parent.acls),
        ]
        return ZkReply(request.op, path=path, stat=node.stat if request.op == OpCode.CREATE2 else None)

    def _delete(self, request: ZkRequest, stamp: WriteStamp) -> ZkReply:
        if request.path in _BUILT_IN:
            raise ZkRejected(ZkCode.BAD_ARGUMENTS)
        authorize(self._find(_parent_of(request.path)).acls, wire.MAY_DELETE, stamp.identities)
        node = self._find(request.path)
        _check_version(node.version, request.version)
        if node.children:
            raise ZkRejected(ZkCode.NOT_EMPTY)
        self._remove(request.path, stamp)
        return ZkReply(request.op)

    def _remove(self, path: str, stamp: WriteStamp) -> None:
        parent_path = _parent_of(path)
        node, parent = self._unlink(path), self.nodes[parent_path]
        self._undo.append(partial(self._link, path, node))
        self._set(parent, pzxid=stamp.zxid)
        self._changes += [
            ZnodeChange(path, WatchEventType.DELETED, node.acls),
            ZnodeChange(parent_path, WatchEventType.CHILDREN_CHANGED, parent.acls),
        ]

    def _set_data(self, request: ZkRequest, stamp: WriteStamp) -> ZkReply:
        node = self._at_version(request, wire.MAY_WRITE, stamp)
        self._set(node, data=request.data, version=_wrapped(node.version + 1), mzxid=stamp.zxid, mtime=stamp.time_ms)
        self._changes.append(ZnodeChange(request.path, WatchEventType.DATA_CHANGED, node.acls))
        return ZkReply(request.op, stat=node.stat)

    def _check(self, request: ZkRequest, stamp: WriteStamp) -> ZkReply:
        self._at_version(request, wire.MAY_READ, stamp)
        return ZkReply(request.op)

    def _at_version(self, request: ZkRequest, permission: int, stamp: WriteStamp) -> TreeNode:
        _check_path(request.path)
        node = self._find(request.path)
        authorize(node.acls, permission, stamp.identities)
        _check_version(node.version, request.version)
        return node

    def _set_acl(self, request: ZkRequest, stamp: WriteStamp) -> ZkReply:
        _check_path(request.path)
        acls = stored_acls(request.acls, stamp.identities)
        node = self._find(request.path)
        authorize(node.acls, wire.MAY_ADMIN, stamp.identities)
        _check_version(node.aversion, request.version)
        self._set(node, acls=acls, aversion=_wrapped(node.aversion + 1))
        return ZkReply(request.op, stat=node.stat)

    def _set(self, node: TreeNode, **values: object) -> None:
        for name, value in values.items():
            self._undo.append(partial(setattr, node, name, getattr(node, name)))
            setattr(node, name, value)

    def _link(self, path: str, node: TreeNode) -> None:
        self.nodes[path] = node
        if path != "/":
            parent, _, name = path.rpartition("/")
            self.nodes[parent or "/"].children[name] = None
        if node.owner:
            self.ephemerals.setdefault(node.owner, set()).add(path)

    def _unlink(self, path: str) -> TreeNode:
        node = self.nodes.pop(path)
        parent, _, name = path.rpartition("/")
        del self.nodes[parent or "/"].children[name]
        if node.owner:
            self.ephemerals[node.owner].remove(path)
            if not self.ephemerals[node.owner]:
                del self.ephemerals[node.owner]
        return node

    # --- snapshots -------------------------------------------------------------------------------

    def dump(self) -> Iterator[bytes]:
        """Serialize the tree for a snapshot, in chunks. This format is persisted."""
        open_acl = wire.pack_acls(OPEN_ACL)
        yield wire.INT.pack(len(self.nodes))
        for path, n in self.nodes.items():
            numbers = _NUMBERS.pack(n.czxid, n.mzxid, n.pzxid, n.ctime, n.mtime, n.owner, n.version, n.aversion, n.creations)
            yield wire.pack_text(path) + wire.pack_buffer(n.data) + (open_acl if n.acls is OPEN_ACL else wire.pack_acls(n.acls)) + numbers

    def load(self, reader: JuteReader) -> None:
        """Replace all znodes with the output of :meth:`dump`."""
        self.nodes, self.ephemerals = {}, {}
        for _ in range(reader.integer()):
            path, data, acls = reader.text(), reader.buffer(), reader.acls()
            self._link(path, TreeNode(data, OPEN_ACL if acls == OPEN_ACL else acls, *reader.unpack(_NUMBERS)))


_WRITES: Final[dict[int, Callable[[DataTree, ZkRequest, WriteStamp], ZkReply]]] = {
    OpCode.CREATE: DataTree._create,
    OpCode.CREATE2: DataTree._create,
    OpCode.DELETE: DataTree._delete,
    OpCode.SET_DATA: DataTree._set_data,
    OpCode.SET_ACL: DataTree._set_acl,
    OpCode.CHECK: DataTree._check,
}
TREE_WRITES: Final = frozenset({*_WRITES, OpCode.MULTI})
TREE_READS: Final = frozenset(
    {OpCode.EXISTS, OpCode.GET_DATA, OpCode.GET_CHILDREN, OpCode.GET_CHILDREN2, OpCode.GET_ACL, OpCode.GET_ALL_CHILDREN_NUMBER}
)
