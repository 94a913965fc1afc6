"""Watches Kafka's change notification znodes, which tell brokers that a config, ACL or delegation token has changed."""

from collections.abc import Callable
from functools import partial
from typing import Final

from kafkalab.engine.common.time import Clock
from kafkalab.engine.zookeeper.ensemble.client import ZooKeeperClient
from kafkalab.engine.zookeeper.ensemble.wire import WatchEvent, ZkCode, ZkReply
from kafkalab.engine.zookeeper.znodes import paths
from kafkalab.engine.zookeeper.znodes.settings import changed_path
from kafkalab.engine.zookeeper.znodes.tree import CopiedTree, TreeReading

CHANGE_KEPT_MS: Final = 15 * 60_000
"""How long change notification znodes are kept. The value matches Kafka's.

A broker that is disconnected for longer than this does not need the notifications, because its session will have expired and it will reload
all znodes.
"""


class ChangeFeed:
    """Watches the znodes under which Kafka creates change notifications.

    :param on_changed: called with the paths of the znodes to re-read.
    :param purges: whether to delete old notifications when a new notification appears.
    """

    def __init__(self, client: ZooKeeperClient, clock: Clock, on_changed: Callable[[list[str]], None], *, purges: bool = False) -> None:
        self._client = client
        self._clock = clock
        self._on_changed = on_changed
        self._purges = purges
        self._seen_ms: dict[str, dict[str, float]] | None = None

    def start(self) -> None:
        """Start watching for change notifications. Call this once per ZooKeeper session.

        To avoid missing changes, call this method before reading the znodes. Every change is then either visible to the reads or reported
        through ``on_changed``.
        """
        self._seen_ms = {}
        for folder in paths.CHANGE_FOLDERS:
            self._list(folder)

    def stop(self) -> None:
        self._seen_ms = None

    def _list(self, folder: str) -> None:
        if self._seen_ms is not None:
            self._client.children(folder, partial(self._on_children, self._seen_ms, folder), self._on_watch_event)

    def _on_watch_event(self, event: WatchEvent) -> None:
        self._list(event.path)

    def _on_children(self, seen_ms: dict[str, dict[str, float]], folder: str, reply: ZkReply) -> None:
        if seen_ms is not self._seen_ms or reply.error == ZkCode.SESSION_EXPIRED:
            return
        if reply.error == ZkCode.NO_NODE:
            self._client.exists(folder, lambda found: None if found.error else self._list(folder), self._on_watch_event)
        now_ms, before = self._clock.now_ms(), seen_ms.get(folder)
        seen_ms[folder] = {name: (before or {}).get(name, now_ms) for name in sorted(reply.children)}
        if before is None:
            return
        tree = CopiedTree()
        reading = TreeReading(self._client, tree, lambda: self._report(folder, tree))
        for name, at_ms in seen_ms[folder].items():
            if name not in before:
                reading.znode(f"{folder}/{name}")
            elif self._purges and now_ms - at_ms > CHANGE_KEPT_MS:
                seen_ms[folder][name] = now_ms
                self._client.delete(f"{folder}/{name}")

    def _report(self, folder: str, tree: CopiedTree) -> None:
        named = dict.fromkeys(changed_path(folder, tree.data(f"{folder}/{name}")) for name in tree.children(folder))
        if self._seen_ms is not None and (changed := [path for path in named if path is not None]):
            self._on_changed(changed)
