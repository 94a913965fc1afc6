"""Keeps the configs, quotas, credentials, ACLs and tokens in a broker's metadata image in sync with ZooKeeper.

The broker reads these znodes directly. The controller is not involved.
"""

import logging
from collections.abc import Callable, Collection, Iterable
from typing import Final

from kafkalab.engine.common.time import Clock
from kafkalab.engine.metadata.image import CONFIG_BROKER, ConfigResource, MetadataDelta
from kafkalab.engine.metadata.loader import MetadataLoader
from kafkalab.engine.zookeeper.ensemble.client import ZooKeeperClient
from kafkalab.engine.zookeeper.ensemble.wire import ZkCode
from kafkalab.engine.zookeeper.znodes import paths
from kafkalab.engine.zookeeper.znodes.changes import ChangeFeed
from kafkalab.engine.zookeeper.znodes.settings import acls_by_path, differences, entity_path, owner_of, resource_path, token_path
from kafkalab.engine.zookeeper.znodes.tree import CopiedTree, TreeReading, read_tree

log = logging.getLogger(__name__)

READS_PER_CHANGE: Final = 3
"""The number of sequential ZooKeeper reads needed to process a config change. The broker lists the notifications, reads the new
notification, and then reads the changed znode.
"""


class SettingsWatcher:
    """Reads all config, ACL and token znodes at the start of each session, and re-reads them on change notifications."""

    def __init__(self, client: ZooKeeperClient, clock: Clock, loader: MetadataLoader) -> None:
        self._client = client
        self._loader = loader
        self._feed = ChangeFeed(client, clock, self._changed, purges=True)
        self._deferred: list[str] | None = []
        """The paths of znodes that changed during the initial load.

        These znodes are reread after the initial load finishes. If they were reread immediately, the initial load could overwrite the new
        values with stale data.
        """
        self.is_loaded = False
        """Whether the initial load has completed."""

    def load(self, done: Callable[[], None]) -> None:
        """Load all config, ACL and token znodes for a new session. ``done`` is not called if the session expires first."""

        def loaded(tree: CopiedTree) -> None:
            image = self._loader.image
            known = [*map(resource_path, image.configs), *map(entity_path, image.client_quotas), *map(token_path, image.delegation_tokens)]
            known += [*acls_by_path(image), *(entity_path((("user", name),)) for _, name in image.scram_credentials)]
            self.is_loaded = True
            self._apply(tree, [*tree.znodes, *known])
            deferred, self._deferred = self._deferred, None
            self._changed(deferred or [])
            done()

        self._deferred = []
        self._feed.start()
        read_tree(self._client, paths.SETTINGS_ROOTS, loaded)

    def read_topics(self, names: Collection[str], done: Callable[[bool], None]) -> None:
        """Load the configs of newly created topics. This is needed because creating a topic does not write a change notification.

        ``done`` is called with True on success and False on failure.
        """
        if self._deferred is not None:
            done(False)
            return
        # Sync first: this broker's ZooKeeper server may lag behind the server that the controller is connected to.
        self._client.sync(paths.CONFIG)
        self._changed([paths.topic_config(name) for name in names])
        self._client.exists(paths.CONFIG, lambda reply: done(reply.error != ZkCode.SESSION_EXPIRED))

    def when_current(self, done: Callable[[], None]) -> None:
        """Call ``done`` once the metadata image includes all changes that ZooKeeper has committed so far.

        If the client is disconnected, ``done`` is called immediately.
        """

        def wait(reads: int) -> None:
            if reads and self._client.is_connected:
                self._client.exists(paths.CONFIG, lambda _reply: wait(reads - 1))
            else:
                done()

        # ZooKeeper delivers pending watch events before it replies to a sync. Each event triggers further znode reads on this broker, so
        # wait for another READS_PER_CHANGE round trips. Replies arrive in request order, which guarantees that the reads have finished by
        # then.
        if self._client.is_connected:
            self._client.sync(paths.CONFIG, lambda _reply: wait(READS_PER_CHANGE))
        else:
            done()

    def _changed(self, changed: list[str]) -> None:
        if self._deferred is not None:
            self._deferred += changed
            return
        tree = CopiedTree()
        reading = TreeReading(self._client, tree, lambda: self._apply(tree, changed))
        for path in changed:
            reading.znode(path)

    def _apply(self, tree: CopiedTree, read: Iterable[str]) -> None:
        image, delta = self._loader.image, MetadataDelta()
        acls = acls_by_path(image)
        for path in dict.fromkeys(read):
            records = differences(image, path, tree.data(path), acls)
            if records is None:
                log.warning("Ignoring znode %s because its value cannot be read", path)
            elif isinstance(owner := owner_of(path), ConfigResource) and owner.type == CONFIG_BROKER:
                # Report a config change even if no value changed. Users reload a key store by setting its location to the same path again.
                delta.changed_configs.add(owner)
            for record in records or ():
                image.replay(record, delta)
        if not delta.is_empty:
            self._loader.publish(delta)
