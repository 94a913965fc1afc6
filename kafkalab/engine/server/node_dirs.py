"""Locks a node's log directories, formats new directories, and checks that existing directories belong to this node.

The first directory holds the metadata log, and the node cannot run without it. Failures in the other directories are tolerated. In
ZooKeeper mode, a failure in the first directory is also tolerated.
"""

import logging
import uuid
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path
from random import Random

from kafkalab.engine.common.ids import METADATA_PARTITION, random_uuid
from kafkalab.engine.log.disk.dir_lock import DirLock
from kafkalab.engine.log.disk.storage import Storage, StorageError
from kafkalab.engine.log.files.meta_properties import KRAFT_VERSION, META_PROPERTIES_FILE, MetaProperties
from kafkalab.engine.server.machine import Lock

log = logging.getLogger(__name__)


class ForeignDirectory(Exception):
    """Raised when a directory belongs to another node, or was created when the node had a different number of log directories."""


class NodeDirectories:
    """A node's directories, starting with the metadata log directory. Call :meth:`open` first and :meth:`release` last."""

    def __init__(
        self,
        data_dir: Path,
        paths: tuple[Path, ...],
        lock: Callable[[Path], Lock] = DirLock,
        *,
        version: int = KRAFT_VERSION,
        converts: bool = False,
    ) -> None:
        """``version`` is the ``meta.properties`` version for the node's metadata mode.

        If ``converts`` is set, existing files are converted to that version. Brokers set it during a migration.
        """
        self._converts = converts
        self._version = version
        self._data_dir = data_dir
        self._lock = lock
        self.paths = paths
        self.ids: dict[Path, uuid.UUID] = {}
        self.failures: dict[Path, str] = {}
        """The failure reason for each unusable directory."""
        self._locks: list[Lock] = []

    @property
    def metadata_dir(self) -> Path:
        """The directory that holds the metadata log."""
        return self.paths[0]

    def open(self, storage: Storage, *, cluster_id: str, node_id: int, rng: Random) -> uuid.UUID:
        """Lock and read all directories. Return the id of the first directory.

        :raises DirLocked: if another process is using a directory.
        :raises ForeignDirectory: if a directory does not belong to this node.
        :raises StorageError: if the first directory is unusable.
        :raises OSError: if the first directory is unusable.
        """
        make_durable(storage, self._data_dir)
        self._locks.append(self._lock(self._data_dir))
        self._check_layout(storage)
        for path in self.paths:
            try:
                make_durable(storage, path)
                if path != self._data_dir:
                    self._locks.append(self._lock(path))
                meta = self._read_or_format(path, storage, cluster_id, node_id, rng)
            except (StorageError, OSError) as error:
                if path == self.metadata_dir if self._version == KRAFT_VERSION else len(self.failures) + 1 == len(self.paths):
                    raise
                why = str(error)
                log.error("log directory %s cannot be used: %s", path, why)
                self.failures[path] = why
                continue
            self._check_owner(path, meta, cluster_id, node_id)
            self.ids[path] = meta.directory_id
        if len(set(self.ids.values())) != len(self.ids):
            raise ForeignDirectory(f"two of {', '.join(map(str, self.ids))} have the same directory.id: one is a copy of another")
        return next(iter(self.ids.values()))

    def _check_layout(self, storage: Storage) -> None:
        is_single = self._data_dir in self.paths
        other = self._data_dir / "dir-1" if is_single else self._data_dir
        if storage.exists(other / META_PROPERTIES_FILE):
            what = "several log directories" if is_single else "one log directory"
            raise ForeignDirectory(f"{self._data_dir} contains a node with {what}; start it with the same number of log directories")

    def _read_or_format(self, path: Path, storage: Storage, cluster_id: str, node_id: int, rng: Random) -> MetaProperties:
        file = path / META_PROPERTIES_FILE
        if storage.exists(file):
            made: list[uuid.UUID] = []

            def make_id() -> uuid.UUID:
                made.append(random_uuid(rng))
                return made[0]

            meta = MetaProperties.read(file, storage, make_id=make_id, any_version=True)
            if self._converts and meta.version != self._version and (meta.cluster_id, meta.node_id) == (cluster_id, node_id):
                # Rolling back a migration discards the KRaft quorum. Delete the old metadata log too, or the next migration would mistake
                # it for the new quorum's log.
                if storage.exists(metadata_log := path / str(METADATA_PARTITION)):
                    storage.remove_tree(metadata_log)
                    storage.sync_dir(path)
                meta = replace(meta, version=self._version)
                meta.write(file, storage)
            elif made and meta.version == self._version:
                meta.write(file, storage)
            return meta
        meta = MetaProperties(cluster_id=cluster_id, node_id=node_id, directory_id=random_uuid(rng), version=self._version)
        meta.write(file, storage)
        return meta

    def _check_owner(self, path: Path, meta: MetaProperties, cluster_id: str, node_id: int) -> None:
        file = path / META_PROPERTIES_FILE
        if meta.version != self._version:
            of_zookeeper = "a broker in ZooKeeper mode: start it in that mode, and migrate the cluster with migrate_to_kraft"
            of_kraft = "a KRaft node, which cannot run on ZooKeeper"
            raise ForeignDirectory(f"{file} has version={meta.version}. It belongs to {of_kraft if meta.version else of_zookeeper}")
        if meta.cluster_id != cluster_id:
            advice = "" if meta.version else ". Check zookeeper.connect (including the chroot) and ZooKeeper's dataDir, or change log.dirs"
            raise ForeignDirectory(f"{file} belongs to cluster {meta.cluster_id}, not {cluster_id}{advice}")
        if meta.node_id != node_id:
            raise ForeignDirectory(f"{file} belongs to node {meta.node_id}, not node {node_id}")

    def release(self) -> None:
        """Release any locks that are still held."""
        while self._locks:
            self._locks.pop().release()


def make_durable(storage: Storage, path: Path) -> None:
    """Create a directory and sync its parents. Otherwise a power loss could drop the directory entry and all files in it."""
    made = [ancestor for ancestor in (path, *path.parents) if not storage.is_dir(ancestor)]
    storage.make_dirs(path)
    for directory in reversed(made):
        storage.sync_dir(directory.parent)
