"""The file system interface used by logs, and its implementation for real disks.

Data files are only ever appended to or truncated. Small metadata files are rewritten in full. Each append is a single system call that
writes to the page cache, so written data survives if the process is killed.
"""

import contextlib
import errno
import os
import shutil
import sys
from collections import deque
from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path
from typing import Final, Protocol

from kafkalab.engine.log.disk.disk_errors import is_out_of_descriptors, is_temporary
from kafkalab.engine.log.disk.open_files import OpenFilesBudget
from kafkalab.engine.log.disk.region import Descriptor, FileRegion, read_at
from kafkalab.engine.log.disk.reserve import reserve_space

RETRIES_MAX: Final = 25
RETRY_WAIT_S: Final = 0.02
"""The delay between retries. The retries span half a second in total, which is long enough for a virus scanner to release a file."""
RETRIES_DURING_SYNC_MAX: Final = 500
"""On Windows, our own sync in the background also holds a file, and can take seconds on a busy disk."""
PAGE_BYTES: Final = 4_096
"""The page size. A write of up to one page at the start of a file is atomic, even if the process is killed or the disk is full."""
READ_BYTES: Final = 65_536


class StorageError(Exception):
    """Raised when a file is corrupt or cannot be read or written. The message includes the file name."""


class UnreadableLog(StorageError):
    """Raised when a log's contents cannot be loaded. The disk and other logs are not affected, and retrying will not help."""


Done = Callable[[OSError | None], None]
Background = Callable[[Callable[[], None], Done], None]
"""A function that runs a task in a worker thread, then invokes a callback on the event loop."""


class DataFile(Protocol):
    """A file that supports random reads, appends and truncation."""

    def append(self, head: bytes, body: bytes | memoryview) -> None:
        """Append ``head`` and ``body`` in a single system call."""

    def read(self, position: int, size: int) -> bytes:
        """Read ``size`` bytes at ``position``, or fewer at the end of the file."""

    def region(self, position: int, size: int) -> FileRegion | bytes:
        """Return a region for sendfile, or plain bytes if the storage does not support regions. The range must be within the file."""

    def truncate(self, size: int) -> None: ...

    def reserve(self, size: int) -> None:
        """Preallocate space for the file if the OS supports it. Truncation frees any unused space."""

    def sync(self) -> None:
        """Block until all written data is on disk."""

    def size(self) -> int: ...

    def close(self) -> None:
        """Close the file. The next use opens it again."""

    def moved(self, path: str) -> None:
        """Update the path after the file has been renamed."""


class Storage(Protocol):
    """An interface for file and directory operations. Its methods raise OSError on disk errors."""

    def open(self, path: str) -> DataFile:
        """Open a data file. A missing file is created on the first append."""

    def exists(self, path: Path) -> bool: ...

    def is_dir(self, path: Path) -> bool: ...

    def is_link(self, path: Path) -> bool: ...

    def list_dir(self, path: Path) -> list[str]: ...

    def make_dirs(self, path: Path) -> None: ...

    def size(self, path: Path) -> int: ...

    def read(self, path: Path) -> bytes: ...

    def replace(self, path: Path, content: bytes, *, sync: bool = True) -> None:
        """Replace a file atomically, so that readers see either the old or the new content."""

    def write_derived(self, path: Path, content: bytes) -> None:
        """Like :meth:`replace`, but without a sync. Use it only for files that can be rebuilt at startup, because a crash may leave a new
        file empty.
        """

    def replace_later(self, path: Path, content: bytes, done: Done) -> None:
        """Replace and sync a file like :meth:`replace`, but without blocking the event loop.

        ``done`` is called when the file is on disk or an error occurs, possibly before this method returns. The caller must not replace the
        file again until ``done`` has been called.
        """

    def rename(self, old: Path, new: Path) -> None: ...

    def modified_ms(self, path: Path) -> int:
        """The modification time of a file."""

    def set_modified_ms(self, path: Path, modified_ms: int) -> None: ...

    def remove(self, path: Path) -> None:
        """Remove a file if it exists."""

    def remove_tree(self, path: Path) -> None: ...

    def sync_dir(self, path: Path) -> None:
        """Block until a directory's entries are on disk."""

    def sync_later(self, files: Sequence[DataFile], directories: Sequence[Path], done: Done) -> None:
        """Sync the given files in order, and then the given directories, without blocking the event loop. The sync covers the data written
        so far.

        ``done`` is called once, when everything is on disk or the first error occurs. It may be called before this method returns.
        """

    def space(self, path: Path) -> tuple[int, int]:
        """Return the total and free bytes of the disk that contains a directory."""

    def close(self) -> None:
        """Close every open file."""


_OPEN_FLAGS: Final = os.O_RDWR | os.O_APPEND | getattr(os, "O_CLOEXEC", 0) | getattr(os, "O_BINARY", 0)


class OpenableFile:
    """A data file on a real disk. Its descriptor is opened on demand, and may be closed when too many files are open."""

    __slots__ = ("_descriptor", "_fd", "_path", "_storage", "_truncations", "recently_used")

    def __init__(self, storage: FileStorage, path: str) -> None:
        self._storage = storage
        self._path = path
        # The descriptor is shared with FileRegion objects, so it stays open until their data has been sent.
        self._descriptor: Descriptor | None = None
        self._fd = -1
        self._truncations: list[int] = []
        self.recently_used = False

    @property
    def path(self) -> str:
        """The current path."""
        return self._path

    def append(self, head: bytes, body: bytes | memoryview) -> None:
        fd = self._fd
        if fd < 0:
            self._append_closed(head, body)
            return
        self.recently_used = True
        total = len(head) + len(body)
        self._storage.appended_bytes += total
        if sys.platform == "win32":
            written = os.write(fd, head + body)
        else:
            written = os.writev(fd, (head, body))
        if written != total:
            # Retry after a short write. The retry succeeds if a signal interrupted the write, and raises an error if the disk is full.
            rest = memoryview(head + body)[written:]
            while rest:
                rest = rest[os.write(fd, rest) :]

    def read(self, position: int, size: int) -> bytes:
        fd = self._fd
        if fd < 0:
            fd = self._open(0)
        self.recently_used = True
        return read_at(fd, size, position)

    def region(self, position: int, size: int) -> FileRegion | bytes:
        if self._fd < 0:
            self._open(0)
        self.recently_used = True
        assert self._descriptor is not None
        return FileRegion(self._descriptor, position, size, self._truncations)

    def truncate(self, size: int) -> None:
        # Record the truncation before performing it, so that sendfile is never used on bytes that are being removed.
        self._truncations.append(size)
        os.ftruncate(self._fd if self._fd >= 0 else self._open(os.O_CREAT), size)

    def reserve(self, size: int) -> None:
        reserve_space(self._fd if self._fd >= 0 else self._open(os.O_CREAT), size)

    def sync(self) -> None:
        fd = self._fd if self._fd >= 0 else self._open(os.O_CREAT)
        self._storage.sync_data(fd)

    def size(self) -> int:
        try:
            return os.stat(self._path).st_size
        except FileNotFoundError:
            return 0

    def close(self) -> None:
        if self._fd >= 0:
            self._fd = -1
            self._descriptor = None
            self._storage.closed(self)

    def moved(self, path: str) -> None:
        self._path = path

    def drop_descriptor(self) -> None:
        """Release the file descriptor. It is closed once no :class:`FileRegion` is using it."""
        self._fd = -1
        self._descriptor = None

    def duplicate(self) -> int:
        """Return a new descriptor for the file. The caller must close it."""
        if self._fd >= 0:
            try:
                return os.dup(self._fd)
            except OSError as error:
                if not is_out_of_descriptors(error):
                    raise
                # Too many files are open, so close this file to free a descriptor for the caller. The file is reopened on its next use.
                self.close()
        return self._storage.retry(os.open, self._path, _OPEN_FLAGS | os.O_CREAT, 0o644)

    def _append_closed(self, head: bytes, body: bytes | memoryview) -> None:
        self._open(os.O_CREAT)
        self.append(head, body)

    def _open(self, flags: int) -> int:
        self._storage.make_room()
        self._fd = self._storage.retry(os.open, self._path, _OPEN_FLAGS | flags, 0o644)
        self._descriptor = Descriptor(self._fd)
        self._storage.opened(self)
        return self._fd


class _Sync:
    """A request to sync files and directories.

    The request may have to wait until file descriptors become available. If a file or directory is renamed or removed in the meantime, the
    request is updated accordingly.
    """

    __slots__ = ("_done", "_earlier_error", "directories", "files")

    def __init__(self, files: Sequence[OpenableFile], directories: Sequence[Path], done: Done) -> None:
        self.files = files
        self.directories = directories
        self._done = done
        self._earlier_error: OSError | None = None

    def note_earlier_error(self, error: OSError | None) -> None:
        """Save the error, if any, from one step of this sync. A sync is split into steps if there are too few file descriptors to open all
        the files at the same time.
        """
        self._earlier_error = error

    def finish(self, error: OSError | None) -> None:
        """Report that the whole sync has finished."""
        self._done(self._earlier_error or error)


class FileStorage:
    """Storage on the real file system. Calls that fail with a transient error are retried.

    :param open_files: the limit on open data files, which may be shared with other storage instances.
    :param background: runs syncs in another thread. If omitted, :meth:`sync_later` syncs immediately.
    :param wait: a function that sleeps for the given number of seconds between retries. If omitted, failed calls are not retried.
    :param flushes_drive: whether a sync on macOS also flushes the drive's cache, which takes milliseconds. Only data that must survive a
        real power failure needs this.
    """

    def __init__(
        self,
        *,
        open_files: OpenFilesBudget | None = None,
        background: Background | None = None,
        wait: Callable[[float], None] | None = None,
        flushes_drive: bool = True,
    ) -> None:
        self.appended_bytes = 0
        self._background = background
        self._wait = wait
        self._uses_plain_fsync = sys.platform == "darwin" and not flushes_drive
        self._budget = open_files or OpenFilesBudget()
        # The open files. When file descriptors must be freed, files are closed in this order. A recently used file is moved to the end
        # instead of being closed (second-chance eviction).
        self._open_files: deque[OpenableFile] = deque()
        # _syncing_count is the number of file descriptors held by running syncs. _to_sync queues the syncs that are waiting for a free
        # descriptor.
        self._syncing_count = 0
        self._to_sync: deque[_Sync] = deque()

    @property
    def open_files_count(self) -> int:
        """The number of open data files."""
        return len(self._open_files)

    def sync_file(self, fd: int) -> None:
        """Sync a file. Safe to call from a worker thread."""
        (os.fsync if self._uses_plain_fsync else sync_file)(fd)

    def sync_data(self, fd: int) -> None:
        """Sync a file's data and size. Safe to call from a worker thread."""
        (os.fsync if self._uses_plain_fsync else sync_data)(fd)

    def retry[**Arguments, Result](self, call: Callable[Arguments, Result], *args: Arguments.args, **kwargs: Arguments.kwargs) -> Result:
        """Retry a system call that fails with a transient error, for example because another process has the file open.

        If this process has too many open files, data files are closed before the next attempt.
        """
        retries = 0
        while True:
            try:
                return call(*args, **kwargs)
            except OSError as error:
                if not is_temporary(error):
                    raise
                if is_out_of_descriptors(error) and self._open_files:
                    self._close_one()
                elif self._wait is not None and retries < self._retries_max(error):
                    retries += 1
                    self._wait(RETRY_WAIT_S)
                else:
                    raise

    def _retries_max(self, error: OSError) -> int:
        return RETRIES_DURING_SYNC_MAX if self._syncing_count and isinstance(error, PermissionError) else RETRIES_MAX

    def open(self, path: str) -> DataFile:
        return OpenableFile(self, path)

    def exists(self, path: Path) -> bool:
        return os.path.exists(path)

    def is_dir(self, path: Path) -> bool:
        return os.path.isdir(path)

    def is_link(self, path: Path) -> bool:
        return os.path.islink(path)

    def list_dir(self, path: Path) -> list[str]:
        return self.retry(os.listdir, path)

    def make_dirs(self, path: Path) -> None:
        if not os.path.isdir(path):
            self.retry(path.mkdir, parents=True, exist_ok=True)

    def size(self, path: Path) -> int:
        return os.stat(path).st_size

    def read(self, path: Path) -> bytes:
        return self.retry(_read_file, path)

    def replace(self, path: Path, content: bytes, *, sync: bool = True) -> None:
        self.retry(self._replace, path, content, sync)

    def write_derived(self, path: Path, content: bytes) -> None:
        if not self._create_small(path, content):
            self.replace(path, content, sync=False)

    def _create_small(self, path: Path, content: bytes) -> bool:
        """Write a new file directly, instead of writing a temporary file and renaming it. Return False if the file already exists or the
        content is too large.
        """
        if len(content) > PAGE_BYTES:
            return False
        try:
            os.close(self.retry(_write_file, path, content, os.O_EXCL))
        except FileExistsError:
            return False
        return True

    def _replace(self, path: Path, content: bytes, sync: bool) -> None:
        if not content and not sync:
            # An empty file cannot be partially written, so no temporary file is needed. This saves time when thousands of small logs are
            # closed, because their index files are empty.
            os.close(os.open(path, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o644))
            return
        fd = _write_temporary(path, content)
        try:
            if sync:
                self.sync_file(fd)
        finally:
            os.close(fd)
        os.replace(_temporary(path), path)
        if sync:
            sync_directory(path.parent)

    def replace_later(self, path: Path, content: bytes, done: Done) -> None:
        if self._background is None:
            try:
                self.replace(path, content)
            except OSError as error:
                done(error)
            else:
                done(None)
            return

        def synced(error: OSError | None) -> None:
            # Rename the file on the event loop rather than in the worker thread. The worker may still be running after the node has been
            # killed and restarted, so it could overwrite the restarted node's file.
            if error is None:
                try:
                    self.retry(os.replace, _temporary(path), path)
                except OSError as refusal:
                    error = refusal
                else:
                    self.sync_later((), (path.parent,), done)
                    return
            done(error)

        try:
            fd = self.retry(_write_temporary, path, content)
        except OSError as error:
            done(error)
            return
        self._background(partial(_sync_and_close, ((self.sync_file, fd),)), synced)

    def rename(self, old: Path, new: Path) -> None:
        self.retry(os.replace, old, new)
        for sync in self._to_sync:
            sync.directories = [new if path == old else path for path in sync.directories]

    def modified_ms(self, path: Path) -> int:
        return os.stat(path).st_mtime_ns // 1_000_000

    def set_modified_ms(self, path: Path, modified_ms: int) -> None:
        os.utime(path, ns=(modified_ms * 1_000_000, modified_ms * 1_000_000))

    def remove(self, path: Path) -> None:
        self.retry(path.unlink, missing_ok=True)
        for sync in self._to_sync:
            sync.files = [file for file in sync.files if file.path != str(path)]

    def remove_tree(self, path: Path) -> None:
        self.retry(shutil.rmtree, path)
        for sync in self._to_sync:
            sync.files = [file for file in sync.files if path not in Path(file.path).parents]
            sync.directories = [other for other in sync.directories if path != other and path not in other.parents]

    def sync_dir(self, path: Path) -> None:
        self.retry(sync_directory, path)

    def sync_later(self, files: Sequence[DataFile], directories: Sequence[Path], done: Done) -> None:
        if self._background is None:
            sync_now(files, directories, self.sync_dir, done)
            return
        own = [file for file in files if isinstance(file, OpenableFile)]
        assert len(own) == len(files), "a storage syncs its own files"
        self._to_sync.append(_Sync(own, directories, done))
        if len(self._to_sync) == 1:
            self._start_waiting_syncs()

    def _start_waiting_syncs(self) -> None:
        while self._to_sync and self._start_sync(self._to_sync.popleft()):
            pass

    def _start_sync(self, sync: _Sync) -> bool:
        """Start a background sync. If there are not enough free file descriptors, put the remaining work at the front of the queue and
        return False.
        """
        if self._syncing_count and self._syncing_count + len(sync.files) + len(sync.directories) > self._budget.share:
            self._to_sync.appendleft(sync)
            return False
        # Open separate descriptors for the background task now, because files may be closed or directories may be renamed before the task
        # runs.
        tasks: list[tuple[Callable[[int], None], int]] = []
        rest = _Sync(sync.files, sync.directories, sync.finish)
        try:
            while rest.files:
                tasks.append((self.sync_data, rest.files[0].duplicate()))
                rest.files = rest.files[1:]
            while rest.directories:
                if sys.platform != "win32":
                    tasks.append((os.fsync, self.retry(os.open, rest.directories[0], os.O_RDONLY)))
                rest.directories = rest.directories[1:]
        except OSError as error:
            if not (is_out_of_descriptors(error) and (tasks or self._syncing_count)):
                for _, fd in tasks:
                    os.close(fd)
                sync.finish(error)
                return True
            self._to_sync.appendleft(rest)
            if tasks:
                self._sync_in_background(tasks, rest.note_earlier_error)
            return False
        if tasks:
            self._sync_in_background(tasks, sync.finish)
        else:
            sync.finish(None)
        return True

    def _sync_in_background(self, tasks: Sequence[tuple[Callable[[int], None], int]], done: Done) -> None:
        assert self._background is not None, "without it everything is synced at once"
        self._syncing_count += len(tasks)

        def synced(error: OSError | None) -> None:
            self._syncing_count -= len(tasks)
            done(error)
            self._start_waiting_syncs()

        self._background(partial(_sync_and_close, tasks), synced)

    def space(self, path: Path) -> tuple[int, int]:
        usage = shutil.disk_usage(path)
        return usage.total, usage.free

    def close(self) -> None:
        self._to_sync.clear()
        while self._open_files:
            self._open_files.popleft().drop_descriptor()
        self._budget.leave(self)

    def make_room(self) -> None:
        """Close files that have not been used recently until the open file count is below the limit."""
        while self._open_files and self._budget.is_spent(self):
            self._close_one()

    def _close_one(self) -> None:
        while True:
            candidate = self._open_files.popleft()
            if not candidate.recently_used:
                candidate.drop_descriptor()
                return
            candidate.recently_used = False
            self._open_files.append(candidate)

    def opened(self, file: OpenableFile) -> None:
        self._budget.join(self)
        self._open_files.append(file)

    def closed(self, file: OpenableFile) -> None:
        with contextlib.suppress(ValueError):
            self._open_files.remove(file)


def _temporary(path: Path) -> str:
    """Return the temporary path used while a small file is being written."""
    return f"{path}.tmp"


def _write_temporary(path: Path, content: bytes) -> int:
    """Write the content to a temporary file and return the file descriptor."""
    return _write_file(_temporary(path), content, os.O_TRUNC)


def _write_file(path: Path | str, content: bytes, flags: int) -> int:
    fd = os.open(path, os.O_WRONLY | os.O_CREAT | flags | getattr(os, "O_BINARY", 0), 0o644)
    try:
        rest = memoryview(content)
        while rest:
            rest = rest[os.write(fd, rest) :]
    except BaseException:
        os.close(fd)
        raise
    return fd


def _read_file(path: Path) -> bytes:
    # Avoid Path.read_bytes, which makes twice as many system calls. Thousands of small files are read at startup.
    fd = os.open(path, os.O_RDONLY | getattr(os, "O_BINARY", 0))
    try:
        parts = []
        while part := os.read(fd, READ_BYTES):
            parts.append(part)
        return b"".join(parts)
    except OSError as error:
        error.filename = str(path)
        raise
    finally:
        os.close(fd)


def _sync_and_close(syncs: Sequence[tuple[Callable[[int], None], int]]) -> None:
    try:
        for sync, fd in syncs:
            sync(fd)
    finally:
        for _, fd in syncs:
            os.close(fd)


def sync_now(files: Sequence[DataFile], directories: Sequence[Path], sync_dir: Callable[[Path], None], done: Done) -> None:
    """A synchronous implementation of ``sync_later`` for storage without worker threads."""
    try:
        for file in files:
            file.sync()
        for path in directories:
            sync_dir(path)
    except OSError as error:
        done(error)
    else:
        done(None)


def sync_data(fd: int) -> None:
    """Sync a file's data and size. Falls back to :func:`sync_file` on macOS, which has no fdatasync."""
    if hasattr(os, "fdatasync"):
        os.fdatasync(fd)
    else:
        sync_file(fd)


def sync_file(fd: int) -> None:
    """Sync a file. On macOS this uses F_FULLFSYNC, as Java does, because fsync leaves data in the drive's volatile cache."""
    if sys.platform == "darwin":
        import fcntl

        try:
            fcntl.fcntl(fd, fcntl.F_FULLFSYNC)
        except OSError as error:
            if error.errno != errno.ENOTSUP:
                raise
            # Some network volumes do not support F_FULLFSYNC, so fall back to fsync.
        else:
            return
    os.fsync(fd)


def sync_directory(path: Path) -> None:
    """Sync a directory's entries. This is neither supported nor necessary on Windows."""
    if sys.platform != "win32":
        fd = os.open(path, os.O_RDONLY)
        try:
            os.fsync(fd)
        finally:
            os.close(fd)
