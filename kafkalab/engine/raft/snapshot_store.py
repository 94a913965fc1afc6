"""Stores metadata log snapshots on a node's disk.

A snapshot is the complete metadata state at an offset. As in Kafka, snapshot files are stored next to the log segments. The file name
consists of the snapshot's end offset and the epoch of its last record.

A file has the suffix ``.part`` until it is fully synced. A file without that suffix is always complete, unless the disk has failed.
"""

import contextlib
import logging
import re
from bisect import insort
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Final

from kafkalab.engine.log.disk.storage import DataFile, Storage, StorageError

log = logging.getLogger(__name__)

SNAPSHOT_SUFFIX: Final = ".checkpoint"
PART_SUFFIX: Final = ".part"
CORRUPT_SUFFIX: Final = ".corrupt"
_NAME: Final = re.compile(r"(\d{20})-(\d{10})\.checkpoint(\.part|\.deleted)?")


@dataclass(frozen=True, slots=True, order=True, kw_only=True)
class SnapshotId:
    """Identifies a snapshot. The snapshot covers all records before ``end_offset``, and ``epoch`` is the epoch of the last record."""

    epoch: int
    end_offset: int

    @property
    def is_bootstrap(self) -> bool:
        """Whether this is the bootstrap snapshot, which is written when storage is formatted. It holds the initial voters and no log
        records.
        """
        return self.end_offset == 0 and self.epoch == 0

    @property
    def file_name(self) -> str:
        return f"{self.end_offset:020d}-{self.epoch:010d}{SNAPSHOT_SUFFIX}"

    def __str__(self) -> str:
        return f"{self.end_offset:020d}-{self.epoch:010d}"


def parse_snapshot_name(name: str) -> tuple[SnapshotId, str] | None:
    """Parse a file name into the snapshot id and the suffix after ``.checkpoint``. Return None if the file is not a snapshot."""
    match = _NAME.fullmatch(name)
    if match is None:
        return None
    return SnapshotId(end_offset=int(match[1]), epoch=int(match[2])), match[3] or ""


class SnapshotFile:
    """A snapshot that is being written or fetched. It can be used once :meth:`freeze` has completed."""

    def __init__(self, store: SnapshotStore, storage: Storage, path: Path, snapshot_id: SnapshotId) -> None:
        self.snapshot_id: Final = snapshot_id
        self.size_bytes = 0
        self._store = store
        self._storage = storage
        self._path = path
        self.part: Final = path.with_name(path.name + PART_SUFFIX)
        """The temporary path used until the snapshot is complete."""
        storage.remove(self.part)
        self._file = storage.open(str(self.part))
        self._is_open = True
        # Whether the file has been renamed to its final name. A power failure could still undo the rename.
        self._is_named = False

    @property
    def is_open(self) -> bool:
        """Whether the snapshot has been neither completed nor discarded."""
        return self._is_open

    def read(self, position: int, size: int) -> bytes:
        """Read up to ``size`` bytes of the data written so far.

        :raises OSError: on a disk failure.
        """
        return self._file.read(position, size)

    def append(self, data: bytes | memoryview) -> None:
        """Append data to the file.

        :raises OSError: when the disk fails.
        """
        assert self._is_open, f"snapshot {self.snapshot_id} is complete"
        self._file.append(b"", data)
        self.size_bytes += len(data)

    def freeze(self, done: Callable[[OSError | None], None]) -> None:
        """Complete the snapshot by syncing the file asynchronously and renaming it to its final name.

        ``done`` is called on completion, possibly before this method returns. It receives the error, or None on success.
        """
        assert self._is_open, f"snapshot {self.snapshot_id} is complete"

        def synced(error: OSError | None) -> None:
            if not self._is_open:
                return
            if error is None:
                try:
                    self._file.close()
                    self._storage.rename(self.part, self._path)
                    self._is_named = True
                except OSError as failure:
                    error = failure
                else:
                    self._storage.sync_later((), (self._path.parent,), named)
                    return
            done(error)

        def named(error: OSError | None) -> None:
            if not self._is_open:
                return
            if error is None:
                self._close()
                self._store.add(self.snapshot_id)
            done(error)

        self._storage.sync_later((self._file,), (), synced)

    def discard(self) -> None:
        """Delete the partial file. Do nothing if the snapshot has already been completed or discarded."""
        if self._is_open:
            # Ignore disk errors, because a leftover file is removed at the next startup.
            with contextlib.suppress(OSError):
                self._close()
                self._storage.remove(self._path if self._is_named else self.part)

    def set_aside(self) -> Path:
        """Rename a corrupt file so that it is not mistaken for a snapshot. Return the new path.

        :raises OSError: on a disk failure.
        """
        self._close()
        aside = self._path.with_name(self._path.name + CORRUPT_SUFFIX)
        self._storage.rename(self.part, aside)
        return aside

    def _close(self) -> None:
        self._is_open = False
        self._store.ended(self)
        self._file.close()


class SnapshotStore:
    """The complete snapshots in one directory, oldest first."""

    def __init__(self, storage: Storage, directory: Path) -> None:
        """Find the existing snapshots, and remove any files left behind by an interrupted write or deletion.

        :raises StorageError: when the directory cannot be read.
        """
        self.directory: Final = directory
        self._storage = storage
        self._ids: list[SnapshotId] = []
        self._files: dict[SnapshotId, DataFile] = {}
        # Snapshots that are being written or fetched.
        self._unfinished: set[SnapshotFile] = set()
        try:
            for name in storage.list_dir(directory) if storage.is_dir(directory) else ():
                parsed = parse_snapshot_name(name)
                if parsed is None:
                    continue
                snapshot_id, suffix = parsed
                if suffix:
                    log.info(
                        "Removing snapshot file %s, which was only partially %s",
                        directory / name,
                        "written" if suffix == PART_SUFFIX else "deleted",
                    )
                    storage.remove(directory / name)
                else:
                    self._ids.append(snapshot_id)
        except OSError as error:
            raise StorageError(f"{directory}: {error.strerror or error}") from error
        self._ids.sort()

    @property
    def ids(self) -> tuple[SnapshotId, ...]:
        """The ids of all snapshots, oldest first."""
        return tuple(self._ids)

    @property
    def earliest(self) -> SnapshotId | None:
        return self._ids[0] if self._ids else None

    @property
    def latest(self) -> SnapshotId | None:
        return self._ids[-1] if self._ids else None

    def __contains__(self, snapshot_id: SnapshotId) -> bool:
        return snapshot_id in self._ids

    def path(self, snapshot_id: SnapshotId) -> Path:
        """The path of a snapshot."""
        return self.directory / snapshot_id.file_name

    def create(self, snapshot_id: SnapshotId) -> SnapshotFile:
        """Start writing a snapshot.

        :raises OSError: on a disk failure.
        """
        file = SnapshotFile(self, self._storage, self.path(snapshot_id), snapshot_id)
        self._unfinished.add(file)
        return file

    def ended(self, file: SnapshotFile) -> None:
        """Called when a snapshot file is completed or discarded."""
        self._unfinished.discard(file)

    def add(self, snapshot_id: SnapshotId) -> None:
        """Add a complete snapshot."""
        if snapshot_id not in self._ids:
            insort(self._ids, snapshot_id)

    def size_bytes(self, snapshot_id: SnapshotId) -> int:
        return self._file(snapshot_id).size()

    def read(self, snapshot_id: SnapshotId, position: int, size: int) -> bytes:
        """Read up to ``size`` bytes from a snapshot.

        :raises OSError: on a disk failure.
        """
        return self._file(snapshot_id).read(position, size)

    def _file(self, snapshot_id: SnapshotId) -> DataFile:
        file = self._files.get(snapshot_id)
        if file is None:
            file = self._files[snapshot_id] = self._storage.open(str(self.path(snapshot_id)))
        return file

    def remove_before(self, snapshot_id: SnapshotId) -> list[SnapshotId]:
        """Delete all snapshots older than ``snapshot_id``, including any that are still being written. Return the ids of the complete
        snapshots that were deleted.

        :raises OSError: on a disk failure.
        """
        for file in [file for file in self._unfinished if file.snapshot_id < snapshot_id]:
            file.discard()
        older = [known for known in self._ids if known < snapshot_id]
        for old_id in older:
            self._forget(old_id)
            self._storage.remove(self.path(old_id))
        return older

    def set_aside(self, snapshot_id: SnapshotId) -> Path:
        """Rename a corrupt snapshot so that it is no longer used. Return the new path.

        :raises OSError: on a disk failure.
        """
        path = self.path(snapshot_id)
        self._forget(snapshot_id)
        aside = path.with_name(path.name + CORRUPT_SUFFIX)
        self._storage.rename(path, aside)
        return aside

    def _forget(self, snapshot_id: SnapshotId) -> None:
        self._ids.remove(snapshot_id)
        file = self._files.pop(snapshot_id, None)
        if file is not None:
            file.close()
