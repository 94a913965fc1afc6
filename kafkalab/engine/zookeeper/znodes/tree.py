"""A local copy of parts of the ZooKeeper tree, with helpers that read znodes and create Kafka's base paths."""

import logging
from collections.abc import Callable, Iterable, Iterator, Mapping
from functools import partial
from typing import NamedTuple

from kafkalab.engine.zookeeper.ensemble.client import OnWatch, ZooKeeperClient
from kafkalab.engine.zookeeper.ensemble.wire import ANY_VERSION, ZkCode, ZkReply, ZnodeStat
from kafkalab.engine.zookeeper.znodes import paths
from kafkalab.engine.zookeeper.znodes.values import cluster_id_of, cluster_id_value

log = logging.getLogger(__name__)


class CopiedZnode(NamedTuple):
    """A cached copy of a znode, as of the last read or write. The zxid fields are 0 unless the copy was read from ZooKeeper."""

    data: bytes | None = None
    version: int = ANY_VERSION
    czxid: int = 0
    mzxid: int = 0


class CopiedTree:
    """Local copies of znodes, keyed by path. The ancestors of a znode are treated as existing even if they were never read."""

    def __init__(self, znodes: Mapping[str, tuple[bytes | None, ZnodeStat]] | None = None) -> None:
        self.znodes: dict[str, CopiedZnode] = {}
        self._children: dict[str, dict[str, None]] = {}
        for path, (data, stat) in (znodes or {}).items():
            self.put(path, CopiedZnode(data, stat.version, stat.czxid, stat.mzxid))

    def data(self, path: str) -> bytes | None:
        """Return a znode's data, or None if the znode is empty or does not exist."""
        znode = self.znodes.get(path)
        return None if znode is None else znode.data

    def children(self, path: str) -> list[str]:
        """The sorted names of a znode's children."""
        return sorted(self._children.get(path, ()))

    def walk(self, path: str) -> list[str]:
        """Return all paths in a subtree, with parents before their children."""
        found = [path] if path in self.znodes else []
        for parent in found:
            found += [f"{parent}/{name}" for name in self.children(parent)]
        return found

    def missing_ancestors(self, path: str) -> Iterator[str]:
        """Yield the missing ancestors of a path, from the top down."""
        missing = []
        while (path := paths.parent_of(path)) and path not in self.znodes:
            missing.append(path)
        return reversed(missing)

    def put(self, path: str, znode: CopiedZnode) -> None:
        for node_path in (*self.missing_ancestors(path), path):
            parent, _, name = node_path.rpartition("/")
            self._children.setdefault(parent, {})[name] = None
            self.znodes[node_path] = znode if node_path == path else CopiedZnode()

    def remove(self, path: str) -> None:
        """Remove a subtree, if it exists."""
        for node_path in reversed(self.walk(path)):
            parent, _, name = node_path.rpartition("/")
            del self.znodes[node_path], self._children[parent][name]
            self._children.pop(node_path, None)


class TreeReading:
    """Reads znodes into a local tree using pipelined requests.

    ``done`` is called after the last reply, unless the session expires first. If the client is not authorized to read a znode, that znode
    is treated as empty.
    """

    def __init__(self, client: ZooKeeperClient, tree: CopiedTree, done: Callable[[], None]) -> None:
        self._client = client
        self._tree = tree
        self._done = done
        self._waiting = 0

    def znode(self, path: str, watch: OnWatch | None = None, then: Callable[[ZnodeStat], None] | None = None) -> None:
        """Read one znode. If it does not exist in ZooKeeper, remove it from the local tree."""

        def take(reply: ZkReply) -> None:
            if reply.stat is not None:
                self._tree.put(path, CopiedZnode(reply.data, reply.stat.version, reply.stat.czxid, reply.stat.mzxid))
                if then is not None:
                    then(reply.stat)
            elif reply.error == ZkCode.NO_NODE:
                self._tree.remove(path)
            else:
                log.warning("Could not read znode %s: error %d", path, reply.error)
                self._tree.put(path, CopiedZnode())

        self._client.get(path, self._track_reply(take), watch)

    def folder(self, path: str, then: Callable[[list[str]], None], watch: OnWatch | None = None) -> None:
        """List a znode's children in sorted order."""
        self._client.children(path, self._track_reply(lambda reply: then(sorted(reply.children))), watch)

    def subtree(self, path: str, *, is_quick: bool = False) -> None:
        """Read a znode and all of its descendants, except for change notifications.

        :param is_quick: read only the state znode of each partition, which takes one request per partition instead of three.
        """

        def descend(names: list[str]) -> None:
            for name in names:
                if is_quick and path.startswith(paths.TOPICS) and path.split("/")[4:] == ["partitions"]:
                    self._tree.put(f"{path}/{name}", CopiedZnode())
                    self.znode(f"{path}/{name}/state")
                else:
                    self.subtree(f"{path}/{name}", is_quick=is_quick)

        self.znode(path, then=lambda stat: self.folder(path, descend) if stat.num_children and path not in paths.CHANGE_FOLDERS else None)

    def _track_reply(self, take: Callable[[ZkReply], None]) -> Callable[[ZkReply], None]:
        self._waiting += 1
        return partial(self._on_reply, take)

    def _on_reply(self, take: Callable[[ZkReply], None], reply: ZkReply) -> None:
        if reply.error != ZkCode.SESSION_EXPIRED:
            take(reply)
            self._waiting -= 1
            if not self._waiting:
                self._done()


def read_tree(client: ZooKeeperClient, roots: Iterable[str], done: Callable[[CopiedTree], None], *, is_quick: bool = False) -> None:
    """Read subtrees as :meth:`TreeReading.subtree` does. ``done`` is not called if the session expires first."""
    tree = CopiedTree()
    reading = TreeReading(client, tree, lambda: done(tree))
    for root in roots:
        reading.subtree(root, is_quick=is_quick)


def prepare_tree(
    client: ZooKeeperClient, proposed_id: str, done: Callable[[str | None], None], *, acls: bool = False, tokens: bool = False
) -> None:
    """Create any of Kafka's persistent znodes that are missing, including ``/cluster/id``.

    :param done: called with the cluster id, or with None if ``/cluster/id`` is invalid. Not called if the session expires first.
    """
    wanted = CopiedTree()
    for path in (*paths.BASE_PATHS, *(paths.ACL_PATHS if acls else ()), *(paths.TOKEN_PATHS if tokens else ())):
        wanted.put(path, CopiedZnode())
    wanted.put(paths.CLUSTER_ID, CopiedZnode(cluster_id_value(proposed_id)))
    errors: set[int] = set()

    def finish(reply: ZkReply) -> None:
        if reply.error == ZkCode.SESSION_EXPIRED:
            return
        if ZkCode.CONNECTION_LOSS in errors:
            prepare_tree(client, proposed_id, done, acls=acls, tokens=tokens)
        else:
            done(cluster_id_of(reply.data) or None)

    for path, znode in wanted.znodes.items():
        client.create(path, znode.data, lambda reply: errors.add(reply.error))
    client.get(paths.CLUSTER_ID, finish)
