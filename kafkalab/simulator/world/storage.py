"""In-memory disks for a simulated machine, which track what data has been synced.

Killing a process loses no data, because the operating system keeps running. A power loss (:meth:`MemoryStorage.lose_unsynced`) preserves
the synced part of each file. Some unsynced data may also survive, possibly with zeroed blocks. A file or directory may disappear if its
directory entry was not synced. Truncations, renames and removals always survive, as on the journaling file systems that brokers use. Data
that survives a kill is still unsynced, and can be lost in a later power loss.
"""

import errno
import os
from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence
from pathlib import Path
from random import Random
from typing import Final

from kafkalab.engine.faults.disk import DiskFault, DiskFaults, disk_full
from kafkalab.engine.log.disk.storage import Background, DataFile, Done, sync_now

DISK_BYTES: Final = 1 << 40
GARBAGE_PROBABILITY: Final = 0.2
"""The probability that a power loss leaves zeros in the unsynced part of a file. On a real disk, this happens when the new file length is
written before the data.
"""


class _Inode:
    """The content of a file."""

    __slots__ = ("before", "content", "is_name_synced", "modified_ms", "synced")

    def __init__(self, modified_ms: int) -> None:
        self.content = bytearray()
        self.synced = 0
        """The number of bytes at the start of the file that have been synced to disk."""
        self.is_name_synced = False
        self.before: bytes | None = None
        """The previous content, if the file was replaced and the replacement has not been synced yet."""
        self.modified_ms = modified_ms


class MemoryFile:
    """An in-memory data file. Like an open file descriptor, it stays readable after the file is unlinked."""

    __slots__ = ("_inode", "_path", "_storage")

    def __init__(self, storage: MemoryStorage, path: str) -> None:
        self._storage = storage
        self._path = path
        self._inode: _Inode | None = None

    def writable_inode(self) -> _Inode:
        """Return the inode for writing, creating the file if needed.

        :raises OSError: if that fails.
        """
        inode = self._inode
        if inode is None:
            inode = self._inode = self._storage.inode(self._path, create=True)
        return inode

    def append(self, head: bytes, body: bytes | memoryview) -> None:
        storage = self._storage
        inode = self._inode or self.writable_inode()
        if storage.faults.active:
            size = len(head) + len(body)
            taken = storage.faults.take(self._path, size)
            if taken < size:
                inode.content += (head + bytes(body))[:taken]
                raise disk_full(self._path)
        content = inode.content
        content += head
        content += body
        inode.modified_ms = storage.wall_ms()

    def read(self, position: int, size: int) -> bytes:
        if self._storage.faults.active:
            self._storage.faults.check_read(self._path)
        inode = self._inode
        if inode is None:
            inode = self._inode = self._storage.inode(self._path, create=False)
        return bytes(memoryview(inode.content)[position : position + size])

    def region(self, position: int, size: int) -> bytes:
        return self.read(position, size)

    def truncate(self, size: int) -> None:
        self._storage.check_change(self._path)
        inode = self.writable_inode()
        del inode.content[size:]
        if len(inode.content) < size:
            inode.content += bytes(size - len(inode.content))
        inode.synced = min(inode.synced, size)
        inode.modified_ms = self._storage.wall_ms()

    def reserve(self, size: int) -> None:
        self._storage.check_change(self._path)

    def sync(self) -> None:
        self._storage.check_change(self._path)
        inode = self.writable_inode()
        inode.synced = len(inode.content)

    def size(self) -> int:
        inode = self._inode or self._storage.files.get(self._path)
        return 0 if inode is None else len(inode.content)

    def close(self) -> None:
        self._inode = None

    def moved(self, path: str) -> None:
        self._path = path


class MemoryStorage:
    """The files of one machine, which persist across node restarts.

    :param wall_ms: the machine's wall clock.
    """

    def __init__(self, rng: Random, wall_ms: Callable[[], int]) -> None:
        self.wall_ms = wall_ms
        self.faults = DiskFaults()
        self.files: dict[str, _Inode] = {}
        self.background: Background | None = None
        """Runs work outside the node's event loop. If None, work runs immediately."""
        self._rng = rng
        self._names: defaultdict[str, dict[str, None]] = defaultdict(dict)
        """File paths, keyed by directory. May include files that have been removed."""
        self._directories: dict[str, bool] = {os.sep: True}
        """For each directory, whether its entry in the parent directory has been synced."""

    # --- faults ----------------------------------------------------------------------------------------

    def set_faults(self, faults: Iterable[DiskFault]) -> None:
        """Set the disk faults to inject, replacing any existing ones."""
        self.faults.set(faults)

    def check_change(self, path: str | Path) -> None:
        """Check that a path is writable.

        :raises OSError: if it is not.
        """
        if self.faults.active:
            self.faults.check_change(path)

    def _check_read(self, path: str | Path) -> None:
        if self.faults.active:
            self.faults.check_read(path)

    # --- files -----------------------------------------------------------------------------------------

    def inode(self, path: str, *, create: bool) -> _Inode:
        """Return the inode that holds a file's content.

        :raises OSError: when the file does not exist.
        """
        inode = self.files.get(path)
        if inode is None:
            if not create or os.path.dirname(path) not in self._directories:
                raise FileNotFoundError(errno.ENOENT, os.strerror(errno.ENOENT), path)
            self.check_change(path)
            inode = _Inode(self.wall_ms())
            self._link(path, inode)
        return inode

    def _link(self, path: str, inode: _Inode) -> None:
        self.files[path] = inode
        self._names[os.path.dirname(path)][path] = None

    def open(self, path: str) -> MemoryFile:
        return MemoryFile(self, path)

    def exists(self, path: Path) -> bool:
        self._check_read(path)
        name = str(path)
        return name in self.files or name in self._directories

    def is_dir(self, path: Path) -> bool:
        self._check_read(path)
        return str(path) in self._directories

    def is_link(self, path: Path) -> bool:
        return False

    def list_dir(self, path: Path) -> list[str]:
        self._check_read(path)
        name = str(path)
        if name not in self._directories:
            raise FileNotFoundError(errno.ENOENT, os.strerror(errno.ENOENT), name)
        prefix = f"{name}{os.sep}"
        start = len(prefix)
        return [entry[start:] for entry in (*self.files, *self._directories) if entry.startswith(prefix) and os.sep not in entry[start:]]

    def make_dirs(self, path: Path) -> None:
        self._check_read(path)
        for directory in reversed((path, *path.parents)):
            if str(directory) not in self._directories:
                self.check_change(path)
                if self.faults.left(path) == 0:
                    raise disk_full(path)
                self._directories[str(directory)] = False

    def size(self, path: Path) -> int:
        self._check_read(path)
        return len(self.inode(str(path), create=False).content)

    def read(self, path: Path) -> bytes:
        self._check_read(path)
        return bytes(self.inode(str(path), create=False).content)

    def replace(self, path: Path, content: bytes, *, sync: bool = True) -> None:
        name = str(path)
        if self.faults.active:
            taken = self.faults.take(path, len(content))
            if taken < len(content):
                raise disk_full(path)
        old = self.files.get(name)
        new = _Inode(self.wall_ms())
        if os.path.dirname(name) not in self._directories:
            raise FileNotFoundError(errno.ENOENT, os.strerror(errno.ENOENT), name)
        new.content += content
        self._link(name, new)
        if sync:
            new.synced = len(content)
            self._sync_names(os.path.dirname(name))
        elif old is not None:
            new.is_name_synced = old.is_name_synced
            # If the previous replacement of this file has not been synced either, keep the content from the last sync.
            new.before = old.before if old.before is not None else bytes(old.content[: old.synced])

    def write_derived(self, path: Path, content: bytes) -> None:
        self.replace(path, content, sync=False)

    def replace_later(self, path: Path, content: bytes, done: Done) -> None:
        def synced(error: OSError | None) -> None:
            if error is None:
                try:
                    self.replace(path, content)
                except OSError as refusal:
                    error = refusal
            done(error)

        if self.background is None:
            synced(None)
        else:
            self.background(_noop, synced)

    def rename(self, old: Path, new: Path) -> None:
        self.check_change(old)
        self.check_change(new)
        was, name = str(old), str(new)
        if was in self.files:
            self._link(name, self.files.pop(was))
            return
        if was not in self._directories:
            raise FileNotFoundError(errno.ENOENT, os.strerror(errno.ENOENT), was)
        prefix = f"{was}{os.sep}"
        for entry in [file for file in self.files if file.startswith(prefix)]:
            self._link(f"{name}{os.sep}{entry[len(prefix) :]}", self.files.pop(entry))
        for entry in [directory for directory in self._directories if directory == was or directory.startswith(prefix)]:
            self._directories[name + entry[len(was) :]] = self._directories.pop(entry)

    def modified_ms(self, path: Path) -> int:
        self._check_read(path)
        return self.inode(str(path), create=False).modified_ms

    def set_modified_ms(self, path: Path, modified_ms: int) -> None:
        self.check_change(path)
        self.inode(str(path), create=False).modified_ms = modified_ms

    def remove(self, path: Path) -> None:
        self.check_change(path)
        self.files.pop(str(path), None)

    def remove_tree(self, path: Path) -> None:
        self.check_change(path)
        name = str(path)
        if name not in self._directories:
            raise FileNotFoundError(errno.ENOENT, os.strerror(errno.ENOENT), name)
        self._drop_directory(name)

    def sync_dir(self, path: Path) -> None:
        self._check_read(path)
        self._sync_names(str(path))

    def _sync_names(self, directory: str) -> None:
        self._mark_names_synced(*self._unsynced_names(directory))

    def _unsynced_names(self, directory: str) -> tuple[list[_Inode], list[str]]:
        """Return the files and subdirectories whose directory entries have not been synced. They can disappear in a power loss."""
        prefix = directory if directory.endswith(os.sep) else f"{directory}{os.sep}"
        start = len(prefix)
        names = self._names[directory] = {name: None for name in self._names[directory] if name in self.files}
        inodes = [inode for name in names if not (inode := self.files[name]).is_name_synced or inode.before is not None]
        directories = [
            name
            for name, is_synced in self._directories.items()
            if not is_synced and name.startswith(prefix) and os.sep not in name[start:]
        ]
        return inodes, directories

    def _mark_names_synced(self, inodes: Iterable[_Inode], directories: Iterable[str]) -> None:
        for inode in inodes:
            inode.is_name_synced = True
            if inode.synced == len(inode.content):
                # Both the new content and its directory entry are now synced.
                inode.before = None
        for name in directories:
            # Do not re-create a directory that has since been removed.
            if name in self._directories:
                self._directories[name] = True

    def sync_later(self, files: Sequence[DataFile], directories: Sequence[Path], done: Done) -> None:
        if self.background is None:
            sync_now(files, directories, self.sync_dir, done)
            return
        try:
            inodes = [self._inode_to_sync(file) for file in files]
            for path in directories:
                self._check_read(path)
        except OSError as error:
            done(error)
            return
        sizes = [(inode, len(inode.content)) for inode in inodes]
        names = [self._unsynced_names(str(path)) for path in directories]

        def work() -> None:
            for inode, size in sizes:
                # Skip files that were truncated after the sync was requested.
                if inode.synced < size <= len(inode.content):
                    inode.synced = size
            for made in names:
                self._mark_names_synced(*made)

        self.background(work, done)

    def _inode_to_sync(self, file: DataFile) -> _Inode:
        assert isinstance(file, MemoryFile), "a storage syncs its own files"
        return file.writable_inode()

    def space(self, path: Path) -> tuple[int, int]:
        self._check_read(path)
        left = self.faults.left(path)
        return DISK_BYTES, DISK_BYTES // 2 if left is None else left

    def close(self) -> None:
        """Do nothing, because there are no open resources to release."""

    def sync_everything(self) -> None:
        """Sync all data, as a machine does during a clean shutdown."""
        for inode in self.files.values():
            inode.synced = len(inode.content)
            inode.is_name_synced = True
            inode.before = None
        for name in self._directories:
            self._directories[name] = True

    # --- what is on the disk ---------------------------------------------------------------------------

    @property
    def unsynced_bytes(self) -> int:
        """The number of unsynced bytes, which could be lost in a power failure."""
        return sum(len(inode.content) - inode.synced for inode in self.files.values())

    def lose_unsynced(self, torn_tail_bytes: int | None = 0) -> None:
        """Simulate a power loss.

        :param torn_tail_bytes: the number of unsynced bytes to keep in each file. If None, a random number is chosen for each file.
        """
        rng = self._rng
        for name, inode in list(self.files.items()):
            if inode.before is not None:
                if torn_tail_bytes is not None or rng.random() < 0.5:
                    inode.content[:] = inode.before
                inode.before = None
                inode.synced = len(inode.content)
            unsynced = len(inode.content) - inode.synced
            if unsynced > 0:
                kept = min(unsynced, torn_tail_bytes) if torn_tail_bytes is not None else self._kept(unsynced)
                del inode.content[inode.synced + kept :]
                if kept and torn_tail_bytes is None and rng.random() < GARBAGE_PROBABILITY:
                    # Pages can be written to disk in any order, so a power loss can leave a block of zeros followed by valid data.
                    hole = rng.randint(1, kept)
                    at = inode.synced + rng.randint(0, kept - hole)
                    inode.content[at : at + hole] = bytes(hole)
            inode.synced = len(inode.content)
            if not inode.is_name_synced and self._is_name_lost(torn_tail_bytes):
                del self.files[name]
            inode.is_name_synced = True
        for name in [name for name, is_synced in self._directories.items() if not is_synced]:
            if self._is_name_lost(torn_tail_bytes):
                self._drop_directory(name)
            elif name in self._directories:
                self._directories[name] = True

    def _kept(self, unsynced: int) -> int:
        return 0 if self._rng.random() < 0.5 else self._rng.randint(0, unsynced)

    def _is_name_lost(self, torn_tail_bytes: int | None) -> bool:
        return torn_tail_bytes == 0 or (torn_tail_bytes is None and self._rng.random() < 0.5)

    def _drop_directory(self, name: str) -> None:
        prefix = f"{name}{os.sep}"
        for entry in [file for file in self.files if file.startswith(prefix)]:
            del self.files[entry]
        for entry in [directory for directory in self._directories if directory == name or directory.startswith(prefix)]:
            del self._directories[entry]


def _noop() -> None:
    """A background task that does nothing. ``replace_later`` submits it to simulate a disk delay, and does the actual work in the
    completion callback.
    """
