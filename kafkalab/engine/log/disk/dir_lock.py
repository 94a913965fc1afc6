"""Locks a directory so that two nodes never share it.

The lock is an OS-level file lock, which is released when the process exits. The lock file contains the holder's process id, and remains on
disk after the lock is released. Apache Kafka locks the same file, so the lock also works between Kafka and KafkaLab nodes.
"""

import os
import re
import struct
import sys
from pathlib import Path
from typing import Final

LOCK_FILE: Final = ".lock"
HOLDER_BYTES_MAX: Final = 64
WINDOW: Final = "window"
"""The description written to the lock file when the cluster is running in the desktop app."""

_HOLDER: Final = re.compile(rb"(\d+( [ -~]+)?\r?\n)?")
"""Matches the lock file contents written by KafkaLab and Apache Kafka."""

# On Windows, other processes cannot read a locked byte range. Lock a range far beyond the file's contents, so that the process id stays
# readable.
_WINDOWS_LOCK_POSITION: Final = 1 << 20

if sys.platform == "win32":
    import msvcrt

    def _try_lock(fd: int) -> bool:
        os.lseek(fd, _WINDOWS_LOCK_POSITION, os.SEEK_SET)
        try:
            msvcrt.locking(fd, msvcrt.LK_NBLCK, 1)
        except OSError:
            return False
        return True

    def _unlock(fd: int) -> None:
        os.lseek(fd, _WINDOWS_LOCK_POSITION, os.SEEK_SET)
        msvcrt.locking(fd, msvcrt.LK_UNLCK, 1)

else:
    import fcntl

    def _try_lock(fd: int) -> bool:
        try:
            fcntl.flock(fd, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            return False
        if _lock_for_java(fd, fcntl.F_WRLCK):
            return True
        fcntl.flock(fd, fcntl.LOCK_UN)
        return False

    def _unlock(fd: int) -> None:
        _lock_for_java(fd, fcntl.F_UNLCK)
        fcntl.flock(fd, fcntl.LOCK_UN)

    if sys.platform == "linux":

        def _lock_for_java(fd: int, kind: int) -> bool:
            """Acquire a byte-range lock, as Java does. On Linux, whole-file locks and byte-range locks are independent, so a whole-file
            lock alone would not block Apache Kafka.
            """
            whole_file = struct.pack("hhqqi0q", kind, os.SEEK_SET, 0, 0, 0)
            try:
                # Use an open file description (OFD) lock, which belongs to this descriptor. A process-level lock would be released as soon
                # as the process closed any descriptor for the file.
                fcntl.fcntl(fd, fcntl.F_OFD_SETLK, whole_file)
            except BlockingIOError, PermissionError:
                return False
            except OSError:
                # The file system does not support byte-range locks, so Kafka cannot have locked the file either.
                return True
            return True

    else:

        def _lock_for_java(fd: int, kind: int) -> bool:
            """Do nothing. Outside Linux, the whole-file lock already conflicts with the byte-range lock that Java uses."""
            return True


class DirLocked(Exception):
    """Raised when another process has locked the directory. ``pid`` is the holder's process id (0 if unknown), and ``note`` describes the
    holder.
    """

    def __init__(self, directory: Path, pid: int, note: str = "") -> None:
        super().__init__(f"{directory} is in use by {f'process {pid}' if pid else 'another process'}")
        self.directory = directory
        self.pid = pid
        self.note = note


class DirLock:
    """A directory lock, held from construction until :meth:`release`.

    :param note: a short description of the lock holder, which other processes can read.
    :param file_name: the name of the lock file. Pass a different name to take a separate lock on a directory that a running node has
        already locked.
    :raises DirLocked: if another process or node holds the lock.
    :raises OSError: if the directory is not writable.
    """

    def __init__(self, directory: Path, note: str = "", file_name: str = LOCK_FILE) -> None:
        self.path = directory / file_name
        self._fd = os.open(self.path, os.O_RDWR | os.O_CREAT | getattr(os, "O_CLOEXEC", 0), 0o644)
        if not _try_lock(self._fd):
            os.lseek(self._fd, 0, os.SEEK_SET)
            holder, _, holder_note = os.read(self._fd, HOLDER_BYTES_MAX).decode(errors="replace").strip().partition(" ")
            os.close(self._fd)
            self._fd = -1
            raise DirLocked(directory, int(holder) if holder.isdecimal() else 0, holder_note)
        os.lseek(self._fd, 0, os.SEEK_SET)
        # Unrelated applications may use the same lock file name. If another application created the file, lock the file without changing
        # its contents.
        self._is_own = _HOLDER.fullmatch(os.read(self._fd, HOLDER_BYTES_MAX)) is not None and not self.path.is_symlink()
        if self._is_own:
            os.ftruncate(self._fd, 0)
            os.lseek(self._fd, 0, os.SEEK_SET)
            os.write(self._fd, f"{os.getpid()} {note}".strip().encode() + b"\n")

    @classmethod
    def holder(cls, directory: Path) -> DirLocked | None:
        """Return the current holder of a directory's lock, or None if it is not locked."""
        if not directory.is_dir():
            return None
        try:
            cls(directory).release()
        except DirLocked as locked:
            return locked
        return None

    def release(self) -> None:
        """Release the lock. A second call does nothing."""
        if self._fd >= 0:
            if self._is_own:
                os.ftruncate(self._fd, 0)
            _unlock(self._fd)
            os.close(self._fd)
            self._fd = -1
