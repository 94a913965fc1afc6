"""File storage with injected disk faults and simulated power failures.

When no faults are active, appends and reads are as fast as with :class:`FileStorage`, because the check for faults happens when a file is
opened. Injecting a fault closes all file descriptors. From then on, the affected files are reopened for every operation.

A power failure (:meth:`FaultyStorage.lose_unsynced`) discards all unsynced changes: bytes written after a file's last sync, new directory
entries, and replacements of small files. Data that existed before this process first opened a file counts as synced. Truncations, renames
and removals also count as synced, since journaling file systems preserve their order.
"""

import os
import shutil
from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence
from functools import partial
from itertools import chain, takewhile
from pathlib import Path

from kafkalab.engine.faults.disk import DiskFault, DiskFaults, disk_full
from kafkalab.engine.log.disk.open_files import OpenFilesBudget
from kafkalab.engine.log.disk.storage import Background, DataFile, Done, FileStorage, OpenableFile


class FaultyFile(OpenableFile):
    """A data file that tracks how many of its bytes have been synced. An injected disk fault can prevent the file from being opened."""

    __slots__ = ("_faulty",)

    def __init__(self, storage: FaultyStorage, path: str) -> None:
        super().__init__(storage, path)
        self._faulty = storage

    def _append_closed(self, head: bytes, body: bytes | memoryview) -> None:
        faulty = self._faulty
        if not faulty.faults.affects(self._path):
            super()._append_closed(head, body)
            return
        data = head + body
        taken = faulty.faults.take(self._path, len(data))
        fd = self._open(os.O_CREAT)
        os.write(fd, data[:taken])
        if taken < len(data):
            raise disk_full(self._path)

    def _open(self, flags: int) -> int:
        faulty = self._faulty
        if flags & os.O_CREAT:
            faulty.faults.check_change(self._path)
        else:
            faulty.faults.check_read(self._path)
        faulty.note_opened(self._path)
        fd = super()._open(flags)
        if faulty.faults.affects(self._path):
            # Return the descriptor without caching it, so that the next operation reopens the file and checks for faults again.
            self._fd = -1
            faulty.closed(self)
        return fd

    def close(self) -> None:
        super().close()
        # While a fault is active, the last operation may have left the descriptor open. Release the descriptor, because Windows cannot
        # remove or rename an open file.
        self.drop_descriptor()

    def truncate(self, size: int) -> None:
        super().truncate(size)
        self._faulty.note_truncated(self._path, size)

    def sync(self) -> None:
        super().sync()
        self._faulty.note_synced(self._path, self.size())

    def moved(self, path: str) -> None:
        self._faulty.note_file_moved(self._path, path)
        super().moved(path)


class FaultyStorage(FileStorage):
    """A :class:`FileStorage` that can inject disk faults and simulate power failures."""

    def __init__(
        self,
        *,
        faults: Iterable[DiskFault] = (),
        open_files: OpenFilesBudget | None = None,
        background: Background | None = None,
        wait: Callable[[float], None] | None = None,
        flushes_drive: bool = True,
    ) -> None:
        super().__init__(open_files=open_files, background=background, wait=wait, flushes_drive=flushes_drive)
        self.faults = DiskFaults(faults)
        # The number of synced bytes in each data file that has been opened, keyed by path.
        self._synced: dict[str, int] = {}
        # New directory entries that have not been synced yet, keyed by directory.
        self._new_names: defaultdict[str, set[str]] = defaultdict(set)
        # The previous contents of small files that were replaced but not yet synced.
        self._replaced: dict[str, bytes | None] = {}

    # --- faults -------------------------------------------------------------------------------------

    def set_faults(self, faults: Iterable[DiskFault]) -> None:
        """Replace the current set of injected faults."""
        self.close()
        self.faults.set(faults)

    def open(self, path: str) -> DataFile:
        return FaultyFile(self, path)

    def exists(self, path: Path) -> bool:
        self.faults.check_read(path)
        return super().exists(path)

    def is_dir(self, path: Path) -> bool:
        self.faults.check_read(path)
        return super().is_dir(path)

    def list_dir(self, path: Path) -> list[str]:
        self.faults.check_read(path)
        return super().list_dir(path)

    def make_dirs(self, path: Path) -> None:
        self.faults.check_read(path)
        if os.path.isdir(path):
            return
        missing = list(takewhile(lambda parent: not os.path.exists(parent), (path, *path.parents)))
        if missing:
            self.faults.check_change(path)
            if self.faults.left(path) == 0:
                raise disk_full(path)
        super().make_dirs(path)
        for name in map(str, missing):
            self._new_names[os.path.dirname(name)].add(name)

    def size(self, path: Path) -> int:
        self.faults.check_read(path)
        return super().size(path)

    def read(self, path: Path) -> bytes:
        self.faults.check_read(path)
        return super().read(path)

    def replace(self, path: Path, content: bytes, *, sync: bool = True) -> None:
        if self.faults.active:
            taken = self.faults.take(path, len(content))
            if taken < len(content):
                # Leave a partially written temporary file behind, as a real full disk would.
                Path(f"{path}.tmp").write_bytes(content[:taken])
                raise disk_full(path)
        name = str(path)
        if not sync and name not in self._replaced:
            try:
                self._replaced[name] = super().read(path)
            except FileNotFoundError:
                self._replaced[name] = None
        super().replace(path, content, sync=sync)
        # The file has new contents, so the recorded number of synced bytes no longer applies.
        self._synced.pop(name, None)
        if sync:
            self._replaced.pop(name, None)
            self._mark_directory_synced(path.parent)

    def _create_small(self, path: Path, content: bytes) -> bool:
        if self.faults.active or not super()._create_small(path, content):
            return False
        self._replaced.setdefault(str(path), None)
        self._synced.pop(str(path), None)
        return True

    def replace_later(self, path: Path, content: bytes, done: Done) -> None:
        if self.faults.active:
            # Replace the file synchronously, so that injected faults apply to each step.
            try:
                self.replace(path, content)
            except OSError as error:
                done(error)
            else:
                done(None)
            return

        def replaced(error: OSError | None) -> None:
            if error is None:
                self._forget(str(path))
            done(error)

        super().replace_later(path, content, replaced)

    def rename(self, old: Path, new: Path) -> None:
        self.faults.check_change(old)
        self.faults.check_change(new)
        super().rename(old, new)
        self.note_moved(str(old), str(new))

    def modified_ms(self, path: Path) -> int:
        self.faults.check_read(path)
        return super().modified_ms(path)

    def set_modified_ms(self, path: Path, modified_ms: int) -> None:
        self.faults.check_change(path)
        super().set_modified_ms(path, modified_ms)

    def remove(self, path: Path) -> None:
        if self.faults.active:
            self.faults.check_change(path)
        super().remove(path)
        self._forget(str(path))

    def remove_tree(self, path: Path) -> None:
        self.faults.check_change(path)
        super().remove_tree(path)
        prefix = f"{path}{os.sep}"
        known = (*self._synced, *self._new_names, *chain(*self._new_names.values()), *self._replaced)
        for name in [name for name in known if f"{name}{os.sep}".startswith(prefix)]:
            self._forget(name)

    def sync_dir(self, path: Path) -> None:
        self.faults.check_read(path)
        super().sync_dir(path)
        self._mark_directory_synced(path)

    def sync_later(self, files: Sequence[DataFile], directories: Sequence[Path], done: Done) -> None:
        try:
            for path in directories:
                self.faults.check_read(path)
        except OSError as error:
            done(error)
            return
        states = [(file, *_size_and_inode(file.path)) for file in files if isinstance(file, FaultyFile)]
        assert len(states) == len(files), "a storage syncs its own files"
        names = [(str(path), frozenset(self._new_names.get(str(path), ()))) for path in directories]
        super().sync_later(files, directories, partial(self._on_background_sync, states, names, done))

    def _on_background_sync(
        self, states: list[tuple[FaultyFile, int, int]], names: list[tuple[str, frozenset[str]]], done: Done, error: OSError | None
    ) -> None:
        if error is None:
            for file, size, inode in states:
                if file.path in self._replaced or self._synced.get(file.path, size) < size:
                    self._record_background_sync(file.path, size, inode)
            for directory, synced in names:
                if unsynced := self._new_names.get(directory):
                    # The sync does not cover directory entries that were created after it started.
                    unsynced -= synced
        done(error)

    def _record_background_sync(self, path: str, size: int, inode: int) -> None:
        """Record a completed background sync. ``size`` and ``inode`` describe the file as it was when the sync was requested."""
        size_now, inode_now = _size_and_inode(path)
        if inode == inode_now:
            # The file has not been replaced since the sync was requested.
            self._replaced.pop(path, None)
        # If the file was truncated during the sync and is now shorter than ``size``, do not record ``size`` bytes as synced.
        if self._synced.get(path, size) < size <= size_now:
            self.note_synced(path, size)

    def space(self, path: Path) -> tuple[int, int]:
        self.faults.check_read(path)
        total, free = super().space(path)
        left = self.faults.left(path)
        return total, free if left is None else left

    # --- tracking of syncs --------------------------------------------------------------------------

    def note_opened(self, path: str) -> None:
        """Called before a data file is opened or created."""
        if path not in self._synced:
            try:
                self._synced[path] = os.stat(path).st_size
            except FileNotFoundError:
                self._synced[path] = 0
                self._new_names[os.path.dirname(path)].add(path)

    def note_synced(self, path: str, size: int) -> None:
        """Record that the first ``size`` bytes are on disk."""
        self._synced[path] = size
        self._replaced.pop(path, None)

    def note_truncated(self, path: str, size: int) -> None:
        """Record that a file was truncated."""
        self._synced[path] = min(self._synced.get(path, size), size)

    def note_file_moved(self, old: str, new: str) -> None:
        """Record that a data file or its directory was renamed."""
        size = self._synced.pop(old, None)
        if size is not None:
            self._synced[new] = size

    def note_moved(self, old: str, new: str) -> None:
        """Record that a file or directory tree was renamed."""
        prefix = f"{old}{os.sep}"

        def renamed(name: str) -> str:
            return f"{new}{name[len(old) :]}"

        def is_moved(name: str) -> bool:
            return name == old or name.startswith(prefix)

        known: dict[str, int] | dict[str, bytes | None]
        for known in (self._synced, self._replaced):
            for name in [name for name in known if is_moved(name)]:
                known[renamed(name)] = known.pop(name)  # type: ignore[assignment]
        siblings = self._new_names.get(os.path.dirname(old))
        if siblings and old in siblings:
            siblings.discard(old)
            self._new_names[os.path.dirname(new)].add(new)
        for directory in [directory for directory in self._new_names if is_moved(directory)]:
            self._new_names[renamed(directory)] = set(map(renamed, self._new_names.pop(directory)))

    def _mark_directory_synced(self, directory: Path) -> None:
        self._new_names.pop(str(directory), None)

    def _forget(self, name: str) -> None:
        self._synced.pop(name, None)
        if names := self._new_names.get(os.path.dirname(name)):
            names.discard(name)
        self._new_names.pop(name, None)
        self._replaced.pop(name, None)

    def lose_unsynced(self, torn_tail_bytes: int = 0) -> None:
        """Simulate a power failure by discarding unsynced data. This storage object must not be used afterward.

        :param torn_tail_bytes: the number of unsynced bytes to keep in each file, to simulate a torn write.
        """
        self.close()
        for name, content in self._replaced.items():
            if content is None:
                self.retry(Path(name).unlink, missing_ok=True)
            elif os.path.isdir(os.path.dirname(name)):
                Path(name).write_bytes(content)
        for name, size in self._synced.items():
            kept = size + torn_tail_bytes
            if os.path.exists(name) and os.stat(name).st_size > kept:
                os.truncate(name, kept)
        for name in chain(*self._new_names.values()):
            if torn_tail_bytes and os.path.isfile(name):
                # When simulating a torn write, keep the new file. Part of its data reached the disk, so assume that its directory entry did
                # too.
                continue
            if os.path.isdir(name):
                if not torn_tail_bytes:
                    self.retry(shutil.rmtree, name)
            else:
                self.retry(Path(name).unlink, missing_ok=True)


def _size_and_inode(path: str) -> tuple[int, int]:
    try:
        stat = os.stat(path)
    except FileNotFoundError:
        return 0, -1
    return stat.st_size, stat.st_ino
