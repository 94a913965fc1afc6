"""Temporary directories that are cleaned up by a later run if the owning process is killed.

The owning process holds a file lock, which the operating system releases when the process exits. A directory counts as temporary only if
its marker file contains the directory's own random name. As a result, directories that the user created, copied or renamed are never
deleted.
"""

import os
import shutil
import sys
import tempfile
from contextlib import suppress
from pathlib import Path
from typing import Final

from kafkalab.engine.log.disk.dir_lock import LOCK_FILE, DirLock, DirLocked

PREFIX: Final = "kafkalab-"
MARKER_FILE: Final = ".temporary"
OWNER_LOCK_FILE: Final = ".temporary.lock"


class OwnedTemporaryDirectory:
    """A temporary directory. The constructor first removes any temporary directories that dead processes have left behind.

    :param label: inserted between the prefix and the random part of the name.
    :raises OSError: if the directory cannot be created.
    """

    def __init__(self, label: str = "") -> None:
        for path in Path(tempfile.gettempdir()).glob(f"{PREFIX}*"):
            with suppress(OSError, DirLocked):
                _remove_if_abandoned(path)
        self.path: Final = Path(tempfile.mkdtemp(prefix=PREFIX + label))
        try:
            # Take the lock before writing the marker file. A directory that has a marker but is not locked is considered abandoned.
            self._lock = DirLock(self.path, file_name=OWNER_LOCK_FILE)
            (self.path / MARKER_FILE).write_bytes(os.fsencode(self.path.name))
        except OSError:
            shutil.rmtree(self.path, ignore_errors=True)
            raise

    def close(self) -> None:
        """Remove the directory. Anything that cannot be removed now is cleaned up by a later KafkaLab process."""
        try:
            with suppress(OSError):
                _remove(self.path, self._lock)
        finally:
            self._lock.release()


def keep_directory(path: Path) -> None:
    """Exempt a leftover temporary directory from cleanup. This is needed when the user chooses the directory, or one of its subdirectories,
    as a data directory.
    """
    path = path.resolve()
    for directory in (path, path.parent):
        with suppress(OSError):
            if _is_marked(directory):
                (directory / MARKER_FILE).unlink()


def _is_marked(path: Path) -> bool:
    if path.is_symlink() or (sys.platform != "win32" and path.stat().st_uid != os.getuid()):
        return False
    marker = path / MARKER_FILE
    return path.name.startswith(PREFIX) and marker.is_file() and marker.read_bytes() == os.fsencode(path.name)


def _remove_if_abandoned(path: Path) -> None:
    if not _is_marked(path):
        return
    lock = DirLock(path, file_name=OWNER_LOCK_FILE)
    try:
        # Check the node locks too. A node may run in its own process, which can outlive the process that owns the directory.
        node_locks = [*path.glob(LOCK_FILE), *path.glob(f"*/{LOCK_FILE}")]
        if not any(DirLock.holder(lock_file.parent) for lock_file in node_locks) and _is_marked(path):
            _remove(path, lock)
    finally:
        lock.release()


def _remove(path: Path, lock: DirLock) -> None:
    """Remove a temporary directory. The marker file is deleted last, so that a later run can finish an interrupted removal."""
    own_files = {path / MARKER_FILE, lock.path}
    for child in set(path.iterdir()) - own_files:
        if child.is_dir() and not child.is_symlink():
            shutil.rmtree(child, ignore_errors=True)
        else:
            child.unlink()
    if own_files.issuperset(path.iterdir()):
        (path / MARKER_FILE).unlink(missing_ok=True)
        # Release the lock first, because Windows cannot delete an open file.
        lock.release()
        shutil.rmtree(path)
