"""ZooKeeper watches.

A watch fires only once. It is stored on the server that the client is connected to, and is removed when that connection closes.
"""

from collections.abc import Iterator
from typing import Final, Protocol

from kafkalab.engine.zookeeper.ensemble.server.access import Identities, is_allowed
from kafkalab.engine.zookeeper.ensemble.server.tree import DataTree, ZnodeChange
from kafkalab.engine.zookeeper.ensemble.wire import MAY_READ, WatchEvent, WatchEventType, ZkRequest

WatchKey = tuple[str, bool]
"""The znode path and the watch type: True for a child watch, False for a data or existence watch."""
_FIRES: Final = {
    WatchEventType.CREATED: (False,),
    WatchEventType.DATA_CHANGED: (False,),
    WatchEventType.CHILDREN_CHANGED: (True,),
    WatchEventType.DELETED: (False, True),
}


class ZnodeWatcher(Protocol):
    """A client connection that can receive watch events."""

    session_id: int
    identities: Identities

    def notify(self, event: WatchEvent) -> None:
        """Send a watch event to the client."""


class WatchTable:
    """The watches registered on one server. Dicts are used as ordered sets, because the order of watch events must be reproducible."""

    def __init__(self) -> None:
        self._watchers: dict[WatchKey, dict[ZnodeWatcher, None]] = {}
        self._keys: dict[ZnodeWatcher, set[WatchKey]] = {}

    def __iter__(self) -> Iterator[tuple[WatchKey, ZnodeWatcher]]:
        return ((key, watcher) for key, watchers in self._watchers.items() for watcher in watchers)

    def __len__(self) -> int:
        return sum(map(len, self._keys.values()))

    def add(self, key: WatchKey, watcher: ZnodeWatcher) -> None:
        self._watchers.setdefault(key, {})[watcher] = None
        self._keys.setdefault(watcher, set()).add(key)

    def has(self, key: WatchKey, watcher: ZnodeWatcher) -> bool:
        return key in self._keys.get(watcher, ())

    def remove(self, key: WatchKey, watcher: ZnodeWatcher) -> None:
        self._keys[watcher].remove(key)
        del self._watchers[key][watcher]
        if not self._watchers[key]:
            del self._watchers[key]

    def forget(self, watcher: ZnodeWatcher) -> None:
        """Remove all watches registered by a connection."""
        for key in list(self._keys.get(watcher, ())):
            self.remove(key, watcher)
        self._keys.pop(watcher, None)

    def fire(self, change: ZnodeChange) -> bool:
        """Fire the watches for a change. Return False if there were no watchers.

        Each watcher is notified only once, even if it has both a data watch and a child watch on a deleted znode.
        """
        watchers: dict[ZnodeWatcher, None] = {}
        for on_children in _FIRES[change.event]:
            key = (change.path, on_children)
            for watcher in self._watchers.pop(key, ()):
                self._keys[watcher].remove(key)
                watchers[watcher] = None
        for watcher in watchers:
            if is_allowed(change.acls, MAY_READ, watcher.identities):
                watcher.notify(WatchEvent(change.event, change.path))
        return bool(watchers)

    def renew(self, request: ZkRequest, watcher: ZnodeWatcher, tree: DataTree) -> None:
        """Handle a setWatches request from a reconnected client: send the events that it missed, and restore its remaining watches."""
        for path in request.data_watches:
            node = tree.node_at(path)
            missed = WatchEventType.DELETED if node is None else WatchEventType.DATA_CHANGED if node.mzxid > request.zxid else None
            self._renew((path, False), watcher, missed)
        for path in request.exist_watches:
            self._renew((path, False), watcher, None if tree.node_at(path) is None else WatchEventType.CREATED)
        for path in request.child_watches:
            node = tree.node_at(path)
            missed = WatchEventType.DELETED if node is None else WatchEventType.CHILDREN_CHANGED if node.pzxid > request.zxid else None
            self._renew((path, True), watcher, missed)

    def _renew(self, key: WatchKey, watcher: ZnodeWatcher, missed: WatchEventType | None) -> None:
        if missed is None:
            self.add(key, watcher)
        else:
            watcher.notify(WatchEvent(missed, key[0]))
