"""Injected disk faults. Tracks which directories have a fault and which OS error each fault causes.

This module only defines the faults. The storage code checks for them before each file operation
(:mod:`kafkalab.engine.log.disk.faulty_storage`), so injected errors are raised from the same places as real errors.
"""

import errno
import os
from collections.abc import Iterable
from dataclasses import dataclass
from enum import StrEnum
from pathlib import Path


class DiskFaultKind(StrEnum):
    """The type of disk fault."""

    FULL = "full"
    """Existing files can be read and deleted; nothing more can be written."""
    BROKEN = "broken"
    """Every read and every write fails."""
    READ_ONLY = "read_only"
    """The system has remounted the disk read-only after an error; reads still work."""
    VANISHED = "vanished"
    """The directory does not exist any more."""


@dataclass(frozen=True, slots=True)
class DiskFault:
    """A disk fault that affects a directory and everything under it."""

    kind: DiskFaultKind
    directory: str
    free_bytes: int = 0
    """For a FULL fault, the number of bytes that can still be written before writes start to fail."""


class DiskFaults:
    """The disk faults injected on one node. Callers skip the fault checks while :attr:`active` is false."""

    def __init__(self, faults: Iterable[DiskFault] = ()) -> None:
        self._faults: list[tuple[str, DiskFault]] = []
        self._left: dict[DiskFault, int] = {}
        self.active = False
        """Whether any disk fault is currently injected."""
        self.set(faults)

    def set(self, faults: Iterable[DiskFault]) -> None:
        """Replace all faults."""
        left, self._left = self._left, {}
        self._faults = []
        for fault in faults:
            self._faults.append((f"{fault.directory.rstrip(os.sep)}{os.sep}", fault))
            # If a disk-full fault was already active, keep its remaining free space rather than resetting it.
            self._left[fault] = left.get(fault, fault.free_bytes)
        self.active = bool(self._faults)

    def _of(self, path: str | Path) -> DiskFault | None:
        if not self._faults:
            return None
        text = f"{path}{os.sep}"
        return next((fault for prefix, fault in self._faults if text.startswith(prefix)), None)

    def affects(self, path: str | Path) -> bool:
        """Whether the path is in a directory that has an injected disk fault."""
        return self._of(path) is not None

    def check_read(self, path: str | Path) -> None:
        """Check for an injected fault before a read.

        :raises OSError: if a fault prevents reading the path.
        """
        fault = self._of(path)
        if fault is not None and fault.kind is DiskFaultKind.BROKEN:
            raise OSError(errno.EIO, os.strerror(errno.EIO), str(path))
        if fault is not None and fault.kind is DiskFaultKind.VANISHED:
            raise FileNotFoundError(errno.ENOENT, os.strerror(errno.ENOENT), str(path))

    def check_change(self, path: str | Path) -> None:
        """Check for an injected fault before an operation that needs no disk space, such as a truncation, rename or deletion.

        :raises OSError: if a fault prevents modifying the path.
        """
        self.check_read(path)
        fault = self._of(path)
        if fault is not None and fault.kind is DiskFaultKind.READ_ONLY:
            raise OSError(errno.EROFS, os.strerror(errno.EROFS), str(path))

    def take(self, path: str | Path, size: int) -> int:
        """Reserve space for a write of ``size`` bytes, and return the number of bytes that can be written. A result below ``size`` means
        that the disk is full.

        :raises OSError: if a fault prevents modifying the path.
        """
        self.check_change(path)
        fault = self._of(path)
        if fault is None or fault.kind is not DiskFaultKind.FULL:
            return size
        taken = min(size, self._left[fault])
        self._left[fault] -= taken
        return taken

    def left(self, path: str | Path) -> int | None:
        """Return the free space in bytes on a disk with a FULL fault. Return None if there is no such fault, in which case only the real
        disk limits writes.
        """
        fault = self._of(path)
        return self._left[fault] if fault is not None and fault.kind is DiskFaultKind.FULL else None


def disk_full(path: str | Path) -> OSError:
    """Build the OS error for a full disk."""
    return OSError(errno.ENOSPC, os.strerror(errno.ENOSPC), str(path))
