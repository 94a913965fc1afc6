"""Limits the total number of open data files across all nodes in the process.

Files and connections both count toward the process's file descriptor limit. A closed file is reopened on its next use, so a low limit only
affects performance.
"""

from typing import Final, Protocol

OPEN_FILES_MAX: Final = 768
"""The maximum number of open data files, chosen to keep a typical cluster below 1024 file descriptors. Other code in the process may use
``select()``, which does not support higher descriptor numbers.
"""


class FileHolder(Protocol):
    """A storage instance whose open files count toward the process-wide open file limit."""

    @property
    def open_files_count(self) -> int: ...


class OpenFilesBudget:
    """A limit on the number of open files. It is shared by all nodes' storage instances, so it is accessed from several threads (one per
    node).

    No lock is needed, because each storage instance updates only its own count and a slightly inaccurate total is harmless.
    """

    def __init__(self, files_max: int = OPEN_FILES_MAX) -> None:
        assert files_max > 0, "one file at least must be open to be written"
        self._files_max = files_max
        self._holders: set[FileHolder] = set()

    def join(self, holder: FileHolder) -> None:
        """Register a storage instance that has opened a file."""
        self._holders.add(holder)

    def leave(self, holder: FileHolder) -> None:
        """Unregister a storage instance that has closed all its files."""
        self._holders.discard(holder)

    @property
    def unused(self) -> int:
        """The number of additional files that can be opened before the limit is reached."""
        return max(0, self._files_max - sum(holder.open_files_count for holder in tuple(self._holders)))

    @property
    def share(self) -> int:
        """The number of files that each storage instance could keep open if the open file limit were divided evenly."""
        return max(1, self._files_max // max(1, len(self._holders)))

    def is_spent(self, holder: FileHolder) -> bool:
        """Whether a storage instance must close a file before it opens another.

        Each storage instance is guaranteed a minimum number of open files: half the limit, divided by the number of instances. A node can
        therefore open some files even if other nodes used up the limit while it was stopped or idle.
        """
        holders = tuple(self._holders)
        share = self._files_max // (2 * max(1, len(holders)))
        return holder.open_files_count >= max(1, share) and sum(storage.open_files_count for storage in holders) >= self._files_max
